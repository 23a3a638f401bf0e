package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.RemoveTopicRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class OwnSettingsTest {
    private static final ControllerLimits LIMITS = ControllerLimits.of(1, Stage.CLUSTER).withIdleMs(0);
    private static final ConfigResource ORDERS = ConfigResource.topic("orders");
    private static final ConfigResource WORKERS = ConfigResource.group("team/workers");

    private final Stage stage = new Stage();

    @BeforeEach
    void createTopicAndGroup() {
        stage.start(1);
        assertEquals(Errors.NONE, stage.create(Stage.topic("orders", 1, 1).withConfigs(List.of(
                new CreateTopicsRequest.Config("moldau.durability", "fsync"),
                new CreateTopicsRequest.Config("retention.ms", "5")))).errorCode());
        assertEquals(Errors.NONE, set(WORKERS, "moldau.share.order.by.key", "true"));
    }

    /// @param value null removes the setting
    private short set(ConfigResource resource, String key, String value) {
        var change = new IncrementalAlterConfigsRequest.Config(key, (byte) (value == null ? 1 : 0), value);
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(List.of(
                new IncrementalAlterConfigsRequest.Resource(resource.type(), resource.name(), List.of(change))));
        return stage.ask(controller -> controller.incrementalAlterConfigs(request)).responses().getFirst().errorCode();
    }

    /// What a node has after it has loaded the snapshot that Apache Kafka writes of this image.
    private static ClusterImage afterApache(ClusterImage image) {
        var fold = new ClusterFold(ClusterImage.EMPTY);
        image.records(record -> {
            boolean isDropped = record instanceof ConfigRecord it && it.resourceType() != ConfigResource.BROKER
                    && it.name().startsWith("moldau.");
            if (!isDropped) fold.apply(record);
        });
        OwnSettings.restore(fold.image(), fold::apply);
        return fold.image();
    }

    private static ClusterImage with(ClusterImage image, List<? extends MetadataRecord> records) {
        var fold = new ClusterFold(image);
        records.forEach(fold::apply);
        return fold.image();
    }

    @Test
    void settingsOfTopicsAndGroupsSurviveASnapshotOfApacheKafka() {
        set(ORDERS, "moldau.schema.required", "value");
        set(ORDERS, "moldau.durability", "replicated");
        assertEquals(Map.of("moldau.share.order.by.key", "true"), afterApache(stage.image()).config(WORKERS).toMap());
        assertEquals(stage.image(), afterApache(stage.image()));
    }

    @Test
    void aBackupWithAnUnreadableNameIsPassedOver() {
        ClusterImage image = with(stage.image(),
                List.of(new ConfigRecord(ConfigResource.BROKER, OwnSettings.BACKUP.name(), "topic/?/moldau.x", "1")));
        assertEquals(image, afterApache(image));
    }

    @Test
    void aSettingThatWasRemovedDoesNotComeBack() {
        set(ORDERS, "moldau.durability", null);
        assertEquals(Map.of("retention.ms", "5"), afterApache(stage.image()).config(ORDERS).toMap());
    }

    @Test
    void theBackupGoesWithItsTopic() {
        var request = DeleteTopicsRequest.DEFAULT.withTopics(List.of(DeleteTopicsRequest.Topic.DEFAULT
                .withName("orders")));
        stage.ask(controller -> controller.deleteTopics(request));
        assertEquals(1, stage.image().config(OwnSettings.BACKUP).size());
    }

    @Test
    void aTopicThatApacheKafkaCreatesAgainInheritsNothing() {
        Uuid old = stage.image().topic("orders").id();
        var other = new Stage(LIMITS, 7);
        other.start(1);
        int from = other.log.size();
        assertFalse(other.create("orders", 1, 1).id().equals(old));
        var records = new ArrayList<MetadataRecord>(List.of(RemoveTopicRecord.DEFAULT.withTopicId(old)));
        records.addAll(other.log.subList(from, other.log.size()));
        ClusterImage image = afterApache(with(stage.image(), records));
        assertEquals(Map.of(), image.config(ORDERS).toMap());
        assertEquals(1, with(image, OwnSettings.missingBackups(image)).config(OwnSettings.BACKUP).size());
    }

    @Test
    void aNewControllerBacksUpWhatAnEarlierReleaseStored() {
        ClusterImage released = stage.image().withConfigs(stage.image().configs().without(OwnSettings.BACKUP));
        var controller = new Controller(LIMITS, stage.rules, Stage.random(1), released);
        controller.activate(0);
        assertEquals(0, controller.nextDeadlineMs());
        assertEquals(stage.image(), with(released, controller.tick(0).records()));
    }

    @Test
    void noRequestChangesTheBackup() {
        assertEquals(Errors.INVALID_REQUEST, set(OwnSettings.BACKUP, "group/other/moldau.share.ttl.ms", "1"));
    }

    @Test
    void theLongestGroupIdWritesNoRecordThatCannotBeRead() {
        assertEquals(Errors.NONE, set(ConfigResource.group("g".repeat(Short.MAX_VALUE)), "moldau.share.ttl.ms", "1"));
        assertEquals(2, stage.image().config(OwnSettings.BACKUP).size());
    }
}
