package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.backup.Backup;
import moldau.backup.BackupFailure;
import moldau.backup.BackupStore;
import moldau.backup.Manifest;
import moldau.backup.Restore;
import moldau.backup.RestorePlan;
import moldau.base.objectstore.ObjectStore;
import moldau.base.os.OsWorld;
import moldau.base.settings.Secret;
import moldau.base.settings.Settings;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.tier.TierStores;
import moldau.cli.local.SettingsFile;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.server.backup.BackupLocation;
import moldau.trials.backup.Site.Said;
import moldau.trials.tier.S3Server;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What backups do with damage, time, open transactions and each other. Each test has its own topic and location.
@Tag("long")
@Tag("services")
class BackupTest {
    @TempDir
    static Path shared;
    private static Site site;

    @TempDir
    Path backups;

    @BeforeAll
    static void start() throws IOException {
        site = new Site(shared, Map.of("moldau.backup.to", shared.resolve("scheduled").toString(),
                "moldau.backup.topics", "scheduled", "moldau.backup.interval.ms", "1000", "moldau.backup.keep", "2",
                "moldau.backup.allow.unencrypted", "true"));
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private void backUp(String topic, Object... options) {
        site.backUp(Stream.concat(Stream.of(backups, "--topics", topic), Stream.of(options)).toArray());
    }

    private Said restore(String topic, Object... options) {
        return site.say(Stream.concat(
                Stream.of("restore", backups, "--topics", topic, "--as", topic + "-back"), Stream.of(options))
                .toArray());
    }

    @Test
    void aDamagedOrCutFileIsNamedBeforeAnythingChanges() throws IOException {
        site.run("topic", "create", "fragile");
        site.write("fragile", "one", "two");
        backUp("fragile");
        for (String kind : List.of(".batches", ".jsonl")) {
            Path file = Site.files(backups, kind).getFirst();
            byte[] good = Files.readAllBytes(file);
            byte[] flipped = good.clone();
            flipped[good.length / 2] ^= 1;
            for (byte[] bad : List.of(flipped, Arrays.copyOf(good, good.length - 1), Arrays.copyOf(good, 20),
                    new byte[0],
                    Arrays.copyOf(good, good.length + 1))) {
                Files.write(file, bad);
                assertRefusedFor(file);
            }
            Files.write(file, good);
        }
        Path records = Site.files(backups, ".batches").getFirst();
        Files.delete(records);
        assertRefusedFor(records);

        backUp("fragile");
        assertEquals(0, restore("fragile").exit());
        assertEquals(List.of("0 one", "1 two"), site.values("fragile-back"));
    }

    private void assertRefusedFor(Path file) {
        for (Said said : List.of(restore("fragile"), Site.offline("backup", "verify", backups))) {
            assertTrue(said.exit() == 1 && said.err().contains("M-2150") && said.err().contains(file.toString()),
                    said::toString);
        }
        assertNull(site.admin.topics().find("fragile-back"));
    }

    @Test
    void aNewerFormatIsRefused() throws IOException {
        backUp("none");
        Path manifest = Site.files(backups, ".jsonl").getFirst();
        Files.writeString(manifest, Files.readString(manifest).replace("\"version\":1", "\"version\":3"));

        assertTrue(Site.offline("backup", "verify", backups).err().contains("has format version 3"));
    }

    @Test
    void laterBackupsShareFilesUntilRetentionAndPruningDropThem() {
        site.run("topic", "create", "large");
        String[] megabytes = Stream.of("a", "b", "c", "d", "e", "f", "g").map(it -> it.repeat(400_000))
                .toArray(String[]::new);
        site.write("large", megabytes);
        backUp("large");
        Path first = Site.files(backups, ".batches").getFirst();
        site.write("large", "small");
        backUp("large", "--keep", 1);

        assertTrue(Files.exists(first));
        assertTrue(Site.offline("backup", "ls", backups, "-o", "json").out().matches(".*\"newBytes\":\\d\\d}\n"));
        assertEquals(0, restore("large").exit());
        assertEquals(site.records("large", "read_committed"), site.records("large-back", "read_committed"));

        site.admin.offsets().deleteRecords(Map.of(new TopicPartition("large", 0), 7L)).await().all();
        site.write("large", "smaller");
        backUp("large", "--keep", 1);
        assertEquals(1, Site.files(backups, ".batches").size());
        assertFalse(Files.exists(first));
    }

    @Test
    void aPointInTimeCutsABatchAndKeepsWhatWasDeletedLater() {
        var partition = new TopicPartition("timed", 0);
        site.run("topic", "create", "timed");
        site.write("timed", "old");
        site.admin.groupOffsets().commit("clock", Map.of(partition, 1L));
        backUp("timed");
        long untilMs = System.currentTimeMillis();
        try (Producer producer = Producer.open(site.client(Map.of("linger.ms", "10000")))) {
            for (int i = -1; i <= 1; i++) producer.send(Site.event("timed", 0, untilMs + i, "key", "at " + i));
        }
        site.admin.groupOffsets().commit("clock", Map.of(partition, 4L));
        site.admin.offsets().deleteRecords(Map.of(partition, 1L)).await().all();
        backUp("timed");

        assertEquals(0, restore("timed", "--until", untilMs).exit());

        assertEquals(List.of("0 old", "1 at -1", "2 at 0"), site.values("timed-back"));
        assertEquals(1, site.admin.groupOffsets().committed("clock").get(new TopicPartition("timed-back", 0)).offset());
    }

    @Test
    void aTransactionThatIsOpenAtTheEndIsAborted() {
        site.run("topic", "create", "open");
        long nowMs = System.currentTimeMillis();
        try (Producer producer = Producer.open(site.client(Map.of("transactional.id", "open")))) {
            producer.initTransactions();
            producer.send(Site.event("open", 0, nowMs - 1000, "key", "undecided")).join();
            producer.commitTransaction();
        }
        backUp("open");

        assertTrue(restore("open", "--until", nowMs - 1).err().contains("aborted at the end of open-back-0: 1"));

        site.write("open-back", "new");
        assertEquals(List.of("2 new"), site.values("open-back"));
    }

    @Test
    void aRestoreNeverOverwritesAndGoesOnAfterAnInterruption() {
        site.run("topic", "create", "twice");
        site.write("twice", "one", "two");
        backUp("twice");
        assertTrue(site.say("restore", backups).err().contains("topic twice exists"));
        String source = restore("twice").out().split("[ :]")[1];
        String mark = site.admin.topics().find("twice").topicId() + " of " + source;
        site.run("topic", "alter", "twice-back", "-c", "moldau.restore.from=" + mark);
        try (Producer producer = Producer.open(site.client(Map.of("retries", "0", "enable.idempotence", "false")))) {
            assertThrows(CompletionException.class,
                    () -> producer.send(Site.event("twice-back", 0, Event.NOW, "key", "too early")).join());
        }

        assertEquals(0, restore("twice").exit());

        site.write("twice-back", "three");
        assertEquals(List.of("0 one", "1 two", "2 three"), site.values("twice-back"));
    }

    @Test
    void aPartlyRestoredTopicIsNeverSkipped() {
        site.run("topic", "create", "partly");
        backUp("partly");
        site.run("topic", "create", "partly-back", "-c", "moldau.restore.from=id of an earlier backup");

        Said said = restore("partly", "--skip-existing");

        assertTrue(said.exit() == 1 && said.err().contains("partly restored from an earlier backup"), said::toString);
    }

    @Test
    void nobodyIsAdvisedToSkipATopicThatLacksRecordsOfTheBackup() {
        site.run("topic", "create", "short");
        site.write("short", "one");
        backUp("short");
        assertEquals(0, restore("short").exit());
        assertTrue(restore("short").err().contains("--skip-existing"));
        site.write("short", "two", "three");
        backUp("short");

        Said said = restore("short");

        assertTrue(said.exit() == 1 && said.err().contains("lacks 2 of the backup's offsets"), said::toString);
        assertFalse(said.err().contains("--skip-existing"), said::toString);
        assertTrue(restore("short", "--skip-existing").err().contains("lacks 2 of the backup's offsets"));
    }

    @Test
    void theMarkerOfARefusedProducerTakesNoOffsetOfTheBackup() {
        site.run("topic", "create", "marked");
        site.write("marked", "one", "two");
        backUp("marked");
        String source = Site.offline("backup", "ls", backups).out().lines().toList().getLast().split(" ")[0];
        site.run("topic", "create", "marked-back",
                "-c", "moldau.restore.from=" + site.admin.topics().find("marked").topicId() + " of " + source);
        // This is what a coordinator sends when a transaction times out that has added the partition.
        site.admin.transactions().abort(new TopicPartition("marked-back", 0), 7, (short) 1, 0);

        assertEquals(0, restore("marked").exit());

        assertEquals(List.of("0 one", "1 two"), site.values("marked-back"));
    }

    @Test
    void aTopicThatAProducerReachedFirstIsNotResumed() {
        site.run("topic", "create", "raced", "raced-back");
        site.write("raced", "one", "two");
        backUp("raced");
        withStore(store -> {
            var restore = new Restore(site.admin, store, RestorePlan.of(store, null).only(Pattern.compile("raced")),
                    new Restore.Options("raced-back", -1, Map.of(), false, false, false), _ -> {});
            site.write("raced-back", "of a producer");
            assertThrows(BackupFailure.class, () -> restore.run(_ -> {}));
        });

        assertTrue(restore("raced").err().contains("topic raced-back exists"));
        assertEquals(List.of("0 of a producer"), site.values("raced-back"));
    }

    @Test
    void aRestoreThatFailedBeforeItsCheckChecksAgain() {
        site.run("topic", "create", "late", "late-back", "calm", "calm-back");
        for (String each : List.of("late", "calm")) site.write(each, "one", "two");
        backUp("late|calm");
        // This user may mark a topic, but may not ask its leader whether it is empty.
        site.admin.users().set("marker", ScramMechanism.SHA_512, 4096, new Secret("secret"));
        site.run("acl", "grant", "marker", "describe-configs", "cluster");
        failAfterTheMark("late", () -> site.write("late-back", "of a producer"));
        failAfterTheMark("calm", () -> {});

        Said said = restore("late");

        assertEquals(List.of("0 of a producer"), site.values("late-back"));
        assertTrue(said.exit() == 1 && said.err().contains("a producer wrote to topic late-back"), said::toString);
        assertEquals(0, restore("calm").exit());
        assertEquals(List.of("0 one", "1 two"), site.values("calm-back"));
    }

    private void failAfterTheMark(String topic, Runnable beforeTheMark) {
        String target = topic + "-back";
        site.run("acl", "grant", "marker", "all", "topic", target);
        try (ClusterAdmin marker = ClusterAdmin.open(site.as("marker", "secret"))) {
            withStore(store -> {
                var restore = new Restore(marker, store, RestorePlan.of(store, null).only(Pattern.compile(topic)),
                        new Restore.Options(target, -1, Map.of(), false, false, false), _ -> {});
                beforeTheMark.run();
                assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED,
                        assertThrows(Refused.class, () -> restore.run(_ -> {})).code());
            });
        }
        Site.await("the mark", () -> site.run("topic", "describe", target).contains("moldau.restore.from"));
    }

    @Test
    void aTopicKeepsTheRetentionThatItHadFromItsBrokers() {
        site.run("topic", "create", "lasting");
        setDefaultRetention(ConfigOp.SET, "-1");
        try {
            backUp("lasting");
        } finally {
            setDefaultRetention(ConfigOp.DELETE, null);
        }

        assertEquals(0, restore("lasting").exit());

        assertEquals("-1", retention("lasting-back"));
    }

    @Test
    void oldRecordsOutliveTheirRestore() {
        site.run("topic", "create", "aged", "--retention", "forever");
        try (Producer producer = Producer.open(site.client(Map.of()))) {
            producer.send(Site.event("aged", 0, 1_000, "old", "old")).join();
        }
        backUp("aged");

        assertEquals(0, restore("aged", "-c", "retention.ms=86400000").exit());

        awaitCheckOfRetention("aged-witness");
        assertEquals(List.of("0 old"), site.values("aged-back"));
        assertTrue(site.admin.configs().of(AdminConfigs.TOPIC, "aged-back", null).stream()
                .anyMatch(each -> each.name().equals(TopicState.RETENTION_FROM) && TopicState.isApart(each)));
        site.run("topic", "alter", "aged-back", "--unset", TopicState.RETENTION_FROM);
        Site.await("retention", () -> site.values("aged-back").isEmpty());
    }

    @Test
    void anImportOfOldRecordsStaysUnlessARetentionIsSet() throws IOException {
        site.run("topic", "create", "history");
        Path file = Files.writeString(backups.resolve("old.jsonl"), "{\"value\":1,\"timestamp\":1000}\n");

        site.run("produce", "history", "--json", file);

        awaitCheckOfRetention("history-witness");
        assertEquals(1, site.values("history").size());
    }

    /// The partitions of the new topic lie on all event loops, and lose their old records at the next check.
    private static void awaitCheckOfRetention(String topic) {
        site.run("topic", "create", topic, "-p", "4", "--retention", "1d");
        try (Producer producer = Producer.open(site.client(Map.of()))) {
            for (int i = 0; i < 4; i++) producer.send(Site.event(topic, i, 1_000, "old", "old")).join();
        }
        Site.await("a check of retention", () -> site.admin.offsets()
                .at(site.admin.topics().partitions(topic), AdminOffsets.EARLIEST).values().stream()
                .allMatch(start -> start == 1));
    }

    private static void setDefaultRetention(byte operation, String value) {
        site.admin.configs().alter(AdminConfigs.BROKER, "",
                List.of(new ConfigOp("log.retention.ms", operation, value)));
        Site.await("the new default", () -> retention("lasting").equals("-1") == (value != null));
    }

    private static String retention(String topic) {
        return site.admin.configs().of(AdminConfigs.TOPIC, topic, List.of("retention.ms")).getFirst().value();
    }

    @Test
    void aKeyThatIsCompactedDuringTheBackupIsKept() throws IOException {
        site.run("topic", "create", "table", "--compact", "-c", "internal.segment.bytes=1024",
                "-c", "min.cleanable.dirty.ratio=0.01");
        site.write("table", "key");
        backUp("table");
        // The note about the missing file comes after the backup has read the end offsets.
        Files.delete(Site.files(backups, ".batches").getFirst());

        backUpWith("table", _ -> {
            site.write("table", "key");
            site.write("table", "a".repeat(400), "b".repeat(400), "c".repeat(400));
            Site.await("the compaction", () -> !site.values("table").contains("0 key"));
        });

        assertEquals(0, restore("table").exit());
        assertTrue(site.values("table-back").contains("1 key"));
    }

    @Test
    void aTopicThatIsDeletedDuringTheBackupIsLeftOut() {
        site.run("topic", "create", "brief-gone", "brief-stays");
        // The note about this topic comes before the backup reads the end offsets.
        site.run("topic", "create", "brief-restoring", "-c", "moldau.restore.from=elsewhere");

        backUpWith("brief-.*", note -> {
            if (note.contains("brief-restoring")) site.admin.topics().delete("brief-gone");
        });

        withStore(store -> assertEquals(List.of("brief-stays"),
                store.manifest(null).topics().stream().map(Manifest.Topic::name).toList()));
    }

    @Test
    void aGroupWhoseRecordsAreDeletedDuringTheBackupSkipsNoOthers() {
        var partition = new TopicPartition("trimmed", 0);
        site.run("topic", "create", "trimmed");
        site.write("trimmed", "read", "read meanwhile", "unread");
        site.admin.groupOffsets().commit("trimmer", Map.of(partition, 1L));
        // The note about this topic comes after the backup has read the groups, and before it reads the start offsets.
        site.run("topic", "create", "trimmed-restoring", "-c", "moldau.restore.from=elsewhere");
        backUpWith("trimmed.*", note -> {
            if (!note.contains("trimmed-restoring")) return;
            site.admin.groupOffsets().commit("trimmer", Map.of(partition, 2L));
            site.admin.offsets().deleteRecords(Map.of(partition, 2L)).await().all();
        });

        assertEquals(0, restore("trimmed").exit());

        // A consumer resets an offset below the start, by default to the end.
        assertEquals(List.of("2 unread"), site.values("trimmed-back"));
        assertEquals(2,
                site.admin.groupOffsets().committed("trimmer").get(new TopicPartition("trimmed-back", 0)).offset());
    }

    @Test
    void whatStreamsPurgesDuringTheBackupIsKeptInItsResults() throws IOException {
        String purged = "app-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic";
        List<String> results = List.of("app-A-changelog", "app-A-repartition");
        site.run("topic", "create", purged, results.getFirst(), results.getLast());
        site.write(purged, "waiting");
        backUp(purged);
        // The note about the missing file comes after the backup has read the end offsets.
        Files.delete(Site.files(backups, ".batches").getFirst());
        results.forEach(each -> site.write(each, "earlier"));
        var isProcessed = new AtomicBoolean();

        backUpWith("app-.*", note -> {
            if (!note.contains("is copied again") || isProcessed.getAndSet(true)) return;
            results.forEach(each -> site.write(each, "result"));
            site.admin.offsets().deleteRecords(Map.of(new TopicPartition(purged, 0), 1L)).await().all();
        });

        for (String each : results) {
            assertEquals(0, restore(each).exit());
            assertEquals(List.of("0 earlier", "1 result"), site.values(each + "-back"));
        }
        assertEquals(results.size(), Site.files(backups, ".batches").size());
    }

    @Test
    void aQueueSkipsNoPartitionThatWasAddedWhileItsWorkersWereStopped() {
        site.run("topic", "create", "jobs");
        site.write("jobs", "done");
        assertEquals(Map.of(),
                site.admin.shareOffsets().alter("stopped", Map.of(new TopicPartition("jobs", 0), 1L)));
        backUp("jobs");
        site.admin.topics().createPartitions("jobs", 2, null);
        Site.await("the partition", () -> site.admin.topics().partitions("jobs").size() == 2);
        long untilMs = System.currentTimeMillis();
        Site.await("a later time", () -> System.currentTimeMillis() > untilMs);
        backUp("jobs");

        site.run("restore", backups, "--topics", "jobs", "--as", "jobs-newest");
        site.run("restore", backups, "--topics", "jobs", "--as", "jobs-until", "--until", untilMs);

        // Without a start offset, the group may begin at the end.
        var starts = new ArrayList<String>();
        site.admin.shareOffsets().starts("stopped").forEach((each, at) -> starts.add(each + "@" + at.offset()));
        assertEquals(List.of("jobs-0@1", "jobs-newest-0@1", "jobs-newest-1@0", "jobs-until-0@1", "jobs-until-1@0"),
                starts);
    }

    private void backUpWith(String topics, Consumer<String> notes) {
        var options = new Backup.Options(Pattern.compile(topics), false, 0, 1, false, true);
        withStore(store -> new Backup(site.admin, store, options, notes).run());
    }

    private void withStore(Consumer<BackupStore> work) {
        try (var world = new OsWorld(OsWorld.Options.standard().withLoops(1));
                BackupStore store = BackupLocation.open(world, backups.toString(), Map.of(), Map.of(), false)) {
            work.accept(store);
        }
    }

    @Test
    void aRunningBackupKeepsOthersOutAndAKilledOneIsCleanedUp() throws IOException {
        String other = "20200101T000000.000Z";
        Path marker = Files.createDirectories(backups.resolve("running")).resolve(other);
        Files.writeString(Files.createDirectories(backups.resolve("records/" + other)).resolve("0-0-0.batches"),
                "half");
        Files.createDirectories(backups.resolve("backups"));
        for (String each : List.of("records/" + other + "/0-1-0.batches", "backups/" + other + ".jsonl",
                "running/" + other, "running/20200102T000000.000Z")) {
            Files.writeString(backups.resolve(each + ".part"), "half");
        }
        Files.writeString(marker, System.currentTimeMillis() + "\n");
        assertTrue(site.say("backup", backups).err().contains("backup " + other + " is writing"));

        Files.writeString(marker, "0\n");
        backUp("none");

        assertEquals(List.of(), Site.files(backups, ".batches"));
        assertEquals(List.of(), Site.files(backups, ".part"));
        assertFalse(Files.exists(marker) || Files.exists(backups.resolve("records/" + other)));
    }

    @Test
    void aBackupFromAClockThatRanAheadDoesNotPushTheNewOneOut() throws IOException {
        backUp("none");
        Path manifest = Site.files(backups, ".jsonl").getFirst();
        Files.move(manifest, manifest.resolveSibling("29990101T000000.000Z.jsonl"));

        backUp("none", "--full", "--keep", 1);

        assertEquals(2, Site.files(backups, ".jsonl").size());
    }

    @Test
    void anErasedClusterDoesNotReplaceTheBackups() {
        site.run("topic", "create", "erased");
        backUp("erased");
        site.run("topic", "delete", "erased", "--yes");
        Site.await("the deletion", () -> site.admin.topics().find("erased") == null);

        assertTrue(site.say("backup", backups, "--keep", 1, "--allow-unencrypted").err()
                .contains("none of its topics exists any more"));
    }

    @Test
    void keysAndRestoredBatchesNeedThePermissionToAlterTheCluster() {
        site.admin.users().set("viewer", ScramMechanism.SHA_512, 4096, new Secret("secret"));
        site.run("acl", "grant", "viewer", "describe", "cluster");
        var keys = DescribeUserScramCredentialsRequest.DEFAULT;
        var restore = WriteTxnMarkersRequest.DEFAULT.withRestores(List.of(WriteTxnMarkersRequest.Restore.DEFAULT));
        try (ClusterAdmin viewer = ClusterAdmin.open(site.as("viewer", "secret"))) {
            var plain = viewer.links().askAny(keys, DescribeUserScramCredentialsResponse.class);

            assertEquals(0, plain.results().getFirst().credentialInfos().getFirst().storedKey().length);
            assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, viewer.links()
                    .askAny(keys.withIncludeKeys(true), DescribeUserScramCredentialsResponse.class).errorCode());
            assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED,
                    viewer.links().askAny(restore, WriteTxnMarkersResponse.class).restored().getFirst().errorCode());
        }
    }

    @Test
    void aMirroredTopicBelongsNeitherToARestoreNorToItsOwner() {
        site.run("topic", "create", "copy");
        backUp("copy");
        // A paused mirror connects to nothing.
        site.admin.configs().alter(AdminConfigs.BROKER, "", List.of(
                new ConfigOp("moldau.mirror.m.source", ConfigOp.SET, site.server.bootstrapServers()),
                new ConfigOp("moldau.mirror.m.state", ConfigOp.SET, "1 paused")));
        site.run("topic", "create", "copy-back", "-c", "moldau.mirror=m", "-c", TopicMirror.PROMOTED_AT + "=1000:1");

        assertTrue(restore("copy").err().contains("topic copy-back is copied by mirror m"));
        assertFalse(site.run("topic", "describe", "copy-back").contains("moldau.restore.from"));

        site.admin.users().set("owner", ScramMechanism.SHA_512, 4096, new Secret("secret"));
        for (String each : List.of("copy-back", "copy-too")) site.run("acl", "grant", "owner", "all", "topic", each);
        try (ClusterAdmin owner = ClusterAdmin.open(site.as("owner", "secret"))) {
            owner.configs().alter(AdminConfigs.TOPIC, "copy-back",
                    List.of(new ConfigOp("retention.ms", ConfigOp.SET, "1000"),
                            new ConfigOp(TopicMirror.PROMOTED_AT, ConfigOp.SET, "1000:1")));
            var changes = new ArrayList<ConfigOp>();
            for (String key : TopicMirror.MANAGED) changes.add(new ConfigOp(key, ConfigOp.DELETE, null));
            for (String key : TopicMirror.LASTING) changes.add(new ConfigOp(key, ConfigOp.SET, "9999:9"));
            changes.add(new ConfigOp(TopicMirror.PROMOTED_AT, ConfigOp.DELETE, "1000:1"));
            for (ConfigOp each : changes) {
                var change = List.of(each);
                assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED,
                        assertThrows(Refused.class,
                        () -> owner.configs().alter(AdminConfigs.TOPIC, "copy-back", change)).code());
            }
            for (String key : List.of(TopicMirror.NAME, TopicMirror.SOURCE_ID)) {
                var mirrored = new TopicSpec("copy-too", 1, (short) 1, Map.of(key, "m"));
                assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED,
                        assertThrows(Refused.class, () -> owner.topics().create(mirrored, false)).code());
            }
        }
    }

    @Test
    void theNodeBacksUpOnItsSchedule() {
        Path scheduled = shared.resolve("scheduled");
        site.run("topic", "create", "scheduled");
        site.write("scheduled", "by itself");

        Site.await("a backup", () -> Site.offline("backup", "verify", scheduled).out().contains("in 1 file"));

        // This schedule prunes a backup after two seconds, which a restore on a busy machine may need to read it.
        Site.await("the restore", () -> site.say(
                "restore", scheduled, "--topics", "scheduled", "--as", "scheduled-back").exit() == 0);
        assertEquals(List.of("0 by itself"), site.values("scheduled-back"));
    }

    @Test
    void aBucketServesAsADirectoryDoes() throws Exception {
        site.run("topic", "create", "cloud");
        site.write("cloud", "one", "two");
        try (var s3 = new S3Server(backups.resolve("s3"))) {
            Path config = Files.write(backups.resolve("bucket.properties"), s3.settings().entrySet().stream()
                    .map(it -> it.getKey().replace("rsm.config.", "") + "=" + it.getValue())
                    .filter(line -> line.startsWith("storage.")).toList());
            site.admin.users().set("cloudy", ScramMechanism.SHA_512, 4096, new Secret("secret"));
            Said refused = site.say("backup", "s3://tier/prod", "--topics", "cloud", "--store-config", config);
            site.admin.users().remove("cloudy", ScramMechanism.SHA_512);
            assertEquals(1, refused.exit(), refused.err());
            assertTrue(refused.err().contains("the credentials of users in clear text"), refused.err());
            assertTrue(refused.err().contains("--allow-unencrypted"), refused.err());
            assertEquals(List.of(), Site.files(backups, ".jsonl"));

            site.backUp("s3://tier/prod", "--topics", "cloud", "--store-config", config);
            site.write("cloud", "three");
            site.backUp("s3://tier/prod/", "--topics", "cloud", "--store-config", config, "--keep", 1);
            site.run("restore", "s3://tier/prod", "--topics", "cloud", "--as", "cloud-back", "--store-config", config);
            try (var world = new OsWorld(OsWorld.Options.standard().withLoops(1));
                    ObjectStore bucket = TierStores.bucket(world, Settings.parse(
                            TierStoreSettings.STORE, SettingsFile.read(config.toString())).orThrow())) {
                assertEquals(List.of("prod/"), bucket.folders(""));
                assertTrue(bucket.folders("prod/").containsAll(List.of("prod/backups/", "prod/records/")));
            }
        }

        assertEquals(List.of("0 one", "1 two", "2 three"), site.values("cloud-back"));
        assertEquals(1, Site.files(backups, ".batches").size());
    }
}
