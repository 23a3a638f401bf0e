package moldau.trials.wild;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.Task;
import moldau.base.sim.Chance;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.Api;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.Request;

/// Clients that come by the hundred, ask one broker for much, read nothing and vanish, often without closing their
/// connections (F96). Together they ask for several times its memory.
final class Crowds {
    private static final String BACKLOG = WildTopics.PREFIX + "backlog";
    private static final int BACKLOG_BYTES = 1_200_000;
    private static final int SEGMENT_BYTES = 400_000;
    private static final int FETCH_BYTES = 1 << 20;
    private static final int CLIENTS = 100;
    /// A handshake is expensive, and the share of connections is small.
    private static final int TLS_CLIENTS = 24;
    private static final int SHARE_GROUPS = 12;
    private static final int ABORTS = 60;
    private static final int ABORTING_MS = 2500;
    /// The last version that names topics.
    private static final int FETCH_VERSION = 12;
    private static final long SECOND = 1_000_000_000L;

    private enum Kind { READERS, WORKERS, SESSIONS, MEMBERS, WAITERS, UNFINISHED }

    private final WildCluster cluster;
    private final Task measure;
    private final boolean hasTls;
    private final int batchBytes;
    private final int batches;
    private final List<WireClient> present = new ArrayList<>();
    /// Null until a crowd has needed it.
    private FaultyClient aborter;

    /// @param measure runs just before a crowd vanishes, and again if it leaves sessions behind
    Crowds(WildCluster cluster, Task measure) {
        this.cluster = cluster;
        this.measure = measure;
        this.hasTls = TlsListener.isIn(cluster.universe().seed());
        this.batchBytes = isNarrow(cluster.universe().seed()) ? 20_000 : 50_000;
        this.batches = BACKLOG_BYTES / batchBytes;
    }

    private static boolean isTiered(long seed) {
        return new Chance(seed, "backlog", 0).below(2) == 0;
    }

    /// Whether sockets hold so little that even a small piece of what was read from remote storage has to wait.
    static boolean isNarrow(long seed) {
        return isTiered(seed) && new Chance(seed, "backlog", 1).below(2) == 0;
    }

    /// Writes what crowds will ask for. In half of the seeds, most of it goes to remote storage.
    void writeBacklog(WireClient client, Task then) {
        boolean isTiered = isTiered(cluster.universe().seed());
        WildTopics.create(cluster, client, BACKLOG, 1, isTiered ? WildTopics.tiered(SEGMENT_BYTES) : Map.of(),
                () -> write(client, batches, then));
    }

    private void write(WireClient client, int left, Task then) {
        if (left == 0) {
            then.run();
            return;
        }
        var builder = new BatchBuilder();
        builder.append(client.wallMs(), new byte[1], new byte[batchBytes]);
        WildTopics.write(cluster, client, BACKLOG, WildTopics.built(builder, Head.DEFAULT),
                () -> write(client, left - 1, then));
    }

    void come(Chance chance, int number) {
        TopicImage backlog = cluster.image().topic(BACKLOG);
        var client = new WireClient(cluster, "crowd" + number);
        boolean usesTls = hasTls && chance.below(2) == 0;
        Kind kind = usesTls ? Kind.READERS : Kind.values()[chance.below(Kind.values().length)];
        cluster.reached("a crowd of " + (usesTls ? "TLS " : "") + kind + " came");
        if (usesTls) client.useTls();
        // Sessions are to meet many aborted transactions, so these come first.
        boolean aborts = kind == Kind.SESSIONS && aborter == null;
        if (aborts) {
            aborter = new FaultyClient(cluster, chance, number, backlog, Conversations.aborts(ABORTS));
            aborter.start();
        }
        long fromMs = aborts ? ABORTING_MS : 0;
        client.start(() -> {
            int size = usesTls ? TLS_CLIENTS : kind == Kind.WORKERS ? SHARE_GROUPS : CLIENTS;
            for (int i = 0; i < size; i++) {
                String name = "crowd" + number + '-' + i;
                client.later(fromMs + chance.below(3 * CLIENTS), usesTls
                        ? () -> read(client, TlsListener.NAME, chance)
                        : () -> come(client, kind, name, backlog.id(), chance));
            }
        });
        present.add(client);
        cluster.universe().after(fromMs * 1_000_000 + SECOND + chance.below(SECOND), () -> {
            if (!present.remove(client)) return;
            measure.run();
            // A node waits minutes for the rest of a request, and other large requests wait with it.
            client.vanish(chance.below(3) == 0 && kind != Kind.UNFINISHED);
            if (kind == Kind.SESSIONS) cluster.universe().after(SECOND / 10, measure);
        });
    }

    private void come(WireClient client, Kind kind, String name, Uuid backlog, Chance chance) {
        switch (kind) {
            case READERS -> read(client, "PLAINTEXT", chance);
            case WORKERS -> work(client, name, backlog);
            case SESSIONS -> client.askWithoutReading(cluster.leaderEndpoint(BACKLOG, 0),
                    fetch("fetchOffset", batches, "sessionEpoch", 0, "isolationLevel", 1), FETCH_VERSION);
            case MEMBERS -> client.askWithoutReading(cluster.leaderEndpoint(WildTopics.OFFSETS, 0),
                    request(Api.CONSUMER_GROUP_HEARTBEAT, 1, "groupId", "wild-crowd", "memberId", name,
                            "rebalanceTimeoutMs", 1000, "subscribedTopicNames", BACKLOG, "topicPartitions", List.of()),
                    1);
            case WAITERS -> client.askWithoutReading(cluster.leaderEndpoint(BACKLOG, 0),
                    fetch("fetchOffset", batches, "minBytes", Integer.MAX_VALUE, "maxWaitMs", Integer.MAX_VALUE),
                    FETCH_VERSION);
            case UNFINISHED -> client.beginRequest(cluster.leaderEndpoint(BACKLOG, 0), FETCH_BYTES / 4);
        }
    }

    private void read(WireClient client, String listener, Chance chance) {
        Endpoint at = cluster.endpoint(Math.max(1, cluster.leader(BACKLOG, 0)), listener);
        client.askWithoutReading(at, fetch("fetchOffset", chance.below(batches / 2)), FETCH_VERSION);
    }

    /// Each worker has a group of its own, and so the whole backlog before it.
    private void work(WireClient client, String name, Uuid backlog) {
        var earliest = new IncrementalAlterConfigsRequest.Config("share.auto.offset.reset", (byte) 0, "earliest");
        Request configure = IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.GROUP, name, List.of(earliest))));
        Request join = request(Api.SHARE_GROUP_HEARTBEAT, 1, "groupId", name, "memberId", name,
                "subscribedTopicNames", BACKLOG);
        Request fetch = request(Api.SHARE_FETCH, 1, "groupId", name, "memberId", name, "topicId", backlog,
                "maxWaitMs", 500, "minBytes", 1, "maxBytes", FETCH_BYTES, "maxRecords", batches, "batchSize", batches,
                "acknowledgementBatches", List.of(), "forgottenTopicsData", List.of());
        Task take = () -> client.askWithoutReading(cluster.leaderEndpoint(BACKLOG, 0), fetch, 1);
        client.ask(cluster.controller(), configure, 1, _ ->
                client.ask(cluster.leaderEndpoint(WildTopics.OFFSETS, 0), join, 1, _ -> client.later(300, take)));
    }

    /// @param values names and values in turn, of what differs from a fetch of the whole backlog
    private static Request fetch(Object... values) {
        Map<String, Object> all = Conversations.pairs("topic", BACKLOG, "maxWaitMs", 500, "minBytes", 1,
                "maxBytes", FETCH_BYTES, "partitionMaxBytes", FETCH_BYTES, "forgottenTopicsData", List.of());
        all.putAll(Conversations.pairs(values));
        return RequestFields.build(Api.FETCH, FETCH_VERSION, all, WrongNumbers.NONE);
    }

    private static Request request(Api api, int version, Object... values) {
        return RequestFields.build(api, version, Conversations.pairs(values), WrongNumbers.NONE);
    }

    void vanish() {
        present.forEach(each -> each.vanish(false));
        present.clear();
        if (aborter != null) aborter.vanish();
    }
}
