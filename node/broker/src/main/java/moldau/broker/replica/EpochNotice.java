package moldau.broker.replica;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.base.Endpoint;
import moldau.broker.carrier.PeerLine;
import moldau.broker.partition.Partition;
import moldau.state.cluster.BrokerImage;
import moldau.wire.Uuid;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.Response;

/// Tells a fenced broker that still serves fetches that its partitions have other leaders. Its session has ended
/// because it cannot reach the controller, so it learns nothing from the metadata, and its producers would wait.
///
/// The notice is a fetch in the new leader epoch, which that broker can only refuse. It is sent once: without it, the
/// broker concludes the same from the silence of its followers, a little later. On the shard's loop.
final class EpochNotice implements Link.Reply {
    /// A leader whose response is later than this is silent, and would not hear the notice.
    private static final long LATE_MS = 500;
    private static final long NEVER = Long.MIN_VALUE;
    private static final long NO_OFFSET = -1;

    private final Fetchers all;
    private final int leader;
    /// The fetcher's connections close when their last partition has left, so the notice has a connection of its own.
    private final PeerLine line;
    private long answeredMs = NEVER;
    private int underWay;

    EpochNotice(Fetchers all, int leader) {
        this.all = all;
        this.leader = leader;
        this.line = new PeerLine(all.route(), all.job(leader));
    }

    void leaderAnswered(long nowMs) {
        answeredMs = nowMs;
    }

    void leaderFailed() {
        answeredMs = NEVER;
    }

    /// @param before the partitions that have followed this leader until now, of which some may still do so
    void send(List<Followed> before, Endpoint at, long nowMs) {
        boolean isFenced = all.shard().image().broker(leader) instanceof BrokerImage it
                && it.fenced() && it.hasFastFailover();
        if (!isFenced || answeredMs < nowMs - all.rules().waitMs() - LATE_MS) return;
        var topics = new LinkedHashMap<Uuid, FetchRequest.Topic>();
        for (Followed each : before) {
            if (each.isCurrent() || !hasAnotherLeader(each.partition)) continue;
            topics.computeIfAbsent(each.topicId(), id -> new FetchRequest.Topic(each.topic(), id, new ArrayList<>()))
                    .partitions().add(FetchRequest.Partition.DEFAULT
                            .withPartition(each.partition())
                            .withCurrentLeaderEpoch(each.partition.knownEpoch())
                            .withFetchOffset(NO_OFFSET));
        }
        if (topics.isEmpty()) return;
        underWay++;
        line.ask(all.target(leader, at), FetchRequest.DEFAULT
                .withReplicaState(new FetchRequest.ReplicaState(all.self().id(), all.self().epoch().getAsLong()))
                .withTopics(List.copyOf(topics.values())), this);
    }

    private boolean hasAnotherLeader(Partition partition) {
        if (partition.isGone()) return false;
        return partition.isLeader() || partition.following() != null && partition.following().leader() != leader;
    }

    @Override
    public void answered(Response response, int version) {
        underWay--;
        all.shard().loop().atTurnEnd(all.job(leader).task(() -> {
            if (underWay == 0) close();
        }));
    }

    @Override
    public void unanswered(Silence why) {
        underWay--;
    }

    void close() {
        line.close();
    }
}
