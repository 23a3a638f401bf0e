package moldau.broker.replica;

import java.util.List;
import java.util.function.Consumer;
import moldau.broker.carrier.PeerLine;
import moldau.broker.storage.AssignedPartitions;
import moldau.wire.Errors;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts the log of a follower whose next offset the leader has only in remote storage (KIP-405, KIP-1023). It asks
/// the leader for its local log start offset, and for the epoch of the offset before that. The remote segment with that
/// offset supplies the leader epochs and the producer state, and the follower's log starts after it. Any failure
/// restarts the procedure.
final class TierEntry {
    private static final Logger LOG = LoggerFactory.getLogger(TierEntry.class);
    private static final long EARLIEST_LOCAL = -4;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    private final Fetchers all;
    private final Fetcher fetcher;
    private final Followed of;
    private final PeerLine line;
    private final PeerLine.Target leader;
    private final long logStart;

    /// @param logStart as the leader announced it; it can be believed, because this leader serves remote storage
    TierEntry(Fetchers all, Fetcher fetcher, Followed of, PeerLine line, PeerLine.Target leader, long logStart) {
        this.all = all;
        this.fetcher = fetcher;
        this.of = of;
        this.line = line;
        this.leader = leader;
        this.logStart = logStart;
    }

    void start() {
        of.isAsked = true;
        requestStartOffset(of.endOffset() == 0 && all.beginsAtTierEnd() ? EARLIEST_PENDING_UPLOAD : EARLIEST_LOCAL);
    }

    private void requestStartOffset(long which) {
        var row = ListOffsetsRequest.Partition.DEFAULT.withPartitionIndex(of.partition.name().partition())
                .withCurrentLeaderEpoch(of.following.epoch()).withTimestamp(which);
        var topic = ListOffsetsRequest.Topic.DEFAULT.withName(of.partition.name().topic()).withPartitions(List.of(row));
        sendToLeader(ListOffsetsRequest.DEFAULT.withReplicaId(all.self().id()).withTopics(List.of(topic)), response -> {
            var start = ((ListOffsetsResponse) response).topics().stream().flatMap(each -> each.partitions().stream())
                    .filter(each -> each.errorCode() == Errors.NONE && each.offset() > 0).findFirst();
            if (start.isPresent()) requestEpochEnd(start.get().offset(), start.get().leaderEpoch());
            else if (which != EARLIEST_LOCAL) requestStartOffset(EARLIEST_LOCAL);
            else failed("it did not return its local log start offset");
        });
    }

    /// If `start` is the first offset of its epoch, the one before belongs to an earlier epoch.
    private void requestEpochEnd(long start, int epoch) {
        if (epoch <= 0) {
            find(start, epoch);
            return;
        }
        var row = new OffsetForLeaderEpochRequest.Partition(
                of.partition.name().partition(), of.following.epoch(), epoch - 1);
        var topic = new OffsetForLeaderEpochRequest.Topic(of.partition.name().topic(), List.of(row));
        sendToLeader(new OffsetForLeaderEpochRequest(all.self().id(), List.of(topic)), response -> {
            var before = ((OffsetForLeaderEpochResponse) response).topics().stream()
                    .flatMap(each -> each.partitions().stream())
                    .filter(each -> each.errorCode() == Errors.NONE).findFirst();
            if (before.isEmpty()) failed("it did not return its leader epochs");
            else find(start, before.get().endOffset() >= start ? before.get().leaderEpoch() : epoch);
        });
    }

    private void find(long start, int epochBefore) {
        of.partition.tier().beginning(start - 1, epochBefore, fetcher.guard().callback(beginning -> {
            if (!of.isCurrent() || all.isStopped()) return;
            if (beginning == null) {
                failed("the records before its offset " + start + " were not found in remote storage; this broker"
                        + " needs remote.log.storage.system.enable=true and the leader's rsm.config.* settings");
                return;
            }
            LOG.info("{} skips the records that are in remote storage: moved from offset {} to {}", of, of.endOffset(),
                    beginning.offset());
            of.isAsked = false;
            of.following.begunAnew();
            try {
                fetcher.prepareTruncation(of, AssignedPartitions.WHOLE_LOG, () -> {
                    all.assigned().beginAnew(of.partition, beginning);
                    of.partition.log().raiseStart(Math.min(logStart, beginning.offset()));
                });
            } catch (RuntimeException | Error failure) {
                all.shard().broken(of.partition, failure);
            }
        }));
    }

    private void sendToLeader(Request request, Consumer<Response> then) {
        line.ask(leader, request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                if (of.isCurrent()) fetcher.guard().run(() -> then.accept(response));
            }

            @Override
            public void unanswered(Silence why) {
                fetcher.guard().run(() -> failed(why.why()));
            }
        });
    }

    private void failed(String why) {
        long nowMs = all.shard().clock().nowMs();
        of.isAsked = false;
        of.hindrance.met(of, fetcher.leader(), why, nowMs);
        of.following.failed(nowMs, all.rules().backoffMsMax());
        fetcher.wake();
    }
}
