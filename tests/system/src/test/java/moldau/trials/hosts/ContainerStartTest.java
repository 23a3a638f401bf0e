package moldau.trials.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import moldau.base.settings.PropertiesText;
import moldau.broker.config.EnvironmentSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The image's entry point in a root of its own, with the volumes and variables of other images. In place of the node,
/// it starts a script that prints what the node would be given. `dist/trials/engine.sh` starts real nodes.
@Tag("long")
@Tag("slow")
class ContainerStartTest {
    private static final Path IMAGE = Path.of("../../dist/image").toAbsolutePath();
    private static final String OF_APACHE = "KAFKA_PROCESS_ROLES=broker";
    private static final String OF_BITNAMI = "KAFKA_CFG_PROCESS_ROLES=broker,controller"
            + " KAFKA_CFG_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093";
    private static final String CONFLUENTS = "/var/lib/kafka/data";
    private static final String BITNAMIS = "/bitnami/kafka/data";
    private static final String UNCOVERED = "/var/lib/kafka/node-data";

    @TempDir
    Path dir;

    private Namespaces container;

    @BeforeEach
    void unpack() {
        container = new Namespaces();
        container.run(dir, """
                mkdir root; cd root
                mkdir -p -m 777 tmp proc dev opt/kafka/config bitnami/kafka/data var/lib/kafka/data
                for each in usr bin lib lib64; do
                  [ ! -e /$each ] || { mkdir $each; mount --bind -o ro /$each $each; }
                done
                mount -t proc proc proc; touch dev/null; mount --bind /dev/null dev/null; ln -s /proc/self/fd dev/fd
                install %1$s/run %1$s/volumes.sh .; install -m 644 %1$s/server.properties opt/kafka/config
                echo 'env; [ "${4:-}" != -c ] || cat "$5"' > opt/kafka/moldau
                chmod -R a+rx opt bitnami var; chmod a+rx .
                """.formatted(IMAGE));
    }

    @AfterEach
    void remove() {
        if (container != null) container.close();
    }

    private void mount(String volume, String at, String mode) {
        container.run(dir, "mkdir -p -m %3$s %1$s root%2$s; mount --bind %1$s root%2$s".formatted(volume, at, mode));
    }

    /// An engine does this last, whatever the user has mounted above it.
    private void mountAnonymousVolume() {
        mount("volumes/" + "a".repeat(64) + "/_data", CONFLUENTS, "777");
    }

    private void putData(String at) {
        container.run(dir, "mkdir -p -m 777 root%1$s; touch root%1$s/meta.properties".formatted(at));
    }

    private String start(String variables) {
        return container.run(dir, "chroot --userspec=1000:1000 root /usr/bin/env -i PATH=/usr/bin:/bin " + variables
                + " /run || echo refused");
    }

    private Map<String, String> settings(String variables) {
        Map<String, String> printed = PropertiesText.parse(start(variables));
        var settings = new HashMap<>(printed);
        settings.putAll(EnvironmentSettings.read(printed));
        return settings;
    }

    @Test
    void withoutAVolumeOfTheUsersTheDataIsInTheImagesOwn() {
        mountAnonymousVolume();

        assertEquals(CONFLUENTS, settings(OF_APACHE).get("log.dirs"));
        assertEquals(CONFLUENTS, settings("").get("log.dirs"));
    }

    @Test
    void aNewVolumeAtConfluentsPlaceIsUsedUnlessAnotherDirectoryIsNamed() {
        mount("volumes/shop_data/_data", CONFLUENTS, "777");

        assertEquals(CONFLUENTS, settings(OF_APACHE).get("log.dirs"));
        assertEquals(CONFLUENTS, settings("").get("log.dirs"));
        assertEquals("/tmp/mine", settings(OF_APACHE + " KAFKA_LOG_DIRS=/tmp/mine").get("log.dirs"));
    }

    @Test
    void dataInAnAnonymousVolumeIsUsed() {
        mountAnonymousVolume();
        putData(CONFLUENTS);

        assertEquals(CONFLUENTS, settings(OF_APACHE).get("log.dirs"));
    }

    @Test
    void bitnamisVariablesGetItsDirectoryAndItsDefaults() {
        mount("empty", "/bitnami", "777");

        Map<String, String> settings = settings(OF_BITNAMI
                + " KAFKA_KRAFT_CLUSTER_ID=mine KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=kafka:9093");

        assertEquals(BITNAMIS, settings.get("log.dirs"));
        assertEquals("mine", settings.get("CLUSTER_ID"));
        assertNull(settings.get("offsets.topic.replication.factor"));
        assertNull(settings.get("advertised.listeners"));
        assertNull(settings.get("controller.quorum.voters"));
    }

    @Test
    void aVolumeOfAnotherUserIsRefused() {
        mount("theirs", "/bitnami/kafka", "755");

        assertTrue(start(OF_BITNAMI).matches("(?s).*cannot write to the volume at " + BITNAMIS + ".*refused\n"));
    }

    @Test
    void dataInTheFormerDefaultDirectoryStaysInUse() {
        mount("empty", "/bitnami/kafka", "777");
        putData("/tmp/kraft-combined-logs");
        container.run(dir, "cd root/tmp/kraft-combined-logs; mkdir __cluster_metadata-0;"
                + " echo '{\"currentVoters\":[{\"voterId\":1}]}' > __cluster_metadata-0/quorum-state; chmod -R a+rX .");
        String variables = OF_BITNAMI + " KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=kafka:9093";

        assertEquals("/tmp/kraft-combined-logs", settings(variables).get("log.dirs"));
        assertEquals("1@localhost:9093", settings(variables).get("controller.quorum.voters"));
        assertTrue(start(variables).contains("and not in the volume at " + BITNAMIS));
    }

    @Test
    void dataInTwoPlacesIsRefused() {
        putData("/tmp/kafka-logs");
        putData(CONFLUENTS);

        assertTrue(start(OF_APACHE).matches("(?s).*each of /tmp/kafka-logs " + CONFLUENTS + ".*refused\n"));
    }

    @ParameterizedTest
    @CsvSource({"/var/lib/kafka," + UNCOVERED, "/var/lib," + UNCOVERED, "/tmp/kraft-combined-logs,",
            "/var/lib/kafka/logs,", "/bitnami/kafka/data/mine,"})
    void aVolumeIsUsedAtAnyLevel(String at, String expected) {
        mount("mine", at, "777");
        container.run(dir, "mkdir -p root/var/lib/kafka; chmod 777 root/var/lib/kafka");
        mountAnonymousVolume();

        assertEquals(expected == null ? at : expected, settings(OF_APACHE).get("log.dirs"));
    }

    @Test
    void aVolumeInsideTheAnonymousOneIsUsedUnlessThereAreSeveral() {
        mountAnonymousVolume();
        mount("first", CONFLUENTS + "/first", "777");
        assertEquals(CONFLUENTS + "/first", settings("").get("log.dirs"));

        mount("second", CONFLUENTS + "/second", "777");
        assertTrue(start("").matches("(?s).*volumes are mounted at each of.*refused\n"));
    }

    @Test
    void anEmptyReadOnlyMountIsNotTakenForTheData() {
        mount("plugins", "/var/lib/kafka/plugins", "777");
        container.run(dir, "mount -o remount,bind,ro root/var/lib/kafka/plugins");

        assertEquals(CONFLUENTS, settings("").get("log.dirs"));
    }

    @Test
    void aMountWithOtherFilesIsNotTakenForTheData() {
        mount("jars", "/var/lib/kafka/plugins", "777");
        container.run(dir, "touch jars/mine.jar");

        assertTrue(start(OF_APACHE).contains(CONFLUENTS + ", which is in no volume of yours"));
    }

    @Test
    void namedDirectoriesThatTheAnonymousVolumeCoversAreTakenFromTheUsers() {
        mount("mine", "/var/lib/kafka", "777");
        mountAnonymousVolume();
        container.run(dir, "mkdir -p root/mnt/shared/config; echo 'metadata.log.dir = %s/meta'".formatted(CONFLUENTS)
                + " > root/mnt/shared/config/server.properties; chmod -R a+rX root/mnt");

        Map<String, String> settings = settings("KAFKA_CFG_LOG_DIRS=" + CONFLUENTS + "/a,/tmp/b");

        assertEquals(UNCOVERED + "/a,/tmp/b", settings.get("log.dirs"));
        assertEquals(UNCOVERED + "/meta", settings.get("metadata.log.dir"));
    }

    @Test
    void dataInTheAnonymousVolumeIsCopiedIntoTheUsersOnce() {
        mount("mine", "/var/lib/kafka", "777");
        mountAnonymousVolume();
        putData(CONFLUENTS);
        container.run(dir, "echo records > root%s/log; mkdir -m 777 mine/node-data.part".formatted(CONFLUENTS));

        assertEquals(UNCOVERED, settings(OF_APACHE).get("log.dirs"));
        assertEquals("records\n", container.run(dir, "cat mine/node-data/log; echo more > mine/node-data/log"));
        assertEquals(UNCOVERED, settings(OF_APACHE).get("log.dirs"));
        assertEquals("more\n", container.run(dir, "cat mine/node-data/log"));
    }

    @Test
    void dataInTheAnonymousVolumeNeverReplacesThatInTheUsers() {
        mount("mine", "/var/lib/kafka", "777");
        mountAnonymousVolume();
        putData(CONFLUENTS);
        putData(UNCOVERED);

        assertTrue(start("KAFKA_LOG_DIRS=" + CONFLUENTS).matches("(?s).*node-data is not empty.*refused\n"));
    }

    @Test
    void aCopyThatFailsLeavesTheDataWhereItIs() {
        mount("mine", "/var/lib/kafka", "777");
        mountAnonymousVolume();
        putData(CONFLUENTS);
        container.run(dir, "install -m 600 /dev/null root" + CONFLUENTS + "/unreadable");

        assertTrue(start(OF_APACHE).matches("(?s).*could not be copied.*refused\n"));
        assertEquals("data\n", container.run(dir, "test -e root" + CONFLUENTS + "/meta.properties && ls mine"));
    }

    @Test
    void aCoveredVolumeOfAnotherUserIsRefused() {
        mount("theirs", "/var/lib/kafka", "755");
        mountAnonymousVolume();

        assertTrue(start(OF_APACHE).matches("(?s).*cannot write to the volume at /var/lib/kafka.*refused\n"));
    }

    @Test
    void aVolumeWhoseDataIsAtAnotherLevelIsRefused() {
        mount("mine", CONFLUENTS, "777");
        putData(CONFLUENTS + "/node-data");

        assertTrue(start(OF_APACHE).matches("(?s).*a node's data in " + CONFLUENTS + "/node-data.*refused\n"));
    }
}
