package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With the settings of docs/reference/erasure.md, and no further record, a deleted value leaves every file.
@Tag("long")
@Tag("services")
class ErasureTest {
    private static final String VALUE = "born 1971-03-09";
    private static final Map<String, String> QUICK = Map.of("log.segment.delete.delay.ms", "0");

    @TempDir
    Path home;

    private static void send(Site site, String topic, String key, String value) {
        try (Producer producer = Producer.open(site.client(Map.of("compression.type", "none")))) {
            producer.send(Site.event(topic, 0, Event.NOW, key, value)).join();
        }
    }

    private void awaitValueIn(Path directory) {
        Site.await("the value in " + directory, () -> !Site.search(directory, VALUE).isEmpty());
    }

    @Test
    void aTombstoneErasesAValueFromLogsTierMirrorAndBackups() throws IOException {
        Path backups = home.resolve("backups");
        var scheduled = new HashMap<>(QUICK);
        scheduled.putAll(Map.of("moldau.backup.to", backups.toString(), "moldau.backup.interval.ms", "1000",
                "moldau.backup.keep", "2"));
        try (var site = new Site(home.resolve("main"), scheduled);
                var standby = new Site(home.resolve("standby"), QUICK)) {
            // The backups come often enough to build on each other, so only the deadline makes them start afresh.
            site.run("topic", "create", "people", "--compact", "-c", "max.compaction.lag.ms=500",
                    "-c", "delete.retention.ms=6000");
            site.run("topic", "create", "archive", "--compact", "-c", "max.compaction.lag.ms=500",
                    "-c", "delete.retention.ms=6000", "-c", "remote.storage.enable=true",
                    "-c", "moldau.remote.compact=true", "-c", "local.retention.ms=500");
            standby.run("mirror", "create", "main", "--from", site.server.bootstrapServers(), "--topics", "people",
                    "--copy", "none");
            for (String topic : List.of("people", "archive")) {
                send(site, topic, "ann", VALUE);
                send(site, topic, "bob", "stays");
            }
            for (Path each : List.of(site.data, site.remote, standby.data, backups)) awaitValueIn(each);

            for (String topic : List.of("people", "archive")) send(site, topic, "ann", null);

            for (Path each : List.of(site.data, site.remote, standby.data, backups)) {
                Site.await("the erasure from " + each, () -> Site.search(each, VALUE).isEmpty());
            }
            Site.await("the erasure from all files", () -> Site.search(home, VALUE).isEmpty());
            for (String topic : List.of("people", "archive")) assertTrue(site.values(topic).contains("1 stays"));
            assertTrue(standby.values("people").contains("1 stays"));
        }
    }

    @Test
    void retentionAndPurgingEraseTheOtherCopies() throws IOException {
        Path backups = home.resolve("backups");
        try (var site = new Site(home.resolve("main"), QUICK)) {
            site.run("topic", "create", "dead-letters", "dropped", "slow");
            for (String topic : List.of("dead-letters", "dropped", "slow")) send(site, topic, "ann", VALUE);
            send(site, "slow", "bob", "stays");
            site.backUp(backups);
            awaitValueIn(backups);

            site.run("topic", "alter", "dead-letters", "-c", "retention.ms=1");
            site.run("topic", "delete", "dropped", "--purge", "--yes");
            site.admin.offsets().deleteRecords(Map.of(new TopicPartition("slow", 0), 1L)).await().all();
            Site.await("retention", () -> site.values("dead-letters").isEmpty());
            site.backUp(backups, "--keep", 1);

            assertEquals(List.of(), Site.search(backups, VALUE));
            assertFalse(Site.search(backups, "stays").isEmpty());
            // A segment stays whole until its last record goes.
            site.run("topic", "alter", "slow", "-c", "retention.ms=1");
            Site.await("the erasure from all files", () -> Site.search(home, VALUE).isEmpty());
        }
    }
}
