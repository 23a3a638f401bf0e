package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.broker.mirror.GroupSettingChanges;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ConfigOp;
import moldau.trials.operator.Workplace.Said;
import moldau.wire.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each item of a cluster's state reaches a mirror and a restored cluster, or is named.
@Tag("long")
@Tag("services")
class CopiedStateTest {
    private static final String LOCATION = "s3://backups/north";
    private static final String LIMIT = "share.delivery.count.limit";

    private Workplace at;
    private OperatedSite source;
    private OperatedSite small;
    private QueueLoad queue;

    @BeforeEach
    void start(@TempDir Path files) {
        at = new Workplace(1, files, new TreeMap<>());
        source = new OperatedSite(at.universe, "north", 2);
        small = new OperatedSite(at.universe, "south", 1);
        at.must(source, "topic", "create", QueueLoad.TOPIC, "-p", "1");
        pass(100);
        queue = new QueueLoad(at);
        queue.create(source);
    }

    private void pass(long ms) {
        at.universe.run(ms * Workplace.MILLI);
    }

    private void set(OperatedSite site, byte type, String name, String key, String value) {
        site.admin.configs().alter(type, name,
                List.of(new ConfigOp(key, value == null ? ConfigOp.DELETE : ConfigOp.SET, value)));
        pass(100);
    }

    private void mirrorTo(OperatedSite target) {
        at.must(target, "mirror", "create", "m", "--from", source.at(OperatedSite.OPEN_PORT));
        pass(7_000);
    }

    private static void assertSays(Said said, String... texts) {
        for (String each : texts) assertTrue((said.out() + said.err()).contains(each), () -> each + " in " + said);
    }

    @Test
    void whatNoCopyHasIsNamed() {
        set(source, AdminConfigs.CLIENT_METRICS, "apps", "interval.ms", "60000");
        set(source, AdminConfigs.BROKER, "2", "log.cleaner.backoff.ms", "900");
        set(source, AdminConfigs.BROKER, "", "min.insync.replicas", "2");
        at.must(source, "topic", "create", "gone");
        at.must(source, "topic", "delete", "gone", "--yes");
        mirrorTo(small);
        Said verified = at.must(small, "mirror", "verify", "m");

        for (Said said : List.of(verified, at.must(source, "backup", LOCATION),
                at.must(at.sites.getLast(), "restore", LOCATION, "--dry-run"))) {
            assertSays(said, "client metrics: apps", "log.cleaner.backoff.ms of broker 2", "deleted topics: gone");
        }
        assertSays(verified, "replication factor 2 (1 here) of jobs", "min.insync.replicas=2 of jobs",
                "default settings of brokers: min.insync.replicas=2");
    }

    @Test
    void aRestoredTopicKeepsWhatItInherited() {
        set(source, AdminConfigs.BROKER, "", "message.max.bytes", "5000000");
        set(source, AdminConfigs.BROKER, "", "min.insync.replicas", "2");
        at.must(source, "backup", LOCATION);

        assertSays(at.must(small, "restore", LOCATION, "--topics", QueueLoad.TOPIC), "gave it min.insync.replicas=2");

        assertEquals("5000000",
                small.admin.configs().of(AdminConfigs.TOPIC, QueueLoad.TOPIC, List.of("max.message.bytes")).getFirst()
                .value());
    }

    @Test
    void aMirroredTopicGetsTheReplicasOfItsSource() {
        var target = new OperatedSite(at.universe, "large", 3, Map.of("default.replication.factor", "1"));
        mirrorTo(target);

        assertEquals(2, target.admin.topics().find(QueueLoad.TOPIC).partitions().getFirst().replicaNodes().size());
    }

    @Test
    void aGroupLosesOnlyTheSettingsThatTheSourceHasRemoved() {
        set(small, AdminConfigs.GROUP, QueueLoad.GROUP, LIMIT, "7");
        mirrorTo(small);
        assertEquals(Map.of(QueueLoad.DELAY, "at", LIMIT, "7"), settingsAt(small));

        set(source, AdminConfigs.GROUP, QueueLoad.GROUP, QueueLoad.DELAY, null);
        pass(7_000);

        assertEquals(Map.of(LIMIT, "7"), settingsAt(small));
    }

    private static Map<String, String> settingsAt(OperatedSite site) {
        return GroupSettingChanges.own(site.admin.configs().of(AdminConfigs.GROUP, QueueLoad.GROUP, null));
    }

    @Test
    void aGroupInUseHereKeepsItsSettingsAndHoldsUpThePromotion() {
        at.must(small, "topic", "create", "local");
        small.admin.shareOffsets().alter(QueueLoad.GROUP, Map.of(new TopicPartition("local", 0), 0L));
        mirrorTo(small);

        Said said = at.run(small, List.of("mirror", "promote", "m", "--timeout", "8s", "--fence-source"));

        assertFalse(said.succeeded());
        assertSays(said, "left out: the settings of group workers");
        assertEquals(Map.of(), settingsAt(small));
        pass(100);
        assertEquals(Errors.NONE, queue.add(source, false), "the fence is lifted");
    }

    @Test
    void aDelayedJobBeyondItsRetentionOutlastsAMirrorAndARestore() {
        var eager = Map.of("log.retention.check.interval.ms", "20", "log.initial.task.delay.ms", "0");
        var mirrored = new OperatedSite(at.universe, "mirrored", 1, eager);
        var restored = new OperatedSite(at.universe, "restored", 1, eager);
        assertEquals(Errors.NONE, queue.add(source, true));
        set(source, AdminConfigs.TOPIC, QueueLoad.TOPIC, "retention.ms", "10");

        mirrorTo(mirrored);
        at.must(source, "backup", LOCATION);
        at.must(restored, "restore", LOCATION);
        pass(70_000);

        var jobs = new TopicPartition(QueueLoad.TOPIC, 0);
        for (OperatedSite each : List.of(source, mirrored, restored)) {
            assertEquals(Map.of(jobs, 0L), each.admin.offsets().at(List.of(jobs), AdminOffsets.EARLIEST),
                    each::toString);
            assertEquals(Map.of(jobs, 1L), each.admin.offsets().at(List.of(jobs), AdminOffsets.LATEST), each::toString);
        }
    }

    @Test
    void aFencedTopicIsListedBeforeASwitchToApacheKafka() {
        mirrorTo(small);
        at.must(small, "mirror", "promote", "m", "--fence-source");

        Said said = at.run(source, List.of("cluster", "extensions"));

        assertSays(said, "Topics that have moved to another cluster");
        assertSays(said, "topic " + QueueLoad.TOPIC + ": moldau.mirror.moved.to=");
    }

    @Test
    void aFailbackLiftsTheFence() {
        mirrorTo(small);
        at.must(small, "mirror", "promote", "m", "--fence-source");
        assertEquals(Errors.POLICY_VIOLATION, queue.add(source, false));

        at.must(source, "mirror", "create", "back", "--from", small.at(OperatedSite.OPEN_PORT), "--failback");
        at.must(source, "mirror", "promote", "back", "--fence-source");

        assertEquals(Errors.NONE, queue.add(source, false));
        assertEquals(Errors.POLICY_VIOLATION, queue.add(small, false));
    }
}
