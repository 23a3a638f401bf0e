package moldau.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.broker.upkeep.CleanerSlots;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Problem;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.RegisterBrokerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No value in the metadata log keeps a node from working, and the controller accepts none that a node passes over.
final class StoredValuesTest {
    private static final ConfigResource ALL = ConfigResource.ALL_BROKERS;
    private static final ConfigResource OWN = ConfigResource.broker(1);
    private static final ConfigResource OTHER = ConfigResource.broker(2);
    private static final ConfigResource TOPIC = ConfigResource.topic("t");
    private static final ConfigResource GROUP = ConfigResource.group("g");
    private static final ConfigResource METRICS = new ConfigResource(ConfigResource.CLIENT_METRICS, "m");
    private static final List<String> ENDS = List.of("", "x", "true", "NaN", "-Infinity", "Infinity", "4.9E-324", "-1",
            "0", "1", "" + Integer.MIN_VALUE, "" + Integer.MAX_VALUE, "" + Long.MIN_VALUE, "" + Long.MAX_VALUE);
    private static final long CLEANER_BYTES = 16 << 20;

    private final NodeSettings node = Nodes.development(Map.of());
    private final NodeConfigRules rules = new NodeConfigRules(node);
    private final Configs configs = new Configs(node);
    private final ClusterFold fold = new ClusterFold(ClusterImage.EMPTY);

    static List<ConfigResource> layers() {
        return List.of(ALL, OWN, TOPIC, GROUP, METRICS);
    }

    @ParameterizedTest
    @MethodSource("layers")
    @Tag("long")
    void whateverIsStoredResolvesAndWhatIsAcceptedIsUsed(ConfigResource layer) {
        int accepted = 0;
        for (Setting<?> setting : StoredValues.table(layer.type()).all()) {
            boolean isReadOnly = layer.type() == ConfigResource.BROKER && StoredValues.isReadOnly(setting.key());
            for (String text : isReadOnly ? List.of("1") : ENDS) {
                boolean isAccepted = check(layer, setting.key(), text).isNone();
                store(layer, setting.key(), text);

                resolveAll();

                if (isAccepted) assertEquals(List.of(), passedOver(), setting.key() + "=" + text);
                if (isAccepted) accepted++;
                store(layer, setting.key(), null);
            }
        }
        assertTrue(accepted > 0);
    }

    private void resolveAll() {
        ClusterImage image = fold.image();
        ConfigLayers layers = configs.layers(image);
        configs.of(TOPIC.name(), image);
        configs.connections(image);
        new ConsumerGroupConfigs(configs, fold::image).of(GROUP.name());
        new ShareGroupConfigs(configs, fold::image).of(GROUP.name());
        new StreamsGroupConfigs(configs, fold::image).of(GROUP.name());
        ConfigDescriptions.clientMetrics(image.config(METRICS).toMap(), List.of());
        CleanerSlots.Rules cleaners = CleanerSlots.Rules.of(layers.effective(), CLEANER_BYTES);
        assertTrue(cleaners.limits().keysMax() >= 100, cleaners::toString);
        assertTrue(cleaners.limits().bufferBytes() < CLEANER_BYTES, cleaners::toString);
    }

    @Test
    void aValueThatTopicsCannotInheritIsRefusedAndPassedOver() {
        assertTrue(check(ALL, "log.flush.interval.ms", "-1").message().contains("log.flush.interval.ms"));

        store(ALL, "log.retention.ms", "-1");
        fold.publish();
        store(ALL, "log.flush.interval.ms", "-1");

        assertEquals(Long.MAX_VALUE, configs.of("t", fold.image()).log().flushMs());
        assertEquals(-1, configs.of("t", fold.image()).log().retentionMs());
        assertEquals(List.of("log.flush.interval.ms of all brokers"), passedOver());
        assertEquals(1, StoredValues.newlyPassedOver(node, fold.publish()).size());
        store(ALL, "log.retention.ms", "1000");
        assertEquals(List.of(), StoredValues.newlyPassedOver(node, fold.publish()));
    }

    @Test
    void aFileWithAValueThatTopicsCannotInheritIsRefused() {
        var read = NodeSettings.development(Map.of("log.flush.scheduler.interval.ms", "-1"));

        assertTrue(read instanceof NodeSettings.Read.Bad bad && bad.message().contains("flush.ms"), "" + read);
    }

    @Test
    void theControllersOwnValueDoesNotHideABadDefault() {
        store(OWN, "log.roll.ms", "1000");

        assertFalse(check(ALL, "log.roll.ms", "0").isNone());
    }

    @Test
    void aDefaultIsCheckedAgainstWhatEachBrokerHasSet() {
        fold.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(2).withBrokerEpoch(1));
        store(ALL, "max.connections.per.ip.overrides", "localhost:5");
        assertEquals(Problem.NONE, check(OTHER, "max.connections.per.ip", "0"));
        store(OTHER, "max.connections.per.ip", "0");

        assertFalse(check(ALL, "max.connections.per.ip.overrides", "").isNone());
    }

    @Test
    void ofAStoredPairThatDoesNotFitOnlyOneIsPassedOver() {
        store(ALL, "log.cleaner.dedupe.buffer.size", "1500000");
        store(OWN, "log.cleaner.threads", "2");
        // This one is tried before the value that it depends on.
        store(ALL, "max.connections.per.ip", "0");
        store(OWN, "max.connections.per.ip.overrides", "localhost:5");

        Settings effective = configs.layers(fold.image()).effective();

        assertEquals(List.of("log.cleaner.threads of this broker"), passedOver());
        assertEquals(1_500_000, effective.get(BrokerLogSettings.LOG_CLEANER_DEDUPE_BUFFER_SIZE));
        assertEquals(0, effective.get(BrokerSettings.MAX_CONNECTIONS_PER_IP));
    }

    @Test
    void aStoredValueOfAReadOnlySettingDeletesNoRecords() {
        store(ALL, "log.retention.minutes", "1");

        assertEquals(604_800_000, configs.of("t", fold.image()).log().retentionMs());
        assertEquals(List.of("log.retention.minutes of all brokers"), passedOver());
    }

    @Test
    void aValueThatIsPassedOverBlocksNoOtherChange() {
        store(ALL, "log.flush.interval.ms", "-1");
        store(ALL, "min.insync.replicas", "many");
        store(TOPIC, "internal.segment.bytes", "0");
        store(TOPIC, "message.format.version", "2.8");

        assertEquals(Problem.NONE, check(ALL, "leader.replication.throttled.rate", "1000"));
        assertEquals(Problem.NONE, check(TOPIC, "retention.ms", "1000"));
        assertFalse(check(ALL, "log.flush.interval.ms", "-2").isNone());
        assertFalse(check(TOPIC, "internal.segment.bytes", "-1").isNone());
    }

    @Test
    void defaultsThatWouldRefuseEveryNewTopicOrLeaveAGroupsBoundsAreRefused() {
        store(ALL, "log.cleaner.max.compaction.lag.ms", "10");

        assertFalse(check(ALL, "log.cleaner.min.compaction.lag.ms", "11").isNone());
        assertFalse(check(ALL, "group.consumer.assignment.interval.ms", "15001").isNone());
    }

    @Test
    void theSettingsOfDeletedTopicsAreForgotten() {
        TopicTuning shared = configs.of("plain", fold.image());
        for (int i = 0; i < 100; i++) {
            store(ConfigResource.topic("t" + i), "retention.ms", "1000");
            configs.of("t" + i, fold.image());
        }
        assertSame(shared, configs.of("plain", fold.image()));

        for (int i = 0; i < 100; i++) store(ConfigResource.topic("t" + i), "retention.ms", null);

        assertNotSame(shared, configs.of("plain", fold.image()));
    }

    private Problem check(ConfigResource resource, String key, String text) {
        Map<String, String> before = fold.image().config(resource).toMap();
        var after = new HashMap<>(before);
        after.put(key, text);
        return rules.check(fold.image(), resource, before, after);
    }

    private void store(ConfigResource resource, String key, String text) {
        fold.apply(new ConfigRecord(resource.type(), resource.name(), key, text));
    }

    private List<String> passedOver() {
        return StoredValues.passedOver(node, fold.image()).stream()
                .map(each -> each.key() + " of " + each.owner()).toList();
    }
}
