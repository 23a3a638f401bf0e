package moldau.cli.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import moldau.base.failure.Exit;
import moldau.base.settings.Secret;
import moldau.cli.Said;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.Server;
import moldau.wire.ScramMechanism;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Kafka's scripts as scheduled jobs call them: nobody reads along, so output and exit status must be right.
@Timeout(120)
class UnattendedScriptsTest {
    private static final String AS_SHORTS =
            " --value-deserializer org.apache.kafka.common.serialization.ShortDeserializer";

    @TempDir
    static Path folder;

    private static Server server;

    @BeforeAll
    static void start() {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.resolve("data").toString(), "moldau.http.listeners", "",
                "moldau.durability", "replicated", "offsets.topic.num.partitions", "1",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Said say(String input, String line) {
        return Said.of(input, List.of((line + " --bootstrap-server " + server.bootstrapServers()).split(" ")));
    }

    private static String ok(String line) {
        Said said = say("", line);
        assertEquals(Exit.OK, said.exit(), said.toString());
        return said.out();
    }

    /// Each event loop of the node learns of a change by itself.
    private static void await(BooleanSupplier condition) throws InterruptedException {
        long beganNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - beganNs < 30_000_000_000L, "waited in vain");
            Thread.sleep(50);
        }
    }

    private static void fill(String topic, String lines, String options) {
        ok("kafka-topics --create --partitions 1 --topic " + topic);
        assertEquals(Exit.OK, say(lines, "kafka-console-producer --topic " + topic + options).exit());
    }

    @Test
    void aRecordThatCannotBePrintedStaysWithItsGroupAndSoDoTheNext() {
        fill("counts", "aa\nb\ncc\ndd\n", "");
        String read = "kafka-console-consumer --topic counts --group export --from-beginning";

        Said failed = say("", read + " --max-messages 4" + AS_SHORTS);
        assertEquals(Exit.FAILED, failed.exit());
        assertEquals("24929\n", failed.out());
        assertEquals("counts,0,1", ok("kafka-consumer-groups --reset-offsets --group export --topic counts"
                + " --to-current --export").strip());

        assertEquals("25443\n25700\n", ok(read + " --max-messages 3 --skip-message-on-error" + AS_SHORTS));
    }

    @Test
    void aPasswordIsNotStoredAgainAndAChangeOfMechanismRemovesNoUser() throws InterruptedException {
        String alter = "kafka-configs --alter --user sam --add-config ";
        ok(alter + "SCRAM-SHA-256=[password=first]");
        ok("kafka-acls --add --allow-principal User:sam --operation Read --topic of-sam");
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            await(() -> !admin.users().withKeys().isEmpty());
            byte[] salt = admin.users().withKeys().getFirst().credentialInfos().getFirst().salt();

            ok(alter + "SCRAM-SHA-256=[password=first]");
            assertArrayEquals(salt, admin.users().withKeys().getFirst().credentialInfos().getFirst().salt());

            ok(alter + "SCRAM-SHA-512=[password=first] --delete-config SCRAM-SHA-256");
            await(() -> admin.users().withPassword("sam", new Secret("first"))
                    .equals(Map.of(ScramMechanism.SHA_512, 4096)));
        }
    }

    @Test
    void theStartOfALongerValueIsNotPrintedAsANumber() {
        fill("words", "longer\n", "");

        Said said = say("", "kafka-console-consumer --topic words --from-beginning --max-messages 1" + AS_SHORTS);
        assertEquals("", said.out());
        assertEquals(Exit.FAILED, said.exit());
    }

    @Test
    void anEmptyKeyKeepsItsSeparator() {
        fill("keyed", "\tone\nnone\ttwo\n", " --property parse.key=true --property null.marker=none");

        assertEquals("\tone\n\ttwo\n", ok("kafka-console-consumer --topic keyed --from-beginning --max-messages 2"
                + " --property print.key=true --property null.literal="));
    }

    @Test
    void aPatternLeavesOutInternalTopics() {
        fill("plain_offsets", "mine\n", "");
        ok("kafka-console-consumer --topic plain_offsets --group reader --from-beginning --max-messages 1");

        String read = "kafka-console-consumer --include .*_offsets --from-beginning --max-messages 2 --timeout-ms 500";
        assertEquals("", say("", read).out().replace("mine\n", ""));
    }

    @Test
    void anElectionConnectsWithTheFileOfItsOlderOption() throws IOException {
        Path file = Files.writeString(folder.resolve("admin.properties"), "security.protocol=PIGEON\n");

        Said said = say("",
                "kafka-leader-election --election-type preferred --all-topic-partitions --admin.config " + file);
        assertEquals(Exit.FAILED, said.exit());
        assertTrue(said.err().contains("security.protocol"), said.err());
    }

    @Test
    void eachMentionOfAnOptionChangesSettings() throws InterruptedException {
        ok("kafka-topics --create --topic tuned --config retention.ms=5 --config retention.bytes=5");
        ok("kafka-configs --alter --topic tuned --delete-config retention.ms --delete-config retention.bytes"
                + " --add-config flush.ms=7 --add-config flush.messages=7");

        await(() -> {
            String now = ok("kafka-configs --describe --topic tuned");
            boolean isChanged = now.contains("flush.messages=7");
            if (isChanged) assertTrue(now.contains("flush.ms=7") && !now.contains("retention"), now);
            return isChanged;
        });
    }

    @Test
    void aValueInBracketsIsNotCutAtABracketWithin() throws InterruptedException {
        ok("kafka-configs --alter --client-metrics web --add-config match=[client_id=web[0-9]x],interval.ms=1000");

        await(() -> ok("kafka-configs --describe --client-metrics web").contains("match=client_id=web[0-9]x "));
    }

    @Test
    void aTimeMayHaveItsZoneAsDatePrintsIt() {
        fill("timed", "one\n", "");

        for (String zone : List.of("", "Z", "+02", "+0200", "-02:30")) {
            assertEquals("timed,0,0", ok("kafka-consumer-groups --reset-offsets --group replay --topic timed --export"
                    + " --to-datetime 2020-01-01T00:00:00.000" + zone).strip(), zone);
        }
    }

    @Test
    void aMinimumThatMayNotBeReadIsNotTakenForOne() throws InterruptedException {
        ok("kafka-topics --create --topic guarded --config min.insync.replicas=2");
        ok("kafka-acls --add --allow-principal User:* --operation Describe --topic guarded");

        await(() -> say("", "kafka-topics --describe --topic guarded --under-min-isr-partitions").out()
                .toLowerCase(Locale.ROOT).contains("authoriz"));
        assertTrue(ok("kafka-topics --describe --topic guarded").contains("Partition: 0"));
    }

    @Test
    void aRemovalOfAclsTakesEachAnswerAndFailsWithoutOne() throws InterruptedException {
        String acls = " --allow-principal User:* --topic first --topic second";
        ok("kafka-acls --add" + acls);
        await(() -> ok("kafka-acls --list").contains("name=second"));

        assertEquals(Exit.FAILED, say("", "kafka-acls --remove" + acls).exit());
        assertEquals(Exit.OK, say("y\ny\n", "kafka-acls --remove" + acls).exit());
        await(() -> ok("kafka-acls --list --topic first --topic second").isEmpty());
    }
}
