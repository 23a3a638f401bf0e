package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.cli.options.Arguments;
import moldau.server.Version;

/// The sentences at the top of a report, which say how its figures came about.
final class RaceMethod {
    static final String FAILOVER = "Each round of a failover has a new cluster, and all count. A node is killed when"
            + " the compilers of nodes and clients have nearly finished, or after 100 seconds.";

    private RaceMethod() {}

    static List<String> besideApache(Arguments given, PeerJars peers) throws IOException {
        return List.of(
                writtenBy(given) + Version.text() + " beside Apache Kafka " + peers.version()
                        + ", both with their default settings,",
                "except that Moldau's broker lines name their number of event loops"
                        + (given.has("--peer-setting") ? ", and that Apache's single node has those above." : "."),
                sharedMachine(),
                "A ratio is Moldau's figure divided by the other system's, so lower is better unless the unit says"
                        + " otherwise.");
    }

    static List<String> withoutPeer(Arguments given) throws IOException {
        return List.of(writtenBy(given) + Version.text() + " with its default settings. Apache Kafka was not measured.",
                sharedMachine());
    }

    private static String sharedMachine() throws IOException {
        return "The machine, which nodes and loads share: " + machine() + ".";
    }

    static List<String> ofBrokers(Arguments given) throws IOException {
        return List.of(writtenBy(given) + "the load came from " + machine() + ".",
                "That machine and its network may limit the rates, and add to the latencies. Whether the brokers are"
                        + " warm, and whether they read a backlog from their disks, is not checked.",
                "A ratio is the first cluster's figure divided by the second's.");
    }

    static List<String> ofHeats(Race.Size size) {
        return List.of("Each workload runs " + (size.warmUps() + size.rounds()) + " rounds on both sides,",
                "of which the last " + size.rounds() + " count. The table gives the median, minimum and maximum. CPU"
                        + " is measured for the process under test,",
                "including kernel time and excluding JIT compilation. Brokers are tested with Apache Kafka's client,"
                        + " and libraries against Moldau's broker.");
    }

    static List<String> ofFaults(Race.Size size) {
        return List.of("The table gives the median, minimum and maximum of " + size.rounds() + " rounds.");
    }

    static List<String> ofCommands(int rounds, Map<CommandPeer, String> versions) {
        List<String> peers = versions.entrySet().stream().map(each -> each.getKey().text + " " + each.getValue())
                .toList();
        return List.of("Each round of the commands has new records, in a topic of three partitions. The table gives"
                        + " the median, minimum and maximum of " + rounds + ", and a ratio is Moldau's figure divided"
                        + " by the other programs'.",
                "CPU is that of all processes of a command, with their start, the kernel and JIT compilation. The node"
                        + " counts only for the REST proxy, on both sides and without JIT compilation.",
                "DuckDB reads a file where Moldau reads a topic, and fastavro encodes Avro without sending it.",
                "The other programs: " + (peers.isEmpty() ? "none" : String.join(", ", peers)) + ".");
    }

    static String ofLibrdkafka(String version) {
        return "librdkafka " + version + " is called from Java, with `enable.idempotence` and `check.crcs` turned on."
                + " It passes bytes where Moldau's client makes strings, and reports no outcome for each record.";
    }

    static String ofCompany(Race.Size size, int seconds, String librdkafka) {
        return "In a company's load, " + CompanyRace.APPLICATIONS + " applications on librdkafka " + librdkafka
                + " write " + CompanyRace.RECORDS_A_SECOND + " keyed records of about 450 B a second in all, each to a"
                + " topic of " + CompanyRace.PARTITIONS + " partitions that two groups read. Three nodes use TLS on"
                + " all listeners. The clusters run one after the other, with " + size.rounds() + " rounds of "
                + seconds + " s after a warm-up of " + CompanyRace.warmUpRounds(size) * seconds + " s. Latency counts"
                + " from when a record was due, and includes the producer's `linger.ms` of 5.";
    }

    static List<String> ofClusters(Race.Size size, ClusterOptions options) {
        return List.of("A cluster's topics have three replicas and `min.insync.replicas=2`. Idempotent producers send"
                        + " prepared batches with `acks=all`, and a consumer checks each.",
                "After a warm-up, the clusters take turns for " + size.rounds() + " runs of " + options.seconds()
                        + " s; five runs that disagree by more than 15 % are repeated once at twice the length.",
                "The table gives the median, minimum and maximum. CPU is that of all brokers, with the kernel and"
                        + " without JIT compilation, and bytes are the records' values before compression.",
                "Latency counts from when a batch was due, at a rate at which the last cluster does not queue:"
                        + " a quarter of its highest rate, halved until its median latency is at most twice that of a"
                        + " nearly idle run.",
                "A topic is replaced before it exceeds about 1 GB. Creating it, its first writes and deleting it are"
                        + " not measured. The lines on a restart have no warm-up: before each run, the nodes restart"
                        + " one by one under a topic that holds records. Their rate is capped by the topic's size.");
    }

    private static String writtenBy(Arguments given) {
        var command = new ArrayList<>(List.of("moldau race"));
        if (given.has("--quick")) command.add("--quick");
        if (given.has("--without-peer")) command.add("--without-peer");
        for (String option : List.of("--only", "--rounds", "--peer-setting", "--partitions", "--namespace", "--brokers",
                "--seconds", "--backlog", "--records", "--shape")) {
            given.all(option).forEach(each -> command.add(option + " " + each));
        }
        return "Written by `" + String.join(" ", command) + "`: ";
    }

    private static String machine() throws IOException {
        String processor = fact("/proc/cpuinfo", "model name", System.getProperty("os.arch"));
        String kilobytes = fact("/proc/meminfo", "MemTotal", "").replaceAll("\\D", "");
        return Runtime.getRuntime().availableProcessors() + " cores of " + processor + ", "
                + (kilobytes.isEmpty() ? "" : Math.round(Long.parseLong(kilobytes) / 1048576.0) + " GB, ")
                + "Linux " + System.getProperty("os.version").split("-")[0] + ", Java " + Runtime.version().feature();
    }

    private static String fact(String file, String label, String otherwise) throws IOException {
        return Files.readAllLines(Path.of(file)).stream().filter(line -> line.startsWith(label))
                .map(line -> line.substring(line.indexOf(':') + 1).strip()).findFirst().orElse(otherwise);
    }
}
