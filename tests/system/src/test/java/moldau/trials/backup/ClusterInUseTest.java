package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.settings.Secret;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ConfigOp;
import moldau.trials.backup.Site.Said;
import moldau.wire.ScramMechanism;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backups and restores beside other jobs and live topics touch only what they were asked to, and say what they lack.
@Tag("long")
@Tag("services")
class ClusterInUseTest {
    @TempDir
    static Path shared;
    private static Site site;

    @TempDir
    Path backups;

    @BeforeAll
    static void start() throws IOException {
        site = new Site(shared, Map.of());
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    @Test
    void settingsUsersAndAclsComeBackOnlyOnRequest() {
        site.run("topic", "create", "lost", "ledger");
        site.write("lost", "one");
        site.write("ledger", "one");
        setDefaultRetention("86400000");
        site.admin.users().set("leaver", ScramMechanism.SHA_512, 4096, new Secret("secret"));
        site.run("acl", "grant", "leaver", "describe", "topic", "ledger");
        Site.await("the ACL", () -> site.run("acl", "ls").contains("leaver"));
        site.backUp(backups, "--topics", "lost|ledger");
        site.run("acl", "revoke", "leaver", "describe", "topic", "ledger");
        site.admin.topics().delete("lost");
        setDefaultRetention("2592000000");

        assertFalse(site.run("restore", backups, "--skip-existing", "--dry-run").contains("for all brokers"));
        Said said = site.say("restore", backups, "--skip-existing");

        assertTrue(said.exit() == 0 && said.err().contains("in 2 places, and are left alone"), said::toString);
        assertEquals(List.of("0 one"), site.values("lost"));
        assertEquals("2592000000", retention());
        assertFalse(site.run("acl", "ls").contains("leaver"));

        assertEquals(List.of("  set log.retention.ms=86400000 for all brokers",
                "  create the ACL: allow User:leaver from host * Describe on topic ledger"),
                site.run("restore", backups, "--skip-existing", "--cluster-state", "--dry-run").lines().skip(1)
                        .toList());
        site.run("restore", backups, "--skip-existing", "--cluster-state");
        Site.await("the old state", () -> retention().equals("86400000") && site.run("acl", "ls").contains("leaver"));
    }

    private static void setDefaultRetention(String ms) {
        site.admin.configs().alter(AdminConfigs.BROKER, "",
                List.of(new ConfigOp("log.retention.ms", ConfigOp.SET, ms)));
        Site.await("the new default", () -> retention().equals(ms));
    }

    private static String retention() {
        return site.admin.configs().of(AdminConfigs.TOPIC, "ledger", List.of("retention.ms")).getFirst().value();
    }

    @Test
    void backupsOfOneTopicNeitherPushOutNorHideThoseOfTheCluster() {
        site.run("topic", "create", "busy", "customers");
        site.write("customers", "one");
        site.backUp(backups, "--keep", 2);
        Path whole = Site.files(backups, ".jsonl").getFirst();
        for (int i = 0; i < 3; i++) site.backUp(backups, "--topics", "busy", "--keep", 2);

        assertEquals(3, Site.files(backups, ".jsonl").size());
        site.admin.topics().delete("customers");
        Site.await("the deletion", () -> site.admin.topics().find("customers") == null);
        assertTrue(site.say("restore", backups, "--skip-existing").err().contains("only the topics that match busy"));
        assertEquals(List.of("0 one"), site.values("customers"));

        site.backUp(backups, "--keep", 2);
        assertTrue(Files.exists(whole));
        site.backUp(backups, "--keep", 1);
        assertEquals(1, Site.files(backups, ".jsonl").size());
    }

    @Test
    void aFastClockCutsNothingThatAnEarlierBackupHasAndLaterLossesAreNamed() {
        site.run("topic", "create", "clocks");
        writeAroundAFastClock();
        site.backUp(backups, "--topics", "clocks");
        writeAroundAFastClock();
        long untilMs = System.currentTimeMillis();
        site.backUp(backups, "--topics", "clocks");

        Said said = site.say("restore", backups, "--topics", "clocks", "--as", "clocks-back", "--until", untilMs);

        assertEquals(List.of("0 before", "1 fast", "2 after", "3 before"), site.values("clocks-back"));
        assertTrue(said.err().contains("at least 1 records with earlier timestamps"), said::toString);
    }

    private static void writeAroundAFastClock() {
        site.write("clocks", "before");
        try (Producer producer = Producer.open(site.client(Map.of()))) {
            producer.send(Site.event("clocks", 0, System.currentTimeMillis() + 1_800_000, "key", "fast")).join();
        }
        site.write("clocks", "after");
    }

    @Test
    void aBackupDoesNotBuildOnAFileThatWasCut() throws IOException {
        site.run("topic", "create", "cut-small", "cut-large");
        site.write("cut-small", "one");
        site.write("cut-large", "a".repeat(400_000));
        site.backUp(backups, "--topics", "cut-.*");
        for (Path each : Site.files(backups, ".batches")) {
            Files.write(each, Arrays.copyOf(Files.readAllBytes(each), (int) Files.size(each) - 1));
        }

        site.backUp(backups, "--topics", "cut-.*", "--keep", 1);

        assertEquals(0, Site.offline("backup", "verify", backups).exit());
    }

    @Test
    void aGroupThatReadsKeepsItsOffsetsAndDoesNotStopARestoreBesideItsTopic() {
        var partition = new TopicPartition("read", 0);
        site.run("topic", "create", "read");
        site.write("read", "one", "two");
        site.admin.groupOffsets().commit("reader", Map.of(partition, 1L));
        site.backUp(backups, "--topics", "read");
        site.admin.groupOffsets().commit("reader", Map.of(partition, 2L));
        try (Consumer consumer = Consumer.open(site.client(Map.of("group.id", "reader")))) {
            consumer.subscribe(List.of("read"));
            Site.await("the assignment", () -> consumer.poll(Duration.ofMillis(10)).isEmpty()
                    && !consumer.assignment().isEmpty());

            Said beside = site.say("restore", backups, "--topics", "read", "--as", "read-old");
            Said offsets = site.say("restore", backups, "--only", "offsets");

            assertTrue(beside.exit() == 0 && beside.err().contains("reader has active members"), beside::toString);
            assertEquals(List.of("0 one", "1 two"), site.values("read-old"));
            assertTrue(offsets.exit() == 1 && offsets.err().contains("reader has active members"), offsets::toString);
            assertEquals(2, site.admin.groupOffsets().committed("reader").get(partition).offset());
        }
        Site.await("the empty group", () -> site.say("restore", backups, "--only", "offsets").exit() == 0);
        assertEquals(1, site.admin.groupOffsets().committed("reader").get(partition).offset());
    }

    @Test
    void aTransactionWhoseAbortIsInADamagedFileStaysAborted() throws IOException {
        site.run("topic", "create", "holed");
        String large = "a".repeat(300_000);
        try (Producer producer = Producer.open(site.client(Map.of("transactional.id", "holed")))) {
            producer.initTransactions();
            // A later backup does not write a file of this size again.
            site.write("holed", large, large);
            producer.send(Site.event("holed", 0, Event.NOW, "key", "aborted")).join();
            site.backUp(backups, "--topics", "holed");
            producer.abortTransaction();
            Site.await("the marker", () -> end("holed") == 4);
            site.write("holed", large, large);
            site.backUp(backups, "--topics", "holed");
            producer.send(Site.event("holed", 0, Event.NOW, "key", "committed")).join();
            producer.commitTransaction();
        }
        site.backUp(backups, "--topics", "holed");
        Files.delete(Site.files(backups, ".batches").get(1));

        Said said = site.say("restore", backups, "--topics", "holed", "--as", "holed-back", "--skip-damaged");

        assertTrue(said.exit() == 0 && said.err().contains("Offsets 3 to 5 of holed-back-0 are left"), said::toString);
        assertEquals(List.of("0 large", "1 large", "6 committed"),
                site.values("holed-back").stream().map(each -> each.replace(large, "large")).toList());
    }

    private static long end(String topic) {
        return site.admin.offsets().at(site.admin.topics().partitions(topic), AdminOffsets.LATEST)
                .get(new TopicPartition(topic, 0));
    }

    @Test
    void aBackupOfAnEarlierReleaseIsRestoredWhole(@TempDir Path home) throws IOException, InterruptedException {
        String archive = "../compatibility/releases/0.4.0/node.tar.gz";
        assertEquals(0, new ProcessBuilder("tar", "-xzf", archive, "-C", backups.toString(), "./backup").start()
                .waitFor());
        try (var fresh = new Site(home, Map.of())) {
            fresh.run("restore", backups.resolve("backup"));

            assertEquals(numbers(1500), values(fresh, "orders"));
            assertEquals(numbers(500), values(fresh, "copied"));
            assertEquals(Stream.concat(numbers(500).stream(), Stream.of("after")).toList(), values(fresh, "promoted"));
            assertEquals(120,
                    fresh.admin.groupOffsets().committed("clerk").get(new TopicPartition("promoted", 0)).offset());
        }
    }

    private static List<String> numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(Integer::toString).sorted().toList();
    }

    private static List<String> values(Site in, String topic) {
        return in.values(topic).stream().map(it -> it.substring(it.indexOf(' ') + 1)).sorted().toList();
    }
}
