package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import moldau.cli.local.Launcher;

/// How a node of Moldau or of Apache Kafka is formatted and started. Each has the flags of the JVM that its own start
/// script gives it.
record NodeSoftware(String name, List<String> format, List<String> start) {
    /// Frees the disk space of deleted topics quickly. With a delay of 0, Apache Kafka would poll for them
    /// continuously.
    static final String QUICK_DELETION = "log.segment.delete.delay.ms=500";

    private static final String CLUSTER_ID = "bW9sZGF1LXJhY2UtaWQtMQ";
    private static final List<String> APACHE_FLAGS = List.of("-Xms1G", "-Xmx1G", "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35", "-XX:+ExplicitGCInvokesConcurrent");

    static NodeSoftware moldau() {
        return new NodeSoftware("moldau", joined(Launcher.command(), "kafka-storage"),
                joined(Launcher.command(), "server", "start", "-c"));
    }

    static NodeSoftware apache(PeerJars peers) {
        List<String> java = List.of(RaceFolder.tool("java"), LoadProcess.STEADY_COMPILERS, "-cp", peers.classPath());
        return new NodeSoftware("kafka", joined(java, "-Xmx256M", "kafka.tools.StorageTool"),
                joined(joined(java, APACHE_FLAGS.toArray(String[]::new)), "kafka.Kafka"));
    }

    static List<String> joined(List<String> first, String... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }

    void format(RaceFolder folder, String node, Path settings, String... options)
            throws IOException, InterruptedException {
        folder.run(node + "-format",
                joined(joined(format, "format", "-t", CLUSTER_ID, "-c", settings.toString()), options));
    }

    /// @param prefix a wrapper such as `ip netns exec NAME` that execs the node's command; may be empty
    Process start(RaceFolder folder, String node, Path settings, List<String> prefix) throws IOException {
        var command = new ProcessBuilder(joined(prefix, joined(start, settings.toString()).toArray(String[]::new)));
        // Drop inherited settings meant for other nodes on this machine, because they would affect only one side.
        command.environment().keySet().removeIf(key -> key.startsWith("KAFKA_") || key.equals("JMX_PORT"));
        command.environment().put("KAFKA_OPTS", LoadProcess.STEADY_COMPILERS);
        return folder.startLogged(node, command);
    }
}
