package moldau.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The scripts that start and stop a node, under the variables of a service that was written for Apache Kafka. A script
/// stands in for Java, and prints what it was given.
class ServiceScriptsTest {
    private static final String START = "bin/kafka-server-start.sh server.properties";
    private static final String JMX = "-Dcom.sun.management.jmxremote.";

    @TempDir
    Path jdk;

    @BeforeEach
    void standInForJava() throws IOException {
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Path java = Files.writeString(Files.createDirectory(jdk.resolve("bin")).resolve("java"), """
                #!/usr/bin/env bash
                printf '%s\\n' ${JAVA_TOOL_OPTIONS:-} "$@"
                bash -c 'kill -HUP $$'
                echo "status after a hangup: $?"
                """);
        assertTrue(java.toFile().setExecutable(true));
    }

    private String run(String command, Map<String, String> variables) throws Exception {
        var builder = new ProcessBuilder("bash", "-c", command).directory(Path.of("../..").toFile());
        builder.environment().keySet().removeIf(name -> name.matches("KAFKA_.*|.*JAVA_.*|JMX_PORT|MOLDAU_.*"));
        builder.environment().putAll(Map.of("JAVA_HOME", jdk.toString(), "MOLDAU_LIB", jdk.toString(),
                "LOG_DIR", jdk.toString()));
        builder.environment().putAll(variables);
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    /// Of two options for one property, the JVM takes the later one.
    private static String valueOf(String property, String options) {
        return options.lines().filter(each -> each.startsWith(property + "=")).toList().getLast()
                .substring(property.length() + 1);
    }

    /// The log is a pipe, so that reading it ends when the daemon does.
    @ParameterizedTest
    @CsvSource({"kafka-server-start, kafkaServer", "connect-distributed, connectDistributed"})
    void aDaemonOutlivesItsTerminal(String script, String log) throws Exception {
        String output = run("log=$LOG_DIR/" + log + ".out; mkfifo \"$log\" && bin/" + script
                + ".sh -daemon a.properties && cat \"$log\"", Map.of());

        assertTrue(output.contains("status after a hangup: 0"), output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bin/kafka-server-stop.sh --node-id=7", "./moldau server stop", "./moldau server status"})
    void theNodesAgentAndHeapAreNotGivenToTheCommandThatStopsIt(String command) throws Exception {
        String options = run(command, Map.of("KAFKA_OPTS", "-javaagent:exporter.jar=7071", "KAFKA_HEAP_OPTS", "-Xms6g",
                "JAVA_TOOL_OPTIONS", JMX + "port=9999"));

        assertTrue(options.contains("moldau.cli.Main"), options);
        assertFalse(options.contains("-javaagent") || options.contains("-Xms6g") || options.contains(JMX), options);
    }

    /// The first start of an archive trains beside the node, which would end if the training took its port first.
    @Test
    void theNodesAgentIsNotGivenToTheTrainingOfTheCache() throws Exception {
        String options = run(". bin/launch.sh; JDK=$JAVA_HOME LIB=$MOLDAU_LIB train; cat \"$MOLDAU_LIB/training.log\"",
                Map.of("JAVA_TOOL_OPTIONS", "-javaagent:exporter.jar=7071"));

        assertTrue(options.contains("moldau.cli.Main"), options);
        assertFalse(options.contains("-javaagent"), options);
    }

    @Test
    void jmxStaysClosedUntilTheNodeKnowsWhetherItNeedsALogin() throws Exception {
        String options = run(START, Map.of("JMX_PORT", "9999"));

        assertEquals("9999", valueOf("-D" + JmxPort.PROPERTY, options));
        assertFalse(options.contains(JMX), options);
    }

    @Test
    void jmxIsOnlyForThisMachineByDefault() {
        Map<String, String> properties = new JmxPort("9999", _ -> false).properties();

        assertEquals("127.0.0.1", properties.get("com.sun.management.jmxremote.host"));
        assertEquals("false", properties.get("com.sun.management.jmxremote.authenticate"));
        assertEquals("9999", properties.get("com.sun.management.jmxremote.rmi.port"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_OPTS", "KAFKA_JMX_OPTS"})
    void theUsersOptionsForJmxTakePrecedence(String variable) throws Exception {
        String options = run(START, Map.of("JMX_PORT", "9999", variable,
                JMX + "authenticate=true " + JMX + "ssl=true " + JMX + "rmi.port=9998 " + JMX + "host=kafka1"));

        assertEquals("true", valueOf(JMX + "authenticate", options));
        assertEquals("true", valueOf(JMX + "ssl", options));
        assertEquals("9999", valueOf(JMX + "port", options));
        assertEquals("9998", valueOf(JMX + "rmi.port", options));
        assertEquals("kafka1", valueOf(JMX + "host", options));
    }
}
