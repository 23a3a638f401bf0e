package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.trials.kit.JavaCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The examples of the guides work when a reader pastes them from one page.
@Tag("long")
@Tag("manual")
@Tag("services")
class GuideExamplesTest {
    @TempDir
    Path home;

    private PageSession reader;

    @BeforeEach
    void openTerminal() throws Exception {
        reader = new PageSession(home);
        // These processes end before the optimizing compiler would pay.
        reader.export("KAFKA_OPTS", "-XX:TieredStopAtLevel=1");
    }

    @AfterEach
    void closeTerminal() {
        if (reader != null) reader.close();
    }

    @Test
    @Tag("slow")
    void aNodeMovesFromApacheKafkaAndBack() throws Exception {
        installApacheKafka();
        reader.save("server.properties", Files.readString(Page.ROOT.resolve("config/server.properties")));
        reader.type("bin/kafka-storage.sh format --standalone -t 9dJzQ0b1RkOTm3Yx5c7L2g -c server.properties");
        reader.type("\"$KAFKA_HOME/bin/kafka-server-start.sh\" server.properties");
        reader.type("./moldau topic create moved -b localhost:9092");
        produce("from Kafka");

        for (String command : PageSession.commands(Page.of("docs/get-started/migrate-from-kafka.md"))) {
            // The page leaves it to the reader how to stop Apache Kafka.
            if (command.contains("moldau server start")) reader.stop("kafka-server-start.sh");
            reader.type(command);
        }
        produce("from Moldau");
        reader.follow(Page.of("docs/get-started/roll-back-to-kafka.md"));

        reader.type("./moldau consume moved --from-beginning --exit -b localhost:9092");
        assertEquals("from Kafka\nfrom Moldau\n", reader.output("consume moved"));
    }

    @Test
    void aTopicBecomesATableThatPyIcebergQueries() throws Exception {
        String programs = System.getenv("MOLDAU_ICEBERG");
        assumeTrue(programs != null, "PyIceberg is not downloaded; .ci/run downloads it");
        reader.export("PATH", programs + ":" + System.getenv("PATH"));
        Page guide = Page.of("docs/develop/iceberg.md");

        reader.follow(guide);

        List<String> shown = guide.blocks().stream().filter(each -> each.language().equals("text"))
                .map(Page.Block::text).toList();
        assertEquals(shown.getFirst(), reader.output("python -c"));
        assertTrue(reader.output("table run stock").endsWith(shown.get(1)), reader::transcript);
        assertTrue(reader.output("table status").matches("(?s).*\nsales .*caught-up\nstock .*caught-up\n"),
                reader::transcript);
    }

    private void produce(String value) throws Exception {
        reader.type("echo '" + value + "' | ./moldau produce moved -b localhost:9092");
    }

    /// Apache Kafka's jars are on the class path of the tests, but its scripts are not.
    private void installApacheKafka() throws Exception {
        Path script = Files.createDirectories(home.resolve("kafka/bin")).resolve("kafka-server-start.sh");
        Files.writeString(script, """
                #!/bin/sh
                exec "$JAVA_HOME/bin/java" -Xmx512m -XX:TieredStopAtLevel=1 -cp '%s' kafka.Kafka "$@"
                """.formatted(JavaCommand.classPath()));
        assertTrue(script.toFile().setExecutable(true));
        reader.export("KAFKA_HOME", home.resolve("kafka").toString());
    }

    /// There is no container engine here, so the node gets the variables as the image's start script passes them on.
    @Test
    void theVariablesOfTheComposeFileStartANodeThatServesGroupsAndQueues() throws Exception {
        Pattern.compile("(?m)^ {6}(KAFKA_\\w+): \"?([^\"\n]*)").matcher(Page.of("docs/get-started/install.md").text())
                .results().forEach(variable -> reader.export(variable.group(1), variable.group(2)
                        .replace("/var/lib/kafka", home.toString())
                        .replace("://:", "://localhost:").replace("://kafka:", "://localhost:")
                        .replace("19092", "0")));
        reader.export("CLUSTER_ID", "9dJzQ0b1RkOTm3Yx5c7L2g");
        reader.export("MOLDAU_BROKERS", "localhost:9092");

        reader.type("./moldau server start --format");
        reader.type("./moldau topic create orders && echo tea | ./moldau produce orders");
        reader.type("./moldau consume orders -g billing --from-beginning -n 1");
        reader.type("./moldau consume orders --share workers --from-beginning -n 1");

        assertEquals("tea\n", reader.output("-g billing"));
        assertEquals("tea\n", reader.output("--share workers"));
    }

    @Test
    void theConsumerPrintsWhatTheProducerWrote() throws Exception {
        reader.type("./moldau");
        reader.follow(Page.of("docs/develop/java-clients.md"));

        reader.awaitOutput("OrderProducer", "written at offset 0");
        reader.awaitOutput("OrderConsumer", "ann ordered 3 teas");
    }

    @Test
    void queuesSchemasAndQuotasWork() throws Exception {
        reader.type("./moldau");
        reader.follow(Page.of("docs/develop/share-groups.md"));
        reader.follow(Page.of("docs/develop/schema-registry.md"));
        reader.follow(Page.of("docs/develop/import-and-export.md"));
        reader.follow(Page.of("docs/develop/sql.md"));
        reader.follow(Page.of("docs/operate/quotas.md"));

        assertEquals(10, reader.output("--share workers").lines().count());
        assertEquals("{\"total\":120}\n", reader.output("--decode"));
        assertTrue(reader.output("sum(total) from sales").contains("127.5"));
        assertTrue(reader.output("quota ls").contains("batch"));
    }

    @Test
    void saslOverTlsAdmitsAUserToWhatItWasGranted() throws Exception {
        reader.follow(Page.of("docs/operate/security.md"));

        assertEquals("tea\n", reader.output("consume orders"));
        assertEquals(Exit.DENIED, reader.exitStatus(
                "echo coffee | ./moldau produce orders -b localhost:9092 --command-config bob.properties"));
    }

    @Test
    void mutualTlsAdmitsAUserToWhatItWasGranted() throws Exception {
        reader.follow(Page.of("docs/operate/tls.md"));

        assertEquals("tea\n", reader.output("consume orders"));
        assertEquals(Exit.DENIED, reader.exitStatus(
                "./moldau topic create other -b localhost:9092 --command-config bob.properties"));
    }
}
