package moldau.registry.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.engine.stored.StoredBatches;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.conversation.BatchWrite;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.mirror.TopicMirror;

/// Reads and writes the single partition of `_schemas` with individual requests, and no background work. Each method
/// tries once, blocks, and throws [Refused] or [Unreachable] on failure.
final class SchemaLog {
    static final String TOPIC = ConditionalBatch.TOPIC;
    static final String DURABILITY = "moldau.durability";

    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    /// The timeout of one request, so that a retry can go to a new leader if this one hangs.
    private static final int ANSWER_MS = 5_000;
    /// A request quota throttles for at most a second at a time, and remembers eleven seconds by default.
    private static final int THROTTLED_FETCHES_MAX = 12;
    private static final String POLICY = "cleanup.policy";

    /// The topic's id and current leader.
    record Place(Uuid topicId, int leader, int leaderEpoch) {}

    /// @param next the offset after these records
    record Stretch(List<SchemaRecord> records, long next) {}

    private final Supplier<ClusterAdmin> admin;

    SchemaLog(Supplier<ClusterAdmin> admin) {
        this.admin = admin;
    }

    String clusterId() {
        return admin.get().nodes().metadata().clusterId();
    }

    /// @return null if there is no such topic
    Place find() {
        MetadataResponse.Topic topic = admin.get().topics().find(TOPIC);
        if (topic == null) return null;
        if (topic.partitions().size() != 1) {
            throw new Refused(Errors.INVALID_PARTITIONS, "topic " + TOPIC, "the topic has " + topic.partitions().size()
                    + " partitions, but the schema registry needs exactly one");
        }
        int leader = topic.partitions().getFirst().leaderId();
        if (leader < 0) throw new Refused(Errors.LEADER_NOT_AVAILABLE, "topic " + TOPIC, null);
        return new Place(topic.topicId(), leader, topic.partitions().getFirst().leaderEpoch());
    }

    /// Creates the topic with fsync, because an assigned schema id must survive a power failure even on a single node.
    void create() {
        checkNoneIsDeleted();
        int brokers = admin.get().nodes().registeredBrokers().brokers().size();
        var configs = Map.of(POLICY, "compact", "unclean.leader.election.enable", "false", DURABILITY, "fsync");
        try {
            admin.get().topics().create(TopicSpec.ofState(TOPIC, brokers, configs), false);
        } catch (Refused e) {
            if (e.code() != Errors.TOPIC_ALREADY_EXISTS) throw e;
        }
    }

    /// Fails if a deleted `_schemas` can still be undeleted. A new topic would reassign the ids that existing records
    /// use.
    private void checkNoneIsDeleted() {
        if (admin.get().trash().list().stream().noneMatch(each -> each.name().equals(TOPIC))) return;
        throw new Refused(Errors.POLICY_VIOLATION, "topic " + TOPIC, "it was deleted: run `moldau topic undelete "
                + TOPIC + "`, or `moldau topic delete " + TOPIC + " --purge` to begin again without schemas");
    }

    /// Fails if the topic's cleanup policy includes `delete`. A topic that was accidentally created with the defaults
    /// would lose its schemas after a week.
    void checkCleanupPolicy() {
        String policy;
        try {
            policy = admin.get().configs().of(AdminConfigs.TOPIC, TOPIC, List.of(POLICY)).getFirst().value();
        } catch (Refused e) {
            if (e.code() == Errors.TOPIC_AUTHORIZATION_FAILED) return;
            throw e;
        }
        if (!policy.contains("delete")) return;
        throw new Refused(Errors.INVALID_CONFIG, "topic " + TOPIC,
                "retention would delete schemas from this topic: set " + POLICY + "=compact");
    }

    /// Returns the first leader epoch after the topic's promotion from a mirror; -1 if there was none, or if this user
    /// may not know.
    int promotedAt(Place place) {
        if (place.leaderEpoch < TopicMirror.EPOCH_GAP) return -1;
        try {
            for (var each : admin.get().configs().of(AdminConfigs.TOPIC, TOPIC, List.of(TopicMirror.PROMOTED_AT))) {
                boolean isSet = each.value() != null && each.value().matches("\\d{1,9}:\\d+");
                if (isSet) return Integer.parseInt(each.value().split(":")[0]);
            }
        } catch (Refused e) {
            if (e.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw e;
        }
        return -1;
    }

    /// Whether any topic that this user may describe is mirrored or was promoted.
    boolean hasMirroredTopics() {
        List<String> topics = admin.get().topics().list().stream().map(MetadataResponse.Topic::name).toList();
        return admin.get().configs().ofEach(AdminConfigs.TOPIC, topics,
                List.of(TopicMirror.NAME, TopicMirror.PROMOTED_AT)).values()
                .stream().flatMap(List::stream).anyMatch(each -> each.value() != null && !each.value().isEmpty());
    }

    /// @param which [AdminOffsets#EARLIEST], or [AdminOffsets#LATEST] for the end of what is committed
    long offset(long which) {
        ListedOffset found = admin.get().offsets().ofReadyLeaders(Map.of(PARTITION, which), (byte) 0).get(PARTITION);
        if (found == null) throw new Unreachable("the leader of " + TOPIC + " is not responding");
        return found.offset();
    }

    Stretch read(Place place, long from) {
        Batches batches = new StoredBatches(admin.get(), PARTITION, place.topicId)
                .fetchFrom(place.leader, from, ANSWER_MS, THROTTLED_FETCHES_MAX).batches();
        var read = new ArrayList<SchemaRecord>();
        long next = from;
        while (batches.next()) {
            addRecords(batches.batch(), from, read);
            next = Math.max(next, batches.batch().nextOffset());
        }
        return new Stretch(read, next);
    }

    static void addRecords(Batch batch, long from, List<SchemaRecord> to) {
        if (!batch.isIntact()) throw new Refused(Errors.CORRUPT_MESSAGE, "topic " + TOPIC, null);
        if (batch.isControl()) return;
        try (var records = new Records()) {
            for (records.over(batch); records.next();) {
                if (records.offset() < from || !records.hasKey()) continue;
                to.add(new SchemaRecord(text(records.keyBytes()), text(records.valueBytes()), records.timestamp()));
            }
        }
    }

    static ByteBuffer batch(List<SchemaRecord> records, long wallMs) {
        try (var builder = new BatchBuilder().begin()) {
            for (SchemaRecord each : records) builder.append(wallMs, bytes(each.key()), bytes(each.value()));
            return builder.build(Head.DEFAULT);
        }
    }

    /// Appends all or nothing, and only at that offset.
    ///
    /// @return true when they are committed; false if the log ends elsewhere
    boolean append(Place place, long offset, List<SchemaRecord> records) {
        ByteBuffer batch = batch(records, admin.get().wallMs());
        ConditionalBatch.expect(batch, offset);
        var write = new BatchWrite(TOPIC, place.topicId, 0, batch);
        ProduceResponse.Partition result = BatchWrite.result(ask(place, write.request(ANSWER_MS)));
        if (result.errorCode() == ConditionalBatch.NOT_THERE) return false;
        if (result.errorCode() == Errors.INVALID_RECORD) {
            throw new Refused(Errors.INVALID_RECORD, "topic " + TOPIC,
                    "the topic's leader, broker " + place.leader + ", does not support the registry's conditional"
                    + " writes: reassign the topic to Moldau brokers that have the registry");
        }
        Refused.check(result.errorCode(), "topic " + TOPIC, result.errorMessage());
        assert result.baseOffset() == offset : result.baseOffset() + " for " + offset;
        return true;
    }

    private Response ask(Place place, Request request) {
        Links links = admin.get().links();
        return links.await(links.ask(links.broker(place.leader), request, Short.MAX_VALUE, ANSWER_MS));
    }

    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }
}
