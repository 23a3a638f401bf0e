package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import moldau.client.TopicPartition;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;

/// A topic that gets one record and one committed offset, and is then left alone. While it is deleted, another topic
/// takes its name and gets an offset of the same group. After the undelete, only what was its own may be found (I90).
final class Archive {
    static final String NAME = "archive";
    private static final String GROUP = "archivist";
    private static final long OWN_OFFSET = 1;
    private static final long NAMESAKE_OFFSET = 77;
    private static final byte[] VALUE = "minutes of the last meeting".getBytes(StandardCharsets.US_ASCII);

    private final Stage stage;
    private final Cluster cluster;
    private final RetryingAdmin admin;
    private Uuid id;
    private long recordOffset;
    private String missing = "the archive is not written";
    private boolean isWritten;

    Archive(Stage stage, Cluster cluster, RetryingAdmin admin) {
        this.stage = stage;
        this.cluster = cluster;
        this.admin = admin;
    }

    void start() {
        admin.create(Everything.topic(stage, NAME, 1, List.of()), this::write);
    }

    private void write() {
        if (cluster.image() == null || cluster.image().topic(NAME) == null) {
            admin.later(this::write);
            return;
        }
        id = cluster.image().topic(NAME).id();
        var produce = ProduceRequest.DEFAULT.withAcks((short) -1).withTimeoutMs(1000).withTopicData(List.of(
                ProduceRequest.Topic.DEFAULT.withName(NAME).withTopicId(id)
                        .withPartitionData(List.of(new ProduceRequest.Partition(0, batch())))));
        admin.insist(produce, ProduceResponse.class, answer -> {
            var partition = answer.responses().getFirst().partitionResponses().getFirst();
            recordOffset = partition.baseOffset();
            return partition.errorCode() == Errors.NONE;
        }, () -> admin.insist(commit(id, OWN_OFFSET), OffsetCommitResponse.class,
                answer -> answer.topics().getFirst().partitions().getFirst().errorCode() == Errors.NONE, () -> {
                    isWritten = true;
                    missing = "";
                }));
    }

    private static ByteBuffer batch() {
        try (var builder = new BatchBuilder()) {
            builder.append(-1, null, VALUE);
            return builder.build(Head.DEFAULT);
        }
    }

    private static Request commit(Uuid topic, long offset) {
        return OffsetCommitRequest.DEFAULT.withGroupId(GROUP).withTopics(List.of(
                OffsetCommitRequest.Topic.DEFAULT.withName(NAME).withTopicId(topic).withPartitions(
                        List.of(OffsetCommitRequest.Partition.DEFAULT.withCommittedOffset(offset)))));
    }

    boolean isWritten(Uuid topic) {
        return isWritten && topic.equals(id);
    }

    /// Takes one step toward another topic of this name that has an offset of its own.
    ///
    /// @param namesake null if there is none yet
    void useNameFor(TopicImage namesake) {
        admin.ask(namesake != null ? commit(namesake.id(), NAMESAKE_OFFSET)
                : CreateTopicsRequest.DEFAULT.withTopics(List.of(Everything.topic(stage, NAME, 2, List.of()))));
    }

    void read() {
        missing = "the archive is not read";
        PartitionImage partition = cluster.image().partition(id, 0);
        for (int broker : partition.replicas().toArray()) {
            long found = new Platter(cluster.machine(broker), new TopicPartition(NAME, 0), id, false)
                    .batch(recordOffset);
            boolean isThere = found != Platter.NOTHING && found != Platter.BEFORE && found != Platter.GAP;
            stage.verdict().check(isThere || !partition.isr().has(broker), "I90", "n" + broker + " lacks the archive");
        }
        var fetch = OffsetFetchRequest.DEFAULT.withGroups(
                List.of(OffsetFetchRequest.Group.DEFAULT.withGroupId(GROUP).withTopics(null)));
        admin.insist(fetch, OffsetFetchResponse.class, answer -> {
            OffsetFetchResponse.Group group = answer.groups().getFirst();
            if (group.errorCode() != Errors.NONE) return false;
            List<Long> offsets = group.topics().stream().flatMap(topic -> topic.partitions().stream())
                    .map(OffsetFetchResponse.GroupPartition::committedOffset).toList();
            return stage.verdict().check(offsets.equals(List.of(OWN_OFFSET)), "I90",
                    "the group of the archive has the offsets " + offsets);
        }, () -> missing = "");
    }

    String whatIsMissing() {
        return missing;
    }
}
