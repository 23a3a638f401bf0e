package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import moldau.trials.kit.FreePort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After each documented way to start with ACLs, another account of the machine finds no record, no credential and no
/// name of a topic, in any file or at any port.
@Tag("long")
@Tag("connect")
@Tag("manual")
@Tag("moldau.base.os")
@Tag("moldau.server")
class AnotherAccountTest {
    private static final String TOPIC = "salaries";
    private static final String RECORD = "Ann-earns-91000";
    /// The product must not rely on the user's umask.
    private static final String CARELESS = "umask 000; ";

    @TempDir
    Path home;

    private PageSession owner;

    @BeforeEach
    void openTerminal() throws Exception {
        assumeTrue(Stranger.canBePlayed(), "only root can become another account");
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        owner = new PageSession(home);
        owner.export("KAFKA_OPTS",
                "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + Files.createDirectory(home.resolve("tmp")));
        owner.export("KAFKA_MOLDAU_HTTP_LISTENERS", "http://127.0.0.1:" + FreePort.next());
        owner.export("KAFKA_MOLDAU_METRICS_LISTENERS", "http://127.0.0.1:" + FreePort.next());
    }

    @AfterEach
    void closeTerminal() {
        if (owner != null) owner.close();
    }

    @Test
    void ofASecureNodeAndItsServices() throws Exception {
        assumeTrue(Files.exists(ConnectGuideTest.WORKER_JARS), "Connect's worker is not downloaded");
        owner.export("MOLDAU_CONNECT_LIB", ConnectGuideTest.WORKER_JARS.toString());
        owner.startUntil(CARELESS + "JMX_PORT=" + FreePort.next() + " exec ./moldau --secure --port " + FreePort.next(),
                "ready in");
        store("");
        owner.startUntil(CARELESS + "exec ./moldau connect --set plugin.discovery=service_load --port "
                + FreePort.next(), "The worker is ready");
        owner.startUntil(CARELESS + "exec ./moldau console --port 0", "Ctrl-C");
        startStreams();

        String password = Files.readString(home.resolve("moldau-secure/client.librdkafka.properties"))
                .replaceFirst("(?s).*sasl.password=(\\S+).*", "$1");
        assertFalse(owner.transcript().contains(password), "the password is in a log");
        assertFalse(owner.transcript().contains("#key="), "the console's key is in a log");
        findsNothing(9, List.of(password, "#key="), "--secure", "moldau connect", "moldau console", "moldau run");
    }

    @Test
    void ofTheGuideToSasl() throws Exception {
        follow(Page.of("docs/operate/security.md").section("Configure SASL_SSL yourself"));
        findsNothing(4, List.of("admin-secret"), "server start");
    }

    @Test
    void ofTheGuideToMutualTls() throws Exception {
        follow(Page.of("docs/operate/tls.md").section("Set up mutual TLS (mTLS)"));
        findsNothing(4, List.of(), "server start");
    }

    private void follow(Page guide) throws Exception {
        owner.follow(guide);
        store(" -b localhost:9092 --command-config admin.properties");
    }

    /// Writes a record, and a backup into a directory that everybody can read.
    private void store(String connection) throws Exception {
        owner.type("./moldau topic create " + TOPIC + connection);
        owner.type("echo " + RECORD + " | ./moldau produce " + TOPIC + connection);
        owner.type(CARELESS + "mkdir mount && ./moldau backup mount/" + connection);
    }

    private void startStreams() throws Exception {
        owner.save("Salaries.java", """
                import java.nio.file.*;
                import java.util.Properties;
                import moldau.client.common.serialization.Serdes;
                import moldau.streams.*;
                import moldau.streams.kstream.*;

                public class Salaries {
                    public static void main(String[] args) throws Exception {
                        var settings = new Properties();
                        settings.load(Files.newBufferedReader(Path.of("moldau-secure/client.properties")));
                        settings.put("application.id", "payroll");
                        settings.put("state.dir", "state");
                        settings.put("commit.interval.ms", "100");
                        settings.put("moldau.query.port", args[0]);
                        var builder = new StreamsBuilder();
                        builder.stream("salaries", Consumed.with(Serdes.String(), Serdes.String()))
                                .groupBy((key, value) -> value, Grouped.with(Serdes.String(), Serdes.String()))
                                .count(Materialized.as("counts")).toStream()
                                .foreach((key, count) -> System.out.println("counted"));
                        new KafkaStreams(builder.build(), settings).start();
                    }
                }
                """);
        hide(home.resolve("Salaries.java"));
        owner.startUntil(CARELESS + "exec ./moldau run Salaries.java " + FreePort.next(), "counted");
    }

    /// @param commands parts of the commands that are still running
    private void findsNothing(int portsMin, List<String> credentials, String... commands) throws Exception {
        // These stand for the owner's terminals.
        try (Stream<Path> files = Files.list(home)) {
            for (Path each : files.filter(it -> it.toString().endsWith(".out")).toList()) hide(each);
        }
        Path planted = Files.writeString(home.resolve("planted"), RECORD);
        Files.setPosixFilePermissions(planted, PosixFilePermissions.fromString("rw-r--r--"));
        var stranger = new Stranger(home, Stream.of(commands).map(owner::process).toList(),
                Stream.concat(Stream.of(TOPIC, RECORD, "PRIVATE KEY", "storedKey"), credentials.stream()).toList());

        assertEquals(List.of(planted.toString()), stranger.readFiles());
        assertTrue(stranger.ports().size() >= portsMin, "too few ports: " + stranger.ports());
        assertEquals(List.of(), stranger.askPorts());
    }

    private static void hide(Path file) throws Exception {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
}
