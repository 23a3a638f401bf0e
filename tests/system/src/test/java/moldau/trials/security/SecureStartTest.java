package moldau.trials.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import moldau.trials.kit.FreePort;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `moldau --secure`, as somebody types it who has nothing yet.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.security")
class SecureStartTest {
    private static final Pattern PASSWORD = Pattern.compile("(?m)^sasl.password=(\\S+)");

    @TempDir
    Path home;

    private Machine machine;
    private Machine.Running node;
    private String said = "";

    @BeforeEach
    void begin() {
        machine = new Machine(home);
    }

    @AfterEach
    void end() throws InterruptedException {
        machine.close();
    }

    @Test
    void oneFlagMakesANodeThatOnlyUsersComeInTo() throws Exception {
        int port = FreePort.next();
        int jmxPort = FreePort.next();
        machine.giveNodes("-Dmoldau.jmx.port=" + jmxPort, "-XX:+DisableAttachMechanism");
        String first = start(port);
        jmxHasOneUserWhoCanOnlyRead(jmxPort);
        assertTrue(first.contains("admin, password in moldau-secure/client.properties"), first);
        Matcher password =
                PASSWORD.matcher(Files.readString(home.resolve("moldau-secure/client.librdkafka.properties")));
        assertTrue(password.find());
        onlyItsOwnerReads();

        // Commands beside it need no telling.
        assertEquals(0, moldau("topic", "create", "clicks", "-p", "1"), said);
        assertEquals(0, moldau("user", "add", "bob", "--out", "bob.properties"), said);
        assertEquals(0, moldau("user", "ls"), said);
        assertTrue(said.contains("bob") && said.contains("admin"), said);
        assertEquals(Set.of(), topicsOf("bob.properties"));
        assertEquals(0, moldau("acl", "grant", "bob", "describe", "write", "topic", "cl*"), said);
        assertEquals(Set.of("clicks"), topicsOf("bob.properties"));
        assertEquals(0, moldau("acl", "explain", "bob", "write", "topic", "clicks"), said);
        assertTrue(said.startsWith("yes: "), said);
        assertNotEquals(0, moldau("acl", "explain", "bob", "read", "topic", "clicks"), said);
        assertTrue(said.startsWith("no: "), said);
        assertEquals(0, moldau("acl", "ls", "bob"), said);
        assertTrue(said.contains("cl*"), said);
        assertEquals(0, moldau("acl", "revoke", "bob", "write", "topic", "cl*"), said);
        assertEquals(Set.of("clicks"), topicsOf("moldau-secure/client.properties"));

        assertNotEquals(0, moldau("topics", "-b", "127.0.0.1:" + port, "-X", "security.protocol=PLAINTEXT",
                "-X", "default.api.timeout.ms=2000"));
        assertEquals(0, moldau("user", "rm", "bob", "--yes"), said);
        assertNotEquals(0, moldau("topics", "--command-config", "bob.properties"));
        assertTrue(said.contains("Authentication failed"), said);
        assertEquals(0, moldau("user", "add", "bob", "--out", "bob.properties"), said);
        assertEquals(Set.of(), topicsOf("bob.properties"));

        assertEquals(0, moldau("acl", "grant", "bob", "describe", "topic", "clicks"), said);
        assertEquals(0, moldau("user", "rm", "bob", "--yes", "--keep-acls"), said);
        assertNotEquals(0, moldau("user", "add", "bob"));
        assertTrue(said.contains("has left 1 ACL"), said);
        assertEquals(0, moldau("user", "add", "bob", "--out", "bob.properties", "--keep-acls"), said);
        assertEquals(Set.of("clicks"), topicsOf("bob.properties"));

        node.stop();
        start(port);
        assertEquals(0, moldau("topics"), said);
        assertTrue(said.contains("clicks"), said);
        // Files come and go under a node that runs.
        node.stop();
        // No output of this test is a terminal.
        new Canary(password.group(1)).isNowhereIn(home, Set.of());
    }

    @Test
    void aUserOfOneTopicLogsInToTheOwnRegistryAndToNoOther() throws Exception {
        String own = start(FreePort.next()).replaceFirst("(?s).*Console +(\\S+).*", "$1");
        Files.writeString(home.resolve("password"), "p@ss: %41+/\n");
        Files.writeString(home.resolve("total.avsc"), "\"int\"");
        machine.ok("user", "add", "bob", "--out", "bob.properties", "--password-file", "password");
        machine.ok("acl", "grant", "bob", "read", "topic", "orders");
        machine.ok("schema", "add", "orders-value", "total.avsc");
        machine.ok("schema", "add", "salaries-value", "total.avsc");
        for (List<String> registry : List.of(List.<String>of(), List.of("--registry", own))) {
            assertEquals(0, listSchemasAsBob(registry), said);
            assertTrue(said.contains("orders-value") && !said.contains("salaries"), said);
        }

        var logins = new CopyOnWriteArrayList<String>();
        HttpServer other = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            logins.add(String.valueOf(call.getRequestHeaders().getFirst("Authorization")));
            call.sendResponseHeaders(401, -1);
            call.close();
        });
        other.start();
        try {
            String url = "http://127.0.0.1:" + other.getAddress().getPort();
            listSchemasAsBob(List.of("--registry", url));
            assertEquals(Set.of("null"), Set.copyOf(logins));

            Files.writeString(home.resolve("bob.properties"),
                    "\nschema.registry.url=" + url + "/\nbasic.auth.user.info=key:s@1\n", StandardOpenOption.APPEND);
            listSchemasAsBob(List.of("--registry", url));
            assertEquals("Basic a2V5OnNAMQ==", logins.getLast());
        } finally {
            other.stop(0);
        }

        assertEquals(2, listSchemasAsBob(List.of("--registry", own.replace("://", "://bob:sesame@"))), said);
        assertFalse(said.contains("sesame"), said);
    }

    private int listSchemasAsBob(List<String> more) throws Exception {
        return moldau(Stream.concat(Stream.of("schema", "ls", "--command-config", "bob.properties"), more.stream())
                .toArray(String[]::new));
    }

    @Test
    void aCommandThatGetsNoAnswerNamesTheFileThatItUsedUnasked() throws Exception {
        String address = "127.0.0.1:" + FreePort.next();
        Path file = Files.createDirectory(home.resolve("moldau-secure")).resolve("client.properties");
        Files.writeString(file, "bootstrap.servers=" + address + "\nsecurity.protocol=SSL\n");
        String soon = "default.api.timeout.ms=1000";

        assertNotEquals(0, moldau("topics", "-b", address, "-X", soon));
        assertTrue(said.contains("M-2011") && said.contains("moldau-secure/client.properties"), said);

        assertNotEquals(0, moldau("topics", "-b", address, "-X", soon, "-X", "security.protocol=PLAINTEXT"));
        assertTrue(said.contains("M-2011") && !said.contains("moldau-secure"), said);
    }

    @Test
    void aUsersFilesWorkWithLibrdkafkaAndKafkaJs() throws Exception {
        assumeTrue(System.getenv("MOLDAU_KAFKAJS") != null, "kafkajs is not installed");
        start(FreePort.next());
        Files.writeString(home.resolve("password"), "a\"b\\c #d=\n");
        machine.ok("topic", "create", "clicks", "-p", "1");
        machine.ok("user", "add", "bob", "--out", "bob.properties", "--password-file", "password");
        machine.ok("acl", "grant", "bob", "describe", "topic", "clicks");

        String script = Path.of("src/test/js/list-topics.mjs").toAbsolutePath().toString();
        for (String user : List.of("bob", "moldau-secure/client")) {
            assertSeesClicks("kcat", "-F", user + ".librdkafka.properties", "-L", "-m", "60");
            assertSeesClicks("node", script, user + ".kafkajs.json");
        }
    }

    private void assertSeesClicks(String... command) throws Exception {
        Path out = home.resolve("client.out");
        Process client = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true)
                .redirectOutput(out.toFile()).start();
        if (!client.waitFor(90, TimeUnit.SECONDS)) client.destroyForcibly();
        assertTrue(Files.readString(out).contains("clicks"), String.join(" ", command) + ": " + Files.readString(out));
    }

    private void jmxHasOneUserWhoCanOnlyRead(int port) throws Exception {
        var address = new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + port + "/jmxrmi");
        assertThrows(SecurityException.class, () -> JMXConnectorFactory.connect(address));
        String[] login = {"monitor", Files.readString(home.resolve("moldau-secure/data/jmx.password")).strip()};
        try (JMXConnector jmx = JMXConnectorFactory.connect(address, Map.of(JMXConnector.CREDENTIALS, login))) {
            MBeanServerConnection beans = jmx.getMBeanServerConnection();
            assertFalse(beans.queryNames(new ObjectName("kafka.server:*"), null).isEmpty());
            var diagnosis = ManagementFactory.getPlatformMXBean(beans, HotSpotDiagnosticMXBean.class);
            assertThrows(SecurityException.class, () -> diagnosis.dumpHeap("heap.hprof", true));
        }
    }

    private void onlyItsOwnerReads() throws IOException {
        Path folder = home.resolve("moldau-secure");
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
        for (String each : List.of("ca.key", "node.pem", "client.properties", "client.librdkafka.properties",
                "client.kafkajs.json")) {
            assertEquals("rw-------", PosixFilePermissions.toString(
                    Files.getPosixFilePermissions(folder.resolve(each))), each);
        }
    }

    private Set<String> topicsOf(String file) throws Exception {
        var properties = new Properties();
        try (var in = Files.newInputStream(home.resolve(file))) {
            properties.load(in);
        }
        Map<String, Object> settings = new HashMap<>();
        properties.forEach((key, value) -> settings.put(key.toString(), value));
        try (Admin admin = Admin.create(settings)) {
            return admin.listTopics().names().get(30, TimeUnit.SECONDS);
        }
    }

    private String start(int port) throws Exception {
        node = machine.start("", "--secure", "--port", "" + port);
        return node.until("server stop");
    }

    private int moldau(String... words) throws Exception {
        Machine.Said command = machine.run("", words);
        said = command.text();
        return command.exit();
    }
}
