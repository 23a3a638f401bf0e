package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.observer.ClientObserver;
import moldau.broker.partition.LeaderCheck;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.log.BookkeepingSearch;
import moldau.log.Found;
import moldau.log.Log;
import moldau.log.TimeSearch;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;

/// Offsets by time or by a special position (behaviours 102-107). Searches read the disk, so they
/// run on `Work`; positions are known at once.
public final class ListOffsets implements Handler {
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    private static final byte READ_COMMITTED = 1;
    private static final int ANY_REPLICA = -2;
    private static final int CONSUMER = -1;
    /// Fetches of older clients leave out the reset that ends a promoted log, so they would never reach its offset.
    private static final int PASSES_RESETS_SINCE = 6;

    private final Shards shards;
    private final ClientObserver observer;

    public ListOffsets(Shards shards, ClientObserver observer) {
        this.shards = shards;
        this.observer = observer;
    }

    /// Before this version an answer has no room for the leader's epoch.
    private static final int EPOCHS = 4;

    /// @param topicIds empty if any topic of the name is meant
    private record Asked(
            ListOffsetsRequest.Partition row, int version, byte isolation, int replica, Set<Uuid> topicIds) {
        boolean means(Partition partition) {
            return topicIds.isEmpty() || topicIds.contains(partition.topicId());
        }

        boolean consumer() {
            return replica == CONSUMER;
        }
    }

    @Override
    public void handle(Request request, Responder responder) {
        ListOffsetsRequest body = Bodies.read(request, ListOffsetsRequest::read);
        var gather = new Gather<ListOffsetsResponse.Partition>(request, found -> {
            var topics = new ArrayList<ListOffsetsResponse.Topic>(body.topics().size());
            int next = 0;
            for (ListOffsetsRequest.Topic topic : body.topics()) {
                int end = next + topic.partitions().size();
                topics.add(new ListOffsetsResponse.Topic(topic.name(), List.copyOf(found.subList(next, end))));
                next = end;
            }
            observer.listedOffsets(request, topics);
            responder.send(new ListOffsetsResponse(0, topics)::write);
        });
        Set<Uuid> topicIds = Set.copyOf(body.topicIds());
        for (ListOffsetsRequest.Topic topic : body.topics()) {
            for (ListOffsetsRequest.Partition row : topic.partitions()) {
                var asked = new Asked(row, request.version(), body.isolationLevel(), body.replicaId(), topicIds);
                Shard shard = shards.of(Uuid.ZERO, topic.name(), row.partitionIndex(), request.loop());
                var slot = gather.slot();
                shard.run(request.task(() -> find(shard, topic.name(), asked, slot)), () -> slot.put(
                        error(row, Errors.REQUEST_TIMED_OUT)));
            }
        }
        gather.allAsked();
    }

    private static void find(
            Shard shard, String topic, Asked asked, Gather<ListOffsetsResponse.Partition>.Slot slot) {
        find(shard, topic, asked, slot, 0);
    }

    /// @param searchedEnd no record below it has the time that is asked for
    private static void find(
            Shard shard, String topic, Asked asked, Gather<ListOffsetsResponse.Partition>.Slot slot, long searchedEnd) {
        ListOffsetsRequest.Partition row = asked.row();
        Partition partition = shard.partition(topic, row.partitionIndex());
        short wrong = LeaderCheck.check(shard, partition, topic, row.partitionIndex(),
                row.currentLeaderEpoch(), asked.replica() == ANY_REPLICA);
        if (wrong == Errors.NONE && !asked.means(partition)) wrong = Errors.UNKNOWN_TOPIC_OR_PARTITION;
        if (wrong == Errors.NONE && asked.isolation() == READ_COMMITTED && !shard.loadProducers(partition)) {
            wrong = Errors.KAFKA_STORAGE_ERROR;
        }
        if (wrong != Errors.NONE) {
            slot.put(error(row, wrong));
            return;
        }
        try {
            findIn(partition, asked, slot, searchedEnd);
        } catch (DiskFault fault) {
            shard.broken(partition, fault);
            slot.put(error(row, Errors.KAFKA_STORAGE_ERROR));
        }
    }

    private static void findIn(
            Partition partition, Asked asked, Gather<ListOffsetsResponse.Partition>.Slot slot, long searchedEnd) {
        ListOffsetsRequest.Partition row = asked.row();
        Shard shard = partition.shard();
        String topic = partition.name().topic();
        Log log = partition.log();
        // An earlier leader may have told of more than this one knows to be committed (KIP-207).
        boolean unsure = asked.consumer() && !partition.leading().knowsHighWatermark();
        long visible = asked.consumer()
                ? partition.visibleEnd(asked.isolation() == READ_COMMITTED)
                : log.endOffset();
        long start = log.startOffset();
        TimeSearch search;
        switch (special(row.timestamp())) {
            case (int) LATEST -> {
                if (unsure) {
                    slot.put(error(row, notAvailable(asked)));
                    return;
                }
                // Clients check their position against this epoch later, so it must be one that the log has.
                int epoch = partition.copiesFromSource() ? log.epochAt(visible - 1) : partition.knownEpoch();
                boolean hidesResets = asked.consumer() && asked.version() < PASSES_RESETS_SINCE;
                long end = hidesResets ? BookkeepingSearch.endBeforeResets(log, visible) : visible;
                slot.put(position(row, end, epoch(asked, epoch)));
                return;
            }
            case (int) EARLIEST -> {
                slot.put(position(row, log.earliestOffset(), epoch(asked, log.epochAt(log.earliestOffset()))));
                return;
            }
            case (int) EARLIEST_LOCAL -> {
                slot.put(asked.version() < 8
                        ? error(row, Errors.UNSUPPORTED_VERSION)
                        : position(row, log.startOffset(), epoch(asked, log.epochAt(log.startOffset()))));
                return;
            }
            case (int) LATEST_TIERED -> {
                slot.put(asked.version() < 9
                        ? error(row, Errors.UNSUPPORTED_VERSION)
                        : atTierEnd(partition, asked, true));
                return;
            }
            case (int) EARLIEST_PENDING_UPLOAD -> {
                slot.put(asked.version() < 11
                        ? error(row, Errors.UNSUPPORTED_VERSION)
                        : atTierEnd(partition, asked, false));
                return;
            }
            case (int) MAX_TIMESTAMP -> {
                if (asked.version() < 7) {
                    slot.put(error(row, Errors.UNSUPPORTED_VERSION));
                    return;
                }
                search = log.searchMaxTimestamp(visible);
            }
            default -> {
                if (row.timestamp() < 0) {
                    slot.put(error(row, Errors.UNSUPPORTED_VERSION));
                    return;
                }
                if (searchedEnd < start && partition.isRemote(start - 1)) {
                    partition.tier().search(row.timestamp(), slot.guard().callback(found -> {
                        if (found == null) slot.put(error(row, Errors.REQUEST_TIMED_OUT));
                        else if (found.offset() < 0) find(shard, topic, asked, slot, start);
                        else slot.put(answer(asked, found.offset() < visible ? found : Found.NONE));
                    }));
                    return;
                }
                search = log.searchTime(row.timestamp(), visible);
            }
        }
        var found = new Found[1];
        shard.work(partition).run(null, () -> found[0] = search.run(), shard.loop(), slot.guard().done(failure -> {
            if (failure != null && !(failure instanceof DiskFault || failure instanceof Malformed)) throw failure;
            search.finish();
            // It was compacted, or moved to another directory or to the tier, and the search may have missed records.
            if (!partition.isGone() && (!search.isOf(partition.log()) || partition.isRemote(start))) {
                find(shard, topic, asked, slot);
            } else if (failure != null) slot.put(error(row, Errors.KAFKA_STORAGE_ERROR));
            else if (unsure && found[0].offset() < 0) slot.put(error(row, notAvailable(asked)));
            else slot.put(answer(asked, found[0]));
        }));
    }

    /// The last offset in the tier (KIP-1005), or the first that is not there yet (KIP-1023).
    private static ListOffsetsResponse.Partition atTierEnd(Partition partition, Asked asked, boolean isLast) {
        Log log = partition.log();
        long end = partition.tier().end();
        if (end < 0) return error(asked.row(), notAvailable(asked));
        long offset = isLast ? end - 1 : Math.max(end, log.earliestOffset());
        boolean isNone = offset < 0 || !log.settings().tiering().isOn();
        return isNone ? position(asked.row(), -1, -1) : position(asked.row(), offset, log.epochAt(offset));
    }

    /// A position that is asked for in place of a time, which is never negative; 0 stands for all times.
    private static int special(long timestampMs) {
        return timestampMs >= 0 ? 0 : (int) Math.max(timestampMs, Integer.MIN_VALUE);
    }

    private static short notAvailable(Asked asked) {
        return asked.version() >= 5 ? Errors.OFFSET_NOT_AVAILABLE : Errors.LEADER_NOT_AVAILABLE;
    }

    private static int epoch(Asked asked, int epoch) {
        return asked.version() >= EPOCHS ? epoch : -1;
    }

    private static ListOffsetsResponse.Partition answer(Asked asked, Found found) {
        return new ListOffsetsResponse.Partition(asked.row().partitionIndex(), Errors.NONE,
                found.timestampMs(), found.offset(), epoch(asked, found.leaderEpoch()));
    }

    private static ListOffsetsResponse.Partition position(
            ListOffsetsRequest.Partition row, long offset, int epoch) {
        return new ListOffsetsResponse.Partition(row.partitionIndex(), Errors.NONE, -1, offset, epoch);
    }

    private static ListOffsetsResponse.Partition error(ListOffsetsRequest.Partition row, short error) {
        return new ListOffsetsResponse.Partition(row.partitionIndex(), error, -1, -1, -1);
    }
}
