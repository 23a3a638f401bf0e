package moldau.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import moldau.log.LogSettings;
import moldau.log.RetentionAge;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Uuid;
import moldau.wire.inventory.DefaultRetention;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.TopicRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What somebody has set has Kafka's meaning, even if it equals the default.
class DefaultRetentionTest {
    private final ClusterFold metadata = new ClusterFold(ClusterImage.EMPTY);

    private LogSettings log(Configs configs, String topic) {
        metadata.apply(new TopicRecord(topic, new Uuid(3, 3)));
        return configs.of(topic, metadata.image()).log();
    }

    private static Configs withFile(String key, String value) {
        return new Configs(Nodes.development(key == null ? Map.of() : Map.of(key, value)));
    }

    @ParameterizedTest
    @CsvSource({",,true", "log.retention.bytes,1000,true", "log.retention.hours,168,false",
        "log.retention.minutes,10080,false", "log.retention.ms,604800000,false"})
    void aTimeInTheFileEndsTheDefault(String key, String value, boolean isDefault) {
        Configs configs = withFile(key, value);

        assertEquals(isDefault, log(configs, "orders").retentionAge().isDefault());
        assertEquals("" + isDefault, ConfigDescriptions.topic(configs.layers(metadata.image()), Map.of(),
                List.of(DefaultRetention.KEY)).getFirst().value());
    }

    @Test
    void soDoesOneForAllBrokers() {
        metadata.apply(new ConfigRecord(ConfigResource.BROKER, "", "log.retention.ms", "604800000"));

        assertEquals(RetentionAge.BY_TIMESTAMPS, log(withFile(null, null), "orders").retentionAge());
    }

    @ParameterizedTest
    @CsvSource({"retention.ms,604800000,false,-9223372036854775808", "moldau.retention.from.ms,5,true,5",
        "moldau.restore.from,somewhere,true,9223372036854775807"})
    void theTopicHasItsSay(String key, String value, boolean isDefault, long fromWallMs) {
        metadata.apply(new TopicRecord("orders", new Uuid(3, 3)));
        metadata.apply(new ConfigRecord(ConfigResource.TOPIC, "orders", key, value));

        assertEquals(new RetentionAge(isDefault, fromWallMs),
                withFile(null, null).of("orders", metadata.image()).log().retentionAge());
    }

    @ParameterizedTest
    @CsvSource({"prices,,604800000", "__consumer_offsets,,86400000", "__consumer_offsets,604800000,604800000"})
    void tombstonesStayForAWeekExceptInInternalTopics(String topic, String ofNode, long ms) {
        Configs configs = withFile(ofNode == null ? null : "log.cleaner.delete.retention.ms", ofNode);
        ConfigLayers layers = configs.layers(metadata.image());
        List<String> key = List.of("delete.retention.ms");

        assertEquals(ms, log(configs, topic).compaction().deleteRetentionMs());
        assertEquals("" + ms, (InternalTopics.has(topic) ? ConfigDescriptions.internalTopic(layers, Map.of(), key)
                : ConfigDescriptions.topic(layers, Map.of(), key)).getFirst().value());
    }
}
