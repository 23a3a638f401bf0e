package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Terminal;
import moldau.server.Version;

/// `moldau race [--quick]`: starts Apache Kafka beside a node of ours, loads both in turn, and writes what each used.
public final class RaceCommand {
    static final String CODE = "M-2070 NO_RACE";

    private static final String NODE_LINES = "node";
    private static final long DISK_BYTES_MIN = 6L << 30;

    private RaceCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, new Grammar("moldau race [--quick] [--only LINE]")
                .flag("--quick", "run fewer and shorter rounds")
                .value("--only", "line", "run only benchmarks whose names begin with this, such as node, broker,"
                        + " client or streams-join; can be repeated. The failover benchmarks run only when named")
                .value("--partitions", "count", "failover: the partitions on each broker (default: 6)")
                .value("--namespace", "name=address", "failover: run a node in this network namespace, at this"
                        + " address; give three")
                .flag("--without-peer", "failover: measure only Moldau's nodes")
                .value("--kafka", "directory", "an installation of Apache Kafka; without it, Maven fetches version "
                        + PeerJars.KAFKA_VERSION)
                .value("--out", "directory",
                        "the directory for the results and temporary data (default: ./moldau-race)")
                .withHelp(), words);
        if (given == null) return Exit.OK;
        if (!given.words().isEmpty()) {
            throw given.grammar().misused("'" + given.words().getFirst() + "' is not an option");
        }
        List<Heat> heats = Heat.ALL.stream().filter(each -> isWanted(given, each.id())).toList();
        checkLines(given);
        FailoverRace.Options failover = failoverOptions(given);
        checkMachine();
        try {
            return race(terminal, given, heats, failover);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, CODE, "the benchmark failed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of(Exit.FAILED, CODE, "the benchmark was interrupted");
        }
    }

    private static boolean isWanted(Arguments given, String id) {
        return !given.has("--only") || given.all("--only").stream().anyMatch(id::startsWith);
    }

    /// They take longer than all other benchmarks together.
    private static List<NodeFault> faults(Arguments given) {
        return Stream.of(NodeFault.values()).filter(each -> given.has("--only") && isWanted(given, each.id)).toList();
    }

    private static FailoverRace.Options failoverOptions(Arguments given) {
        for (String each : List.of("--partitions", "--namespace", "--without-peer")) {
            if (given.has(each) && faults(given).isEmpty()) {
                throw given.grammar().misused(each + " needs --only failover");
            }
        }
        String partitions = given.get("--partitions", "6");
        if (!partitions.matches("\\d{1,5}") || Integer.parseInt(partitions) < RacedCluster.NODES) {
            throw given.grammar().misused("--partitions takes a number from 3 to 99999, not '" + partitions + "'");
        }
        List<NodeHost> hosts = given.all("--namespace").stream().map(each -> NodeHost.parse(each).orElseThrow(
                () -> given.grammar().misused("--namespace takes a name and an IPv4 address, such as node1=10.0.0.1,"
                        + " not '" + each + "'"))).toList();
        if (!hosts.isEmpty() && hosts.size() != RacedCluster.NODES) {
            throw given.grammar().misused("give --namespace three times, once for each node");
        }
        if (hosts.isEmpty()) hosts = Collections.nCopies(RacedCluster.NODES, NodeHost.THIS);
        return new FailoverRace.Options(hosts, Integer.parseInt(partitions), !given.has("--without-peer"));
    }

    private static void checkLines(Arguments given) {
        List<String> ids = Stream.of(Stream.of(NODE_LINES, MirrorRace.ID, HttpRace.ID), Heat.ALL.stream().map(Heat::id),
                Stream.of(NodeFault.values()).map(each -> each.id)).flatMap(each -> each).toList();
        for (String each : given.all("--only")) {
            if (ids.stream().noneMatch(id -> id.startsWith(each))) {
                throw given.grammar().misused("no benchmark's name begins with '" + each + "': "
                        + String.join(", ", ids));
            }
        }
    }

    private static void checkMachine() {
        if (!ProcessMeter.isPossible()) {
            throw Failure.of(Exit.FAILED, CODE,
                    "the benchmark needs Linux, because it reads CPU and memory use from /proc");
        }
        if (!Files.isExecutable(Path.of(RaceFolder.tool("javac")))) {
            throw Failure.of(Exit.FAILED, CODE, "the benchmark compiles its workloads, but this Java has no javac")
                    .hint("with a JDK 25", "JAVA_HOME=/path/to/jdk moldau race");
        }
    }

    private static int race(Terminal terminal, Arguments given, List<Heat> heats, FailoverRace.Options failover)
            throws IOException, InterruptedException {
        Race.Size size = given.has("--quick") ? Race.Size.QUICK : Race.Size.FULL;
        PeerJars installed = given.has("--kafka") ? PeerJars.in(Path.of(given.get("--kafka", ""))) : null;
        Path out = Files.createDirectories(Path.of(given.get("--out", "moldau-race")));
        long wantedBytes = (long) (DISK_BYTES_MIN * size.scale());
        if (Files.getFileStore(out).getUsableSpace() < wantedBytes) {
            throw Failure.of(Exit.FAILED, CODE,
                    "the benchmark needs " + (wantedBytes >> 30) + " GB of free space in " + out)
                    .hint("elsewhere", "moldau race --out DIRECTORY");
        }
        try (var folder = new RaceFolder(out)) {
            say(terminal, "Preparing. Keep the machine otherwise idle. Each ratio is Moldau's figure divided by the"
                    + " other system's.");
            PeerJars peers = installed != null ? installed : PeerJars.fetched(cache(terminal), folder);
            var race = new Race(folder, peers, size, line -> say(terminal, String.format(Locale.ROOT,
                    "%7s  %s: %s; %s beside %s %s", line.ratioText(), line.section(), line.name(),
                    RaceLine.figures(line.ours()), RaceLine.figures(line.theirs()), line.unit())));
            race.run(heats, isWanted(given, NODE_LINES), isWanted(given, MirrorRace.ID));
            if (isWanted(given, HttpRace.ID)) race.runHttp();
            race.runFailover(faults(given), failover);
            var report = new RaceReport(method(given, peers, size), race.lines(), race.leftOut());
            race.leftOut().forEach(each -> say(terminal, "Not raced: " + each));
            say(terminal, "The table: " + Files.writeString(out.resolve("performance.md"), report.markdown()));
            say(terminal, "The page:  " + Files.writeString(out.resolve("performance.html"), RacePage.of(report)));
            return race.hasFailures() ? Exit.FAILED : Exit.OK;
        }
    }

    private static void say(Terminal terminal, String line) {
        terminal.out().println(line);
        terminal.out().flush();
    }

    private static Path cache(Terminal terminal) {
        String home = Path.of(System.getProperty("user.home"), ".cache").toString();
        return Path.of(terminal.environment().getOrDefault("XDG_CACHE_HOME", home), "moldau");
    }

    private static List<String> method(Arguments given, PeerJars peers, Race.Size size) throws IOException {
        var command = new ArrayList<>(List.of("moldau race"));
        if (given.has("--quick")) command.add("--quick");
        for (String option : List.of("--only", "--partitions", "--namespace")) {
            given.all(option).forEach(each -> command.add(option + " " + each));
        }
        return List.of(
                "Written by `" + String.join(" ", command) + "`: " + Version.text() + " beside Apache Kafka "
                        + peers.version() + ", both with their default settings,",
                "except that Moldau's broker lines name their number of event loops.",
                "The machine, which nodes and loads share: " + machine() + ".",
                "A ratio is Moldau's figure divided by the other system's, so lower is better. Each workload runs "
                        + (size.warmUps() + size.rounds()) + " rounds on both sides,",
                "of which the last " + size.rounds() + " count. The table gives the median, minimum and maximum. CPU"
                        + " is measured for the process under test,",
                "including kernel time and excluding JIT compilation. Brokers are tested with Apache Kafka's client,"
                        + " and libraries against Moldau's broker." + (faults(given).isEmpty() ? ""
                        : " Each round of a failover has a new cluster, and all count."));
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
