package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import moldau.backup.Backup;
import moldau.backup.BackupFailure;
import moldau.backup.BackupStore;
import moldau.backup.Manifest;
import moldau.base.objectstore.KeyRing;
import moldau.base.objectstore.StoreFault;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.server.backup.BackupLocation;
import moldau.trials.operator.Workplace.Said;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What backups, restores and mirrors do in situations that the random operator meets seldom or never.
@Tag("long")
@Tag("services")
class BadDayTest {
    private static final String LOCATION = "s3://backups/west";

    private Workplace at;
    private OperatedSite west;
    private BackupStore store;

    @BeforeEach
    void start(@TempDir Path files) {
        at = new Workplace(1, files, new TreeMap<>());
        west = at.sites.getFirst();
        store = new BackupStore(at.bucket, "west/", LOCATION, KeyRing.NONE);
        at.must(west, "topic", "create", "orders", "-p", "3");
        west.model.topics.put("orders", new TopicModel("orders", 3));
        write(west);
    }

    private void write(OperatedSite site) {
        at.universe.run(100 * Workplace.MILLI);
        for (TopicModel.Part each : site.model.topics.get("orders").partitions) {
            for (long end = each.end; each.end == end;) at.underLoad((it, _) -> it == site, 1, () -> null);
        }
    }

    @Test
    void aBackupThatVerifiesCountsOnlyWhenAllOfItCanBeReadBack() {
        var options = new Backup.Options(Pattern.compile(".*"), false, 1, 1, true, false);
        Runnable backUp = () -> new Backup(west.admin, store, options, _ -> {}).run();
        backUp.run();
        List<String> good = store.ids();
        write(west);

        for (String garbled : List.of("west/records/", "west/backups/")) {
            at.bucket.garble(key -> key.startsWith(garbled));
            assertEquals(BackupFailure.Kind.DAMAGED, assertThrows(BackupFailure.class, backUp::run).kind());
            assertEquals(good, store.ids());
        }

        at.bucket.garble(_ -> false);
        backUp.run();
        assertTrue(at.runOffline(List.of("backup", "verify", LOCATION)).succeeded());
        assertEquals(3, at.bucket.keys("west/records/").size());
    }

    private Manifest backUpAndKeepOne(List<String> notes) {
        var impatient = new BackupStore(at.bucket, "west/", LOCATION, KeyRing.NONE, 0);
        var options = new Backup.Options(Pattern.compile(".*"), false, 1, 1, false, true);
        return new Backup(west.admin, impatient, options, notes::add).run();
    }

    private void assertIntact(String id) {
        Said said = at.runOffline(List.of("backup", "verify", LOCATION, "--backup", id));
        assertTrue(said.succeeded(), said::toString);
    }

    @Test
    void anUploadThatIsOnlyAcknowledgedFailsTheBackupAndPrunesNothing() {
        String good = backUpAndKeepOne(new ArrayList<>()).summary().id();

        for (String dropped : List.of("west/records/", "west/backups/")) {
            write(west);
            at.bucket.drop(key -> key.startsWith(dropped));
            StoreFault fault = assertThrows(StoreFault.class, () -> backUpAndKeepOne(new ArrayList<>()));

            assertTrue(fault.getMessage().contains(dropped), fault::getMessage);
            assertEquals(List.of(good), store.ids());
            assertIntact(good);
        }
    }

    @Test
    void aListingThatStaysBehindDeletesNothing() {
        String first = backUpAndKeepOne(new ArrayList<>()).summary().id();
        write(west);
        at.bucket.lag("west/backups/", Integer.MAX_VALUE);
        var notes = new ArrayList<String>();

        String second = backUpAndKeepOne(notes).summary().id();

        assertTrue(notes.toString().contains("does not list " + LOCATION + "/backups/" + second), notes::toString);
        assertIntact(first);
        assertIntact(second);
    }

    @Test
    void aBackupWaitsForListingsThatLagAndThenPrunes() {
        for (int listings = 1; listings <= 6; listings++) {
            at.bucket.lag("west/", listings);
            write(west);
            at.must(west, "backup", LOCATION, "--keep", "1");

            at.bucket.lag("west/", 0);
            assertEquals(1, store.ids().size());
            assertIntact(store.ids().getFirst());
            assertEquals(3, at.bucket.keys("west/records/").size());
        }
    }

    @Test
    void aSlowBackupThatLosesItsBucketIsResumedFromItsLastCheckpoint() {
        at.bucket.refuse(key -> {
            if (key.endsWith("/0-1-0.batches")) at.universe.leap(30_000 * Workplace.MILLI);
            if (key.endsWith("/0-2-0.batches")) at.bucket.refuse(_ -> true);
            return key.endsWith("/0-2-0.batches");
        });
        assertFalse(at.run(west, List.of("backup", LOCATION)).succeeded());
        List<String> finished = at.bucket.keys("west/records/");
        at.bucket.refuse(_ -> false);

        at.must(west, "backup", LOCATION);

        Manifest manifest = store.manifest(null);
        assertEquals(finished, manifest.files().stream().limit(2).map(each -> "west/" + each.key()).toList());
        assertEquals(manifest.files().getLast().bytes(), manifest.summary().newBytes());
        assertEquals(List.of(), at.bucket.keys("west/unfinished/"));
    }

    @Test
    void aTopicThatTheUserMayNotDescribeStopsTheBackup() {
        at.must(west, "topic", "create", "secrets");
        at.must(west, "acl", "grant", "limited", "all", "cluster");
        at.must(west, "acl", "grant", "limited", "all", "topic", "orders");
        at.universe.run(100 * Workplace.MILLI);

        Said said = at.runLimited(west, List.of("backup", LOCATION));

        assertTrue(!said.succeeded() && said.err().contains("may not describe topic secrets"), said::toString);
        assertTrue(at.runLimited(west, List.of("backup", LOCATION, "--topics", "orders")).succeeded());
    }

    @Test
    void aPointInTimeDoesNotJoinTheRecordsFromBeforeAndAfterAFailback() {
        OperatedSite east = at.sites.getLast();
        at.must(east, "mirror", "create", "out", "--from", west.at(OperatedSite.OPEN_PORT));
        at.universe.run(5_000 * Workplace.MILLI);
        at.must(east, "mirror", "failover", "out", "--yes");
        east.model.topics.put("orders", west.model.topics.get("orders").copy());
        write(west);
        at.must(west, "backup", LOCATION);
        long untilMs = at.wallMs() + 1_000;
        for (int i = 0; i < 10; i++) write(east);
        at.must(west, "mirror", "create", "back", "--from", east.at(OperatedSite.OPEN_PORT), "--failback");
        at.universe.run(5_000 * Workplace.MILLI);
        at.must(west, "mirror", "resume", "back", "--truncate", at.files.toString());
        at.universe.run(5_000 * Workplace.MILLI);
        at.must(west, "backup", LOCATION);

        Said said = at.must(west, "restore", LOCATION, "--topics", "orders", "--as", "then", "--until", "" + untilMs);

        TopicModel restored = SiteReader.topic(west.admin, west.admin.topics().find("then"));
        for (int i = 0; i < 3; i++) {
            assertEquals(west.model.topics.get("orders").partitions.get(i).records, restored.partitions.get(i).records);
        }
        assertTrue(said.err().contains("because it was truncated"), said::toString);
    }

    @Test
    void aGroupThatHasReadTruncatedRecordsSkipsNoneOfThoseThatReplaceThem() {
        OperatedSite east = at.sites.getLast();
        var partition = new TopicPartition("orders", 0);
        at.must(east, "mirror", "create", "out", "--from", west.at(OperatedSite.OPEN_PORT));
        at.universe.run(5_000 * Workplace.MILLI);
        at.must(east, "mirror", "failover", "out", "--yes");
        east.model.topics.put("orders", west.model.topics.get("orders").copy());
        long common = end(west, partition);
        write(west);
        west.admin.groupOffsets().commit("ahead", Map.of(partition, end(west, partition)));
        west.admin.groupOffsets().commit("behind", Map.of(partition, 0L));
        while (end(east, partition) <= end(west, partition)) write(east);
        at.must(west, "mirror", "create", "back", "--from", east.at(OperatedSite.OPEN_PORT), "--failback");
        at.universe.run(5_000 * Workplace.MILLI);

        Said planned = at.must(west, "mirror", "resume", "back", "--truncate", at.files.toString(), "--dry-run");
        at.must(west, "mirror", "resume", "back", "--truncate", at.files.toString());
        at.must(west, "mirror", "promote", "back", "--still", "0s");

        assertEquals(common, west.admin.groupOffsets().committed("ahead").get(partition).offset());
        assertEquals(0, west.admin.groupOffsets().committed("behind").get(partition).offset());
        assertTrue(planned.out().contains("group ahead in orders-0 to " + common), planned::toString);
    }

    private static long end(OperatedSite site, TopicPartition partition) {
        return site.admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
    }

    @Test
    void aFailoverIsNotTakenForAPromotionThatTheBrokersHaveChecked() throws IOException {
        OperatedSite east = at.sites.getLast();
        at.must(west, "topic", "create", "audit");
        at.must(west, "acl", "grant", "limited", "all", "cluster");
        for (String each : List.of("orders", "audit")) at.must(west, "acl", "grant", "limited", "all", "topic", each);
        String login = Files.write(at.files.resolve("limited.properties"),
                OperatedSite.login("limited").entrySet().stream().map(Object::toString).toList()).toString();
        at.universe.run(100 * Workplace.MILLI);
        for (String each : List.of("orders", "audit")) {
            at.must(east, "mirror", "create", each, "--from", west.at(OperatedSite.LOGIN_PORT), "--topics", each,
                    "--copy", "none", "--command-config", login);
        }
        at.universe.run(5_000 * Workplace.MILLI);
        at.must(east, "mirror", "failover", "orders", "--yes");
        write(west);

        Said said = at.run(east, List.of("mirror", "promote", "orders"));

        assertTrue(!said.succeeded() && said.err().contains("has ended without a comparison"), said::toString);
        assertFalse(said.out().contains("where the logs end"), said::toString);
        for (int i = 0; i < 2; i++) at.must(east, "mirror", "promote", "audit", "--still", "0s", "--leave-source-open");
    }

    @Test
    void anotherClusterInTheLocationNeitherPushesOutNorStandsInForTheBackups() {
        OperatedSite east = at.sites.getLast();
        var partition = new TopicPartition("orders", 0);
        at.must(east, "topic", "create", "orders", "-p", "3");
        at.universe.run(100 * Workplace.MILLI);
        west.admin.groupOffsets().commit("billing", Map.of(partition, 0L));
        east.admin.groupOffsets().commit("billing", Map.of(partition, 1L));
        at.must(west, "backup", LOCATION, "--keep", "1");
        String own = store.ids().getFirst();

        for (int i = 0; i < 2; i++) at.must(east, "backup", LOCATION, "--full", "--keep", "1");

        assertTrue(store.ids().size() == 2 && store.ids().contains(own), store.ids()::toString);
        Said said = at.run(west, List.of("restore", LOCATION, "--only", "offsets"));
        assertTrue(!said.succeeded() && said.err().contains("of this cluster is " + own), said::toString);
        assertEquals(0, west.admin.groupOffsets().committed("billing").get(partition).offset());
        at.must(west, "restore", LOCATION, "--only", "offsets", "--backup", own);
    }

    @Test
    void aRestoredOffsetIsNotBeforeTheStartOfItsPartition() {
        var partition = new TopicPartition("orders", 0);
        west.admin.groupOffsets().commit("billing", Map.of(partition, 0L));
        at.must(west, "backup", LOCATION);
        write(west);
        west.admin.offsets().deleteRecords(Map.of(partition, 1L)).await().all();

        Said said = at.must(west, "restore", LOCATION, "--only", "offsets");

        assertEquals(1, west.admin.groupOffsets().committed("billing").get(partition).offset());
        assertTrue(said.err().contains("gets the partition's start, 1"), said::toString);
    }

    @Test
    void aMirrorCopiesNoAclsOfAnotherMirrorsTopics() {
        OperatedSite east = at.sites.getLast();
        at.must(west, "topic", "create", "audit");
        for (String each : List.of("orders", "audit")) at.must(west, "acl", "grant", "reader", "read", "topic", each);
        String from = west.at(OperatedSite.OPEN_PORT);
        at.must(east, "mirror", "create", "bare", "--from", from, "--topics", "audit", "--copy", "none");
        at.must(east, "mirror", "create", "full", "--from", from, "--topics", "orders", "--copy", "acls");

        at.universe.run(40_000 * Workplace.MILLI);

        assertEquals(List.of("orders"),
                SiteReader.read(east.admin).acls.stream().map(SiteModel.Permit::name).distinct().toList());
    }

    @Test
    void aMirrorThatStopsSelectingATopicKeepsItsAcls() {
        OperatedSite east = at.sites.getLast();
        at.must(west, "acl", "grant", "reader", "read", "topic", "later");
        at.must(east, "mirror", "create", "wide", "--from", west.at(OperatedSite.OPEN_PORT));
        at.universe.run(20_000 * Workplace.MILLI);

        at.must(east, "mirror", "alter", "wide", "--topics", "orders");
        at.universe.run(20_000 * Workplace.MILLI);

        assertEquals(List.of("later"),
                SiteReader.read(east.admin).acls.stream().map(SiteModel.Permit::name).distinct().toList());
    }

    @Test
    void aTopicThatIsCopiedAgainGetsItsOffsetsAgain() {
        OperatedSite east = at.sites.getLast();
        var partition = new TopicPartition("orders", 0);
        west.admin.groupOffsets().commit("billing", Map.of(partition, 1L));
        at.must(east, "mirror", "create", "again", "--from", west.at(OperatedSite.OPEN_PORT));
        at.universe.run(10_000 * Workplace.MILLI);

        at.must(east, "topic", "delete", "orders", "--yes", "--purge");
        at.universe.run(10_000 * Workplace.MILLI);

        // The other partitions begin at their start, because the group has read an earlier topic of that name.
        assertEquals(List.of(1L, 0L, 0L),
                east.admin.groupOffsets().committed("billing").values().stream().map(each -> each.offset()).toList());
    }

    @Test
    void verifyFailsIfTheMirrorsUserMayNotReadATopic() throws IOException {
        OperatedSite east = at.sites.getLast();
        for (String each : List.of("describe", "describe-configs")) {
            at.must(west, "acl", "grant", "limited", each, "topic", "orders");
            at.must(west, "acl", "grant", "limited", each, "cluster");
        }
        String login = Files.write(at.files.resolve("limited.properties"),
                OperatedSite.login("limited").entrySet().stream().map(Object::toString).toList()).toString();
        at.must(east, "mirror", "create", "blind", "--from", west.at(OperatedSite.LOGIN_PORT), "--copy", "none",
                "--command-config", login);
        at.universe.run(10_000 * Workplace.MILLI);

        Said said = at.run(east, List.of("mirror", "verify", "blind", "--command-config", login));

        assertTrue(!said.succeeded() && said.out().contains("TOPIC_AUTHORIZATION_FAILED"), said::toString);
    }

    @Test
    void theRegionComesFromEitherOfAmazonsVariables() {
        var world = at.universe.host("operator").life();

        BackupLocation.open(world, LOCATION, Map.of(), Map.of("AWS_DEFAULT_REGION", "eu-west-1"), false);
        assertEquals("eu-west-1", at.bucket.region);
        BackupLocation.open(world, LOCATION, Map.of(),
                Map.of("AWS_DEFAULT_REGION", "eu-west-1", "AWS_REGION", "eu-north-1"), false);
        assertEquals("eu-north-1", at.bucket.region);
    }
}
