package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.LongAdder;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.KafkaStreams;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.TaskId;
import moldau.wire.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The brokers' ACLs decide who gets the snapshot of a store.
@Tag("long")
@Tag("libraries")
class SnapshotRightsTest {
    private static final TaskId TASK = new TaskId(0, 0);
    private static final TopicPartition CHANGELOG = new TopicPartition("app-rows-changelog", 0);
    private static final int ROWS = 500;

    @TempDir
    Path home;
    private Lab lab;
    private KafkaStreams first;

    @BeforeEach
    void start() throws Exception {
        lab = Lab.ours(home, Map.of("allow.everyone.if.no.acl.found", "true",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
        lab.create("in", 1);
        Tables.fill(lab, "in", 0, ROWS);
        Files.createDirectory(home.resolve("shared"));
        first = instance("first", "moldau.snapshot.dir", home.resolve("shared").toString());
        first.start();
        Lab.until("committed", () -> Tables.committed(lab, "app") == ROWS);
    }

    @AfterEach
    void stop() throws Exception {
        first.close();
        lab.close();
    }

    private KafkaStreams instance(String name, String key, String value) {
        Properties settings = lab.settings("app", name);
        settings.putAll(Map.of("acceptable.recovery.lag", "10", "num.standby.replicas", "1",
                "moldau.snapshot.port", "0", "moldau.snapshot.host", "127.0.0.1", "moldau.snapshot.interval.ms", "100",
                key, value));
        return new KafkaStreams(Tables.of("in", settings), settings);
    }

    private void denyRead(String resource) {
        StreamsProtocolTest.say(lab, "kafka-acls @ --add --allow-principal User:ANONYMOUS --operation All " + resource);
        StreamsProtocolTest.say(lab, "kafka-acls @ --add --deny-principal User:ANONYMOUS --operation Read " + resource);
    }

    @Test
    void anInstanceThatMayNotReadTheChangelogTakesNoSnapshotFromAnywhere() throws Exception {
        Lab.until("archived", () -> Tables.archivedOffset(home.resolve("shared/app")) == ROWS - 1);
        denyRead("--topic " + CHANGELOG.topic());
        try (KafkaStreams second = instance("second", "moldau.snapshot.dir", home.resolve("shared").toString())) {
            second.start();
            Lab.until("refused", () -> second.state() == KafkaStreams.State.ERROR);
        }
        assertEquals(Map.of(), DiskOffsets.of(home.resolve("state-second/app").resolve(TASK.toString()).toFile()));
        // What the first instance relies on, if the second one does not check its own permissions.
        assertEquals(Map.of(CHANGELOG, Errors.TOPIC_AUTHORIZATION_FAILED), lab.admin().groupOffsets()
                .commitEach("app-moldau-snapshot-0_0", Map.of(CHANGELOG, new OffsetAndMetadata(0, "token"))));
    }

    @Test
    void anInstanceThatCannotProveItsPermissionReadsTheChangelog() throws Exception {
        denyRead("--group app-moldau-snapshot-0_0");
        LongAdder loaded = new LongAdder();
        try (KafkaStreams second = instance("second", "client.id", "second")) {
            second.setStandbyUpdateListener(new StandbyUpdateListener() {
                @Override
                public void onUpdateStart(TopicPartition changelog, String store, long first) {}

                @Override
                public void onBatchLoaded(TopicPartition changelog, String store, TaskId task, long last, long count,
                        long end) {
                    loaded.add(count);
                }

                @Override
                public void onUpdateSuspended(TopicPartition changelog, String store, long at, long end,
                        SuspendReason why) {}
            });
            second.start();
            Lab.until("restored", () -> loaded.sum() == ROWS);
        }
    }
}
