package moldau.trials.irregular;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// What one case finds on one broker: its topic, group, member or transaction. Each is made when the sample first
/// names it, by sending other samples. Every case has names of its own, so that a difference does not spread.
final class Scene {
    /// Stands in for a scene where only the shape of a request matters.
    static final Function<String, Object> OUTLINE = word -> word.equals("batch") || word.endsWith("Batch")
            ? batch(1, false) : word.equals("topicId") || word.equals("instance") ? Uuid.ONE_UUID : "9";

    private static final long STARTED_MS = System.currentTimeMillis();
    private static final long READY_SECONDS_MAX = 60;
    private static final Set<String> NOT_YET = Set.of("COORDINATOR_LOAD_IN_PROGRESS", "COORDINATOR_NOT_AVAILABLE",
            "NOT_COORDINATOR", "CONCURRENT_TRANSACTIONS", "NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_OR_PARTITION",
            "UNKNOWN_TOPIC_ID", "RESOURCE_NOT_FOUND");

    private final Broker broker;
    private final String topic;
    private final int number;
    private final Map<String, Object> made = new HashMap<>();

    /// @param topic shared by the cases of one sample
    /// @param number that no other scene on this broker has
    Scene(Broker broker, String topic, int number) {
        this.broker = broker;
        this.topic = topic;
        this.number = number;
    }

    /// Has a new broker create the topics of its coordinators, and waits until they serve.
    void awaitCoordinators() {
        broker.awaitStarted();
        prepare("FindCoordinator");
        prepare("FindCoordinator", "key_type", "1");
        prepare("FindCoordinator", "key_type", "2", "coordinator_keys", "g:" + value("topicId") + ":0");
        for (String word : List.of("committedGroup", "producer", "shareState")) value(word);
    }

    Outcome play(Case it) {
        return broker.ask(it, frame(it));
    }

    /// Prepares what the request names, and returns its bytes.
    byte[] frame(Case it) {
        return new Encoder(it, this::value).frame();
    }

    /// As above. The second element of a list names what `second` has.
    byte[] frame(Case it, Scene second) {
        return new Encoder(it, this::value, second::value).frame();
    }

    private Object value(String word) {
        return kept(made, word, () -> make(word));
    }

    private static Object kept(Map<String, Object> known, String key, Supplier<Object> maker) {
        if (!known.containsKey(key)) known.put(key, maker.get());
        return known.get(key);
    }

    private Object make(String word) {
        return switch (word) {
            case "name" -> "case-" + number;
            case "directory" -> broker.directory();
            case "memberUuid" -> new Uuid(1, number).toString();
            case "cluster" -> kept(broker.shared, word, () -> prepare("DescribeCluster").field("clusterId"));
            case "topicId" -> kept(broker.shared, topic, this::createTopicWithRecord);
            case "topic" -> after(value("topicId"), topic);
            case "newTopic" -> nameAfter(prepare("CreateTopics/real"));
            case "user" -> after(prepare("AlterUserScramCredentials"), awaitUser());
            case "instance" -> new Uuid(2, number);
            case "subscription" ->
                    prepare("GetTelemetrySubscriptions", "client_instance_id", "$instance").field("subscriptionId");
            case "batch" -> batch(-1, false);
            case "idempotentProducer" -> prepare("InitProducerId/idempotent").field("producerId");
            case "idempotentBatch" -> batch(Long.parseLong((String) value("idempotentProducer")), false);
            case "secondBatch" -> after(prepare("Produce/idempotent"),
                    OddBatches.withSequence((byte[]) value("idempotentBatch"), 1));
            case "zstdBatch" -> bytes(MemoryRecords.withRecords(Compression.zstd().build(), record()).buffer());
            case "zstdOffset" -> prepare("Produce/zstd").field("baseOffset");
            case "fetchSession" -> prepare("Fetch", "session_epoch", "0").field("sessionId");
            case "writingProducer" -> after(prepare("Produce/transactional"), value("producer"));
            case "producer" -> prepare("InitProducerId").field("producerId");
            case "transactionalBatch" -> batch(Long.parseLong((String) value("producer")), true);
            case "transaction" -> nameAfter(prepare("AddPartitionsToTxn"));
            case "offsetsTransaction" -> nameAfter(prepare("AddOffsetsToTxn"));
            default -> makeOfGroups(word);
        };
    }

    private Object makeOfGroups(String word) {
        return switch (word) {
            case "assignor" -> bytes(ConsumerProtocol.serializeSubscription(new Subscription(List.of(topic))));
            case "member" -> prepare("JoinGroup", "member_id", play(plain("JoinGroup")).field("memberId"))
                    .field("memberId");
            case "syncedMember" -> after(prepare("SyncGroup"), value("member"));
            case "committedGroup" -> nameAfter(prepare("OffsetCommit"));
            case "consumerEpoch" -> prepare("ConsumerGroupHeartbeat").field("memberEpoch");
            case "consumerGroup" -> nameAfter(value("consumerEpoch"));
            case "streamsGroup" -> nameAfter(prepare("StreamsGroupHeartbeat"));
            case "shareEpoch" -> prepare("ShareGroupHeartbeat").field("memberEpoch");
            case "shareGroup" -> nameAfter(value("shareEpoch"));
            case "emptyShareGroup" -> nameAfter(prepare("AlterShareGroupOffsets"));
            case "shareState" -> nameAfter(after(prepare("InitializeShareGroupState"),
                    prepare("ReadShareGroupState", "group_id", "$name")));
            case "shareSession" -> nameAfter(prepare("ShareFetch/opening", "max_wait_ms", "5000"));
            default -> throw new AssertionError("a sample names $" + word);
        };
    }

    private Uuid createTopicWithRecord() {
        Uuid id = Uuid.fromString(prepare("CreateTopics/real", "topics.name", topic).field("topicId"));
        broker.shared.put(topic, id);
        prepare("Produce");
        return id;
    }

    /// A broker learns of a new user a moment after the controller has answered.
    private Object awaitUser() {
        return nameAfter(prepare("DescribeUserScramCredentials", "name", "$name"));
    }

    private Object nameAfter(Object step) {
        return after(step, value("name"));
    }

    private static Object after(Object step, Object value) {
        assert step != null;
        return value;
    }

    /// Sends a sample until the broker is ready for it.
    ///
    /// @param changes pairs of a field's name and its value
    Outcome prepare(String sample, String... changes) {
        Case it = plain(sample, changes);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS_MAX);
        while (true) {
            Outcome outcome = play(it);
            if (outcome.errors().isEmpty()) return outcome;
            if (!NOT_YET.containsAll(outcome.errors()) || System.nanoTime() > deadline) {
                throw new AssertionError(it + " in " + broker.directory() + ": " + outcome + " " + outcome.text());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }

    private static Case plain(String name, String... changes) {
        Sample sample = Sample.ALL.get(name);
        var values = new HashMap<>(sample.values());
        for (int i = 0; i < changes.length; i += 2) values.put(changes[i], changes[i + 1]);
        return Case.plain(new Sample(name, sample.api(), values));
    }

    private static SimpleRecord record() {
        return new SimpleRecord(STARTED_MS, new byte[] {'v'});
    }

    private static byte[] batch(long producerId, boolean isTransactional) {
        SimpleRecord record = record();
        return bytes((isTransactional
                ? MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, (short) 0, 0, record)
                : producerId < 0 ? MemoryRecords.withRecords(Compression.NONE, record)
                : MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, 0, record)).buffer());
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
