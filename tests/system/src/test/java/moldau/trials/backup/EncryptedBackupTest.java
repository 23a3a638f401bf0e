package moldau.trials.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import moldau.base.failure.Exit;
import moldau.base.settings.Secret;
import moldau.client.TopicPartition;
import moldau.trials.backup.Site.Said;
import moldau.wire.ScramMechanism;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backups with keys and without, and a change of keys, as an operator meets them.
@Tag("long")
@Tag("services")
class EncryptedBackupTest {
    private static final String TOPIC = "patients";
    private static final String TIER = "rsm.config.";

    @TempDir
    Path home;
    private Path backups;
    private KeyFiles keys;

    @BeforeEach
    void name() {
        backups = home.resolve("backups");
        keys = new KeyFiles(home);
    }

    private static void assertSays(Said said, int exit, String text) {
        assertTrue(said.exit() == exit && (said.out() + said.err()).contains(text), said::toString);
    }

    private static void fill(Site site) {
        site.run("topic", "create", TOPIC);
        site.write(TOPIC, "diagnosis one");
        site.admin.groupOffsets().commit("cardiology", Map.of(new TopicPartition(TOPIC, 0), 1L));
        site.admin.users().set("nurse-ann", ScramMechanism.SHA_512, 4096, new Secret("secret"));
        site.run("acl", "grant", "nurse-ann", "read", "topic", TOPIC);
    }

    @Test
    void aSearchFindsNothingAndEveryFileIsNeeded() throws Exception {
        Path config = keys.storeConfig("first");
        try (var site = new Site(home, Map.of())) {
            fill(site);
            assertSays(site.say("backup", backups), 0, "the credentials of users in clear text");
            String storedKey = Files.readString(Site.files(backups, ".jsonl").getFirst())
                    .replaceFirst("(?s).*\"storedKey\":\"([^\"]+)\".*", "$1");
            var secrets = List.of(TOPIC, "diagnosis", "cardiology", "nurse-ann", storedKey);
            for (String each : secrets) assertFalse(Site.search(backups, each).isEmpty(), each);
            assertSays(Site.offline("backup", "verify", backups, "--store-config", config), 1, "is not encrypted");
            assertSays(site.say("restore", backups, "--topics", TOPIC, "--as", "clear", "--store-config", config,
                    "--allow-unencrypted"), 0, "restored");

            assertSays(site.say("backup", backups, "--store-config", config, "--keep", 1), 0, "with key pair first");
            site.write(TOPIC, "diagnosis two");
            site.run("backup", backups, "--store-config", config, "--topics", TOPIC);

            for (String each : secrets) assertEquals(List.of(), Site.search(backups, each), each);
            assertSays(site.say("backup", backups, "--full"), 1, "is encrypted, and this one would not be");
            assertSays(site.say("restore", backups), 1, "encrypted with key pair 'first'");
            Object[] restore = {"restore", backups, "--topics", TOPIC, "--as", "back", "--store-config", config};
            Path manifest = Site.files(backups, ".jsonl").getLast();
            Path records = Site.files(backups, ".batches").getLast();
            for (Path file : List.of(manifest, records)) {
                byte[] good = Files.readAllBytes(file);
                byte[] flipped = good.clone();
                flipped[good.length - 20] ^= 1;
                for (byte[] bad : List.of(flipped, Arrays.copyOf(good, good.length - 1))) {
                    Files.write(file, bad);
                    assertSays(site.say(restore), 1, file + " was changed or cut short");
                }
                Files.write(file, good);
            }
            Path away = Files.move(records, home.resolve("away"));
            assertSays(site.say(restore), 1, records + " is missing");
            assertNull(site.admin.topics().find("back"));
            Files.move(away, records);
            site.run(restore);
            assertEquals(List.of("0 diagnosis one", "1 diagnosis two"), site.values("back"));
        }
    }

    @Test
    void aLocationOfRelease040GoesOnWithWarningsUntilItHasAKey() throws Exception {
        Path config = Files.createFile(home.resolve("backup.properties"));
        try (var site = new Site(home, Map.of())) {
            fill(site);
            String first = """
                    {"format":"moldau-backup","version":1,"id":"20200101T000000.000Z","clusterId":"%s",\
                    "startedMs":0,"finishedMs":0,"topicCount":0,"bytes":0,"newBytes":0}
                    """.formatted(site.admin.nodes().describe().clusterId());
            String sum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(first.getBytes(UTF_8)));
            Files.writeString(Files.createDirectories(backups.resolve("backups")).resolve("20200101T000000.000Z.jsonl"),
                    first + "{\"sha256\":\"" + sum + "\"}\n");

            // The second backup finds none of that release any more.
            for (int i = 0; i < 2; i++) {
                Said said = site.say("backup", backups, "--keep", 1);
                assertSays(said, 0, "IS NOT ENCRYPTED");
                assertSays(said, 0, "moldau.backup.allow.unencrypted=true.");
            }
            assertEquals(1, Site.files(backups, ".jsonl").size());
        }
        try (var site = new Site(home, Map.of("moldau.backup.to", backups.toString(), "moldau.backup.keep", "1",
                "moldau.backup.interval.ms", "1000", "moldau.backup.store.config", config.toString(),
                "moldau.http.listeners", "http://127.0.0.1:0", "moldau.metrics.open", "true"))) {
            Site.await("the warning", () -> page(site, "/metrics").matches("(?s).*backup-unencrypted[^\n]* 1.*"));
            Site.await("the console", () -> page(site, "/api/backups").contains("\"lacksKey\":true"));

            keys.storeConfig("first");

            Site.await("encryption", () -> page(site, "/api/backups").contains("\"isEncrypted\":true"));
            Site.await("the end of the warning", () -> page(site, "/api/backups").contains("\"lacksKey\":false"));
            Site.await("the end of clear text", () -> Site.search(backups, "diagnosis").isEmpty());
        }
    }

    @Test
    void aClusterThatDemandsEncryptionGetsNoBackupWithoutAKey() throws Exception {
        try (var site = new Site(home, Map.of("moldau.backup.require.encryption", "true"))) {
            site.run("topic", "create", TOPIC);
            assertSays(site.say("backup", backups), 1, "moldau.backup.require.encryption=true");
            assertSays(site.say("backup", backups, "--allow-unencrypted"), 1, "moldau.backup.require.encryption=true");
            assertEquals(List.of(), Site.search(backups, ""));
            assertSays(site.say("backup", backups, "--store-config", keys.storeConfig("first")), 0, "key pair first");
        }
    }

    private static String page(Site site, String path) {
        try (InputStream in = URI.create(site.server.consoleAddress().orElseThrow()).resolve(path).toURL()
                .openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException notYet) {
            return "";
        }
    }

    private Map<String, String> tier(String... pairs) throws Exception {
        Map<String, String> settings = keys.settings(TIER, pairs);
        settings.put(TIER + "key.prefix", "east/");
        return settings;
    }

    @Test
    void oneCommandMovesTierAndBackupsToANewPair() throws Exception {
        String[] values = IntStream.range(0, 40).mapToObj(i -> "diagnosis " + i).toArray(String[]::new);
        List<String> written;
        Path node = home.resolve("server.properties");
        try (var site = new Site(home, tier("old"))) {
            site.run("topic", "create", TOPIC, "-c", "remote.storage.enable=true", "-c", "local.retention.ms=1",
                    "-c", "internal.segment.bytes=1024");
            site.write(TOPIC, values);
            written = site.values(TOPIC);
            Site.await("remote storage", () -> Site.search(site.data, "diagnosis").stream()
                    .noneMatch(each -> each.toString().endsWith(".log")));
            assertSays(site.say("backup", home.resolve("clear")), 0, "records that are encrypted in remote storage");
            site.run("backup", backups, "--store-config", keys.storeConfig("old"));

            var settings = tier("new", "old");
            settings.putAll(Map.of("remote.log.storage.system.enable", "true", TIER + "storage.root", "" + site.remote,
                    "moldau.backup.to", "" + backups,
                    "moldau.backup.store.config", "" + keys.storeConfig("new", "old")));
            KeyFiles.write(node, settings);
            assertSays(site.say("rekey", node), 1, "Restart every broker with the new key pair first");
            assertSays(site.say("rekey", node, "--offline", "--dry-run"), 0, "would move 1 backup");
            assertEquals(List.of(), Site.search(site.remote, "\"new:"));
        }
        try (var site = new Site(home, tier("new", "old"))) {
            Path killed = Files.createFile(Path.of(Site.files(site.remote, "manifest").getFirst() + ".killed.part"));
            // A file that leads to another place than the brokers' must not let the old pair seem unused.
            Path astray = Files.writeString(home.resolve("astray.properties"),
                    Files.readString(node).replace(TIER + "key.prefix", "#"));
            assertSays(site.say("rekey", astray), 1, "has another " + TIER + "key.prefix");
            assertSays(site.say("rekey", astray, "--offline", "--dry-run"), 0, "found no segment");

            assertSays(site.say("rekey", node), 0, "moved 1 backup to key pair new");

            assertSays(site.say("rekey", node), 0, "moved 0 segments");
            assertFalse(Files.exists(killed));
            assertSays(Site.offline("rekey", "--backups", Files.createDirectory(Path.of(backups + "-empty")).toString(),
                    "--store-config", keys.storeConfig("new")), Exit.NOT_FOUND, "Keep the old key pairs");
            assertSays(Site.offline("rekey", "--backups", backups, "--store-config", keys.storeConfig("new")), 0,
                    "1 had it already");
            assertSays(Site.offline("backup", "ls", backups), 0, "is encrypted with");
        }
        try (var site = new Site(home, tier("new"))) {
            assertEquals(written, site.values(TOPIC));
            site.run("restore", backups, "--topics", TOPIC, "--as", "back", "--store-config", keys.storeConfig("new"));
            assertEquals(written, site.values("back"));
        }
    }

    @Test
    void settingsThatWouldNotEncryptAreRefused() throws Exception {
        Files.createDirectory(backups);
        Map<String, String> halfSaid = keys.settings("", "first");
        halfSaid.remove("encryption.enabled");
        Map.of(halfSaid, "needs encryption.enabled", keys.settings(TIER, "first"), "has no setting",
                Map.of("encryption.enabled", "true"), "has to name one of").forEach((settings, text) -> {
                    Path file = assertDoesNotThrow(() -> KeyFiles.write(home.resolve("wrong.properties"), settings));
                    assertSays(Site.offline("backup", "ls", backups, "--store-config", file), 1, text);
                });
    }
}
