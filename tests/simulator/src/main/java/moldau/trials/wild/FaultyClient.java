package moldau.trials.wild;

import static moldau.trials.wild.RequestFields.ABSENT;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.Task;
import moldau.base.sim.Chance;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.trials.wild.Conversations.Step;
import moldau.wire.Inexpressible;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.Api;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// A client that has one of the [Conversations], in any versions, gets some of its numbers wrong, and goes away without
/// a word (F95). It may be refused, but no node may halt and no other client may suffer.
final class FaultyClient {
    private static final int[] WRONG_PER_HUNDRED = {0, 3, 8, 20};
    private static final int POLL_WRONG_PER_HUNDRED = 25;
    private static final int POLLED_REQUESTS = 4;
    private static final int POLLS = 15;
    /// Later versions of AddPartitionsToTxn are for brokers.
    private static final int ADD_VERSION_MAX = 3;
    /// The fields of requests that take their values from a field of a response.
    private static final Map<String, List<String>> LEARNED = Map.ofEntries(
            same("producerId"), same("producerEpoch"), same("memberId"), same("sessionId"), same("subscriptionId"),
            same("firstOffset"), same("lastOffset"),
            Map.entry("memberEpoch", List.of("memberEpoch", "generationIdOrMemberEpoch")),
            Map.entry("generationId", List.of("generationId", "generationIdOrMemberEpoch")),
            Map.entry("baseOffset", List.of("fetchOffset", "offset", "committedOffset", "startOffset")));

    private final WildCluster cluster;
    private final Chance chance;
    private final int number;
    private final WireClient client;
    private final String topic;
    private final int partition;
    private final ArrayDeque<Step> steps;
    private final Map<String, Object> values;
    private WrongNumbers numbers = WrongNumbers.NONE;
    private int sequence;

    /// Draws its conversation, and how often it errs.
    FaultyClient(WildCluster cluster, Chance chance, int number, TopicImage topic) {
        this(cluster, chance, number, topic, Conversations.draw(chance, number));
        this.numbers = new WrongNumbers(chance, WRONG_PER_HUNDRED[chance.below(WRONG_PER_HUNDRED.length)]);
    }

    /// Has this conversation, with the right numbers.
    FaultyClient(WildCluster cluster, Chance chance, int number, TopicImage topic, List<Step> steps) {
        this.cluster = cluster;
        this.chance = chance;
        this.number = number;
        this.client = new WireClient(cluster, "faulty" + number);
        this.topic = topic.name();
        this.partition = chance.below(topic.partitionCount());
        this.steps = new ArrayDeque<>(steps);
        this.values = rightValues(topic.id());
    }

    private static Map.Entry<String, List<String>> same(String name) {
        return Map.entry(name, List.of(name));
    }

    private Map<String, Object> rightValues(Uuid topicId) {
        Map<String, Object> right = Conversations.pairs(
                "topicId", topicId, "records", (Supplier<ByteBuffer>) this::batch, "acks", -1, "replicaId", -1,
                "memberId", "member" + number, "generationIdOrMemberEpoch", -1, "committed", true, "timestamp", -1,
                "protocolType", "consumer", "protocolName", "range", "Protocol.name", "range", "processId", "process",
                "subtopologyId", "0", "acknowledgeTypes", 1, "maxRecords", 10, "batchSize", 10, "minBytes", 1,
                "maxBytes", 100_000, "partitionMaxBytes", 100_000, "maxWaitMs", 50, "timeoutMs", 300,
                "sessionTimeoutMs", 1000, "rebalanceTimeoutMs", 500, "transactionTimeoutMs", 2000,
                "numPartitions", 2, "replicationFactor", cluster.replicas(), "count", 3, "replicas", 1,
                "responsePartitionLimit", 10, "resourceType", ConfigResource.TOPIC, "Config.name", "segment.ms",
                "Config.value", "1000", "entityType", "client-id", "entityName", "faulty" + number, "path", "/data",
                "Operation.key", "consumer_byte_rate", "Operation.value", 1000.0, "clientSoftwareName", "faulty",
                "clientSoftwareVersion", "1", "transactionalIds", Conversations.transactionalId(number));
        for (String each : List.of("groupIds", "groups", "groupsNames")) {
            right.put(each, (Supplier<Object>) () -> values.get("groupId"));
        }
        for (String each : List.of("name", "topic", "topicName", "resourceName", "subscribedTopicNames",
                "Subtopology.sourceTopics")) right.put(each, topic);
        for (String each : List.of("index", "partition", "partitionIndex", "partitions", "partitionIndexes")) {
            right.put(each, partition);
        }
        for (String each : List.of("forgottenTopicsData", "assignments",
                "standbyTasks", "warmupTasks", "taskOffsets", "taskEndOffsets", "clientTags", "stateChangelogTopics",
                "repartitionSourceTopics", "copartitionGroups")) right.put(each, ABSENT);
        right.put("SyncGroupRequest.assignments", RequestFields.FILLED);
        return right;
    }

    void start() {
        client.start(this::next);
    }

    void vanish() {
        client.vanish(false);
    }

    private void next() {
        switch (steps.poll()) {
            case null -> cluster.universe().after(0, this::vanish);
            case Conversations.Ask ask -> ask(ask);
            case Conversations.Pause pause -> client.later(pause.ms(), this::next);
            case Conversations.Poll poll -> poll(poll.api());
            case Conversations.Use use -> {
                values.putAll(use.values());
                next();
            }
            case Conversations.GuessEpoch _ -> {
                values.computeIfPresent("producerEpoch", (_, epoch) -> ((Number) epoch).intValue() + 1);
                next();
            }
        }
    }

    private void ask(Conversations.Ask step) {
        var all = new HashMap<>(values);
        all.putAll(step.values());
        int version = version(step.api());
        Endpoint at = step.to() == null ? cluster.leaderEndpoint(topic, partition)
                : cluster.leaderEndpoint(step.to(), 0);
        send(at, RequestFields.build(step.api(), version, all, numbers), version, this::next);
    }

    private int version(Api api) {
        int max = api == Api.ADD_PARTITIONS_TO_TXN ? ADD_VERSION_MAX : api.versionMax();
        return chance.below(2) == 0 ? max : api.versionMin() + chance.below(max - api.versionMin() + 1);
    }

    private void send(Endpoint at, Request request, int version, Task then) {
        try {
            client.ask(at, request, version, response -> {
                cluster.says("faulty" + number + " sent v" + version + ' ' + request + " and heard " + response);
                if (response != null) learn(response);
                then.run();
            });
        } catch (Inexpressible _) {
            cluster.reached("a faulty request could not be written");
            then.run();
        }
    }

    private void learn(Response response) {
        Map<String, Object> told = RequestFields.of(response);
        boolean isRefused = told.get("errorCode") instanceof Short error && error != 0;
        cluster.reached("a faulty client was " + (isRefused ? "refused" : "served"));
        if (told.get("baseOffset") instanceof Long offset && offset >= 0) sequence++;
        if (response.api() == Api.FETCH) told.keySet().retainAll(List.of("sessionId"));
        if (response.api() == Api.DESCRIBE_PRODUCERS) return;
        LEARNED.forEach((name, fields) -> {
            Object value = told.get(name);
            boolean isKnown = value instanceof Number it ? it.longValue() >= 0 && !isRefused
                    : value != null && !value.equals("");
            if (!isKnown) return;
            if (name.equals("producerEpoch") && !value.equals(values.get(name))) sequence = 0;
            for (String each : fields) values.put(each, value);
        });
    }

    private void poll(Api api) {
        numbers = new WrongNumbers(chance, POLL_WRONG_PER_HUNDRED);
        Endpoint at = cluster.leaderEndpoint(topic, partition);
        for (int i = 0; i < POLLED_REQUESTS; i++) {
            int version = version(api);
            repeat(at, RequestFields.build(api, version, values, numbers), version, POLLS);
        }
        String name = WildTopics.PREFIX + number;
        steps.add(new Conversations.Pause(200));
        steps.add(new Conversations.Ask(Api.DELETE_TOPICS, null,
                Conversations.pairs("name", name, "topicNames", name, "topicId", ABSENT)));
        WildTopics.create(cluster, client, name, 4, Map.of(), () -> {
            numbers = WrongNumbers.NONE;
            next();
        });
    }

    private void repeat(Endpoint at, Request request, int version, int times) {
        if (times > 0) send(at, request, version, () -> client.later(1, () -> repeat(at, request, version, times - 1)));
    }

    private ByteBuffer batch() {
        var builder = new BatchBuilder();
        byte[] value = chance.below(4) == 0 ? null : new byte[chance.below(400)];
        byte[] key = {(byte) chance.below(4)};
        builder.append(numbers.whole("timestamp", client.wallMs(), Long.SIZE), key, value);
        boolean isKnown = values.containsKey("producerId");
        long id = numbers.whole("producerId", isKnown ? known("producerId") : -1, Long.SIZE);
        long epoch = numbers.whole("producerEpoch", isKnown ? known("producerEpoch") : -1, Short.SIZE);
        long first = numbers.whole("baseSequence", isKnown ? sequence : -1, Integer.SIZE);
        return WildTopics.built(builder, Head.DEFAULT.withProducer(id, (short) epoch, (int) first)
                .withTransactional(values.containsKey("transactionalId")));
    }

    private long known(String name) {
        return ((Number) values.getOrDefault(name, -1)).longValue();
    }
}
