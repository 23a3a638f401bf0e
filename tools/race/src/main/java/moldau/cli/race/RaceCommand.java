package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// `moldau race [--quick]`: starts Apache Kafka beside a node of ours, loads both in turn, and writes what each used.
public final class RaceCommand {
    static final String CODE = "M-2070 NO_RACE";

    private static final String NODE_LINES = "node";
    private static final long DISK_BYTES_MIN = 6L << 30;
    private static final List<String> WIDE_IDS = List.of(TruncationRace.ID, RollRace.ID);
    private static final int ROUNDS_MAX = 100;

    private RaceCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        if (!given.words().isEmpty()) {
            throw given.grammar().misused("'" + given.words().getFirst() + "' is not an option");
        }
        checkLines(given);
        checkPeerSettings(given);
        FailoverRace.Options failover = failoverOptions(given, "6");
        ClusterOptions cluster = ClusterOptions.of(given);
        CommandOptions commands = CommandOptions.of(given);
        if (CompanyRace.isNamed(given)) CompanyRace.seconds(given);
        if (given.has("--brokers") && (given.has("--kafka") || hasOtherLoads(given) || commands.isWanted())) {
            throw given.grammar().misused("--brokers runs only the cluster benchmarks, and needs no --kafka");
        }
        checkMachine(given);
        try {
            return race(terminal, given, failover, cluster, commands);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, CODE, "the benchmark failed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of(Exit.FAILED, CODE, "the benchmark was interrupted");
        }
    }

    private static Grammar grammar() {
        Grammar grammar = new Grammar("moldau race [--quick] [--only LINE]")
                .flag("--quick", "run fewer and shorter rounds")
                .value("--only", "line", "run only benchmarks whose names begin with this, such as node, broker,"
                        + " client or streams-join; can be repeated. The cluster, commands, company, failover,"
                        + " wide and librdkafka benchmarks run only when named")
                .value("--rounds", "count", "the number of measured rounds (default: 5, or 3 with --quick)")
                .value("--peer-setting", "key=value", "a setting for Apache Kafka where it runs as a single node; can"
                        + " be repeated")
                .value("--partitions", "count", "failover, wide: the partitions on each broker (default: 6 and 3000)")
                .value("--namespace", "name=address", "failover: run a node in this network namespace, at this"
                        + " address; give three")
                .flag("--without-peer", "company, failover, wide: measure only Moldau's nodes");
        return CommandOptions.declare(ClusterOptions.declare(grammar))
                .value("--kafka", "directory", "an installation of Apache Kafka; without it, Maven fetches version "
                        + PeerJars.KAFKA_VERSION)
                .value("--out", "directory",
                        "the directory for the results and temporary data (default: ./moldau-race)")
                .withHelp();
    }

    private static boolean isWanted(Arguments given, String id) {
        return !given.has("--only") || given.all("--only").stream().anyMatch(id::startsWith);
    }

    private static List<Benchmark> heats(Arguments given) {
        return Benchmark.ALL.stream().filter(each -> isWanted(given, each.id())
                && (given.has("--only") || each.rival() != Benchmark.Rival.LIBRDKAFKA)).toList();
    }

    /// Whether any benchmark but those of the cluster and of the commands is wanted.
    private static boolean hasOtherLoads(Arguments given) {
        return !given.has("--only") ? !given.has("--brokers") : otherIds().anyMatch(id -> isWanted(given, id));
    }

    private static Stream<String> otherIds() {
        return Stream.of(Stream.of(NODE_LINES, MirrorRace.ID, HttpRace.ID, CompanyRace.ID),
                Benchmark.ALL.stream().map(Benchmark::id), Stream.of(NodeFault.values()).map(each -> each.id),
                WIDE_IDS.stream()).flatMap(each -> each);
    }

    /// Returns the failover benchmarks that `--only` selects. They are opt-in, because they take longer than all others
    /// together.
    private static List<NodeFault> faults(Arguments given) {
        return Stream.of(NodeFault.values()).filter(each -> given.has("--only") && isWanted(given, each.id)).toList();
    }

    private static List<String> wideIds(Arguments given) {
        return WIDE_IDS.stream().filter(each -> given.has("--only") && isWanted(given, each)).toList();
    }

    /// Whether all benchmarks that are wanted start their own nodes, and count each of their rounds.
    private static boolean isOnlyOwnNodes(Arguments given) {
        return given.has("--only")
                && given.all("--only").stream().allMatch(each -> each.matches("(failover|wide|company).*"));
    }

    private static FailoverRace.Options failoverOptions(Arguments given, String usualPartitions) {
        for (String each : List.of("--partitions", "--namespace", "--without-peer")) {
            if (each.equals("--without-peer") && CompanyRace.isNamed(given)) continue;
            if (given.has(each) && faults(given).isEmpty() && wideIds(given).isEmpty()) {
                throw given.grammar().misused(each + " needs --only failover or --only wide");
            }
        }
        String partitions = given.get("--partitions", usualPartitions);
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

    private static Race.Size size(Arguments given) {
        Race.Size usual = given.has("--quick") ? Race.Size.QUICK : Race.Size.FULL;
        int rounds = ClusterOptions.number(given, "--rounds", usual.rounds(), ROUNDS_MAX);
        return new Race.Size(usual.warmUps(), rounds, usual.scale());
    }

    private static void checkPeerSettings(Arguments given) {
        for (String each : given.all("--peer-setting")) {
            if (each.indexOf('=') > 0) continue;
            throw given.grammar().misused("--peer-setting takes key=value, not '" + each + "'");
        }
    }

    private static void checkLines(Arguments given) {
        List<String> ids = Stream.of(otherIds(), Stream.of(ClusterLoad.values()).map(each -> each.id),
                CommandOptions.ids()).flatMap(each -> each).toList();
        for (String each : given.all("--only")) {
            if (ids.stream().noneMatch(id -> id.startsWith(each))) {
                throw given.grammar().misused("no benchmark's name begins with '" + each + "': "
                        + String.join(", ", ids));
            }
        }
    }

    private static void checkMachine(Arguments given) {
        if (!ProcessMeter.isPossible()) {
            throw Failure.of(Exit.FAILED, CODE,
                    "the benchmark needs Linux, because it reads CPU and memory use from /proc");
        }
        if (hasOtherLoads(given) && !Files.isExecutable(Path.of(RaceFolder.tool("javac")))) {
            throw Failure.of(Exit.FAILED, CODE, "the benchmark compiles its workloads, but this Java has no javac")
                    .hint("with a JDK 25", "JAVA_HOME=/path/to/jdk moldau race");
        }
    }

    private static int race(Terminal terminal, Arguments given, FailoverRace.Options failover, ClusterOptions cluster,
            CommandOptions commands) throws IOException, InterruptedException {
        Race.Size size = size(given);
        PeerJars installed = given.has("--kafka") ? PeerJars.in(Path.of(given.get("--kafka", ""))) : null;
        Path out = Files.createDirectories(Path.of(given.get("--out", "moldau-race")));
        checkDisk(out, Math.max(hasOtherLoads(given) ? (long) (DISK_BYTES_MIN * size.scale()) : 0,
                Math.max(cluster.diskBytes(), commands.diskBytes())));
        var results = new RaceResults(line -> say(terminal, line), why -> say(terminal, "Not raced: " + why));
        var method = new ArrayList<String>();
        if (given.has("--brokers")) {
            say(terminal, "Preparing. The loads write as fast as the brokers allow, to topics named moldau-race-*.");
            method.addAll(RaceMethod.ofBrokers(given));
            ClusterRace.ofBrokers(size, cluster, results).run();
        } else {
            say(terminal, "Preparing. Keep the machine otherwise idle. Each ratio is Moldau's figure divided by the"
                    + " other system's.");
            try (var folder = new RaceFolder(out)) {
                boolean needsApache = cluster.startsClusters() || hasOtherLoads(given);
                PeerJars peers = installed != null || !needsApache ? installed
                        : PeerJars.fetched(cache(terminal), folder);
                method.addAll(!needsApache || isOnlyOwnNodes(given) && given.has("--without-peer")
                        ? RaceMethod.withoutPeer(given) : RaceMethod.besideApache(given, peers));
                // The commands and the clusters come first, because the other benchmarks leave their nodes running.
                if (commands.isWanted()) method.addAll(new CommandRace(folder, commands, size.rounds(), results).run());
                if (cluster.startsClusters()) ClusterRace.besideApache(folder, peers, size, cluster, results).run();
                if (hasOtherLoads(given)) {
                    method.addAll(isOnlyOwnNodes(given) ? RaceMethod.ofFaults(size) : RaceMethod.ofHeats(size));
                    var race = new Race(folder, peers, given.all("--peer-setting"), size, results);
                    method.addAll(runOthers(given, race, failover));
                }
            }
        }
        if (!cluster.loads().isEmpty()) method.addAll(RaceMethod.ofClusters(size, cluster));
        var report = new RaceReport(given.has("--brokers") ? cluster.brokers().getFirst() : RaceReport.MOLDAU, method,
                results.lines(), results.leftOut());
        say(terminal, "The table: " + Files.writeString(out.resolve("performance.md"), report.markdown()));
        say(terminal, "The page:  " + Files.writeString(out.resolve("performance.html"), RacePage.of(report)));
        return results.hasFailures() ? Exit.FAILED : Exit.OK;
    }

    /// @return what the report must say about these benchmarks in particular
    private static List<String> runOthers(Arguments given, Race race, FailoverRace.Options failover)
            throws IOException, InterruptedException {
        race.run(heats(given), isWanted(given, NODE_LINES), isWanted(given, MirrorRace.ID));
        if (isWanted(given, HttpRace.ID)) race.runHttp();
        race.runFailover(faults(given), failover);
        for (String each : wideIds(given)) race.runWide(each, failoverOptions(given, "3000"));
        var method = new ArrayList<String>();
        if (CompanyRace.isNamed(given)) {
            int seconds = CompanyRace.seconds(given);
            race.runCompany(seconds, failover.hasPeer());
            InstalledLibrdkafka.version().ifPresent(it -> method.add(RaceMethod.ofCompany(size(given), seconds, it)));
        }
        if (!faults(given).isEmpty()) method.add(RaceMethod.FAILOVER);
        if (heats(given).stream().anyMatch(each -> each.rival() == Benchmark.Rival.LIBRDKAFKA)) {
            InstalledLibrdkafka.version().map(RaceMethod::ofLibrdkafka).ifPresent(method::add);
        }
        return method;
    }

    private static void checkDisk(Path out, long wantedBytes) throws IOException {
        if (Files.getFileStore(out).getUsableSpace() < wantedBytes) {
            throw Failure.of(Exit.FAILED, CODE,
                    "the benchmark needs " + Math.ceilDiv(wantedBytes, 1L << 30) + " GB of free space in " + out)
                    .hint("elsewhere", "moldau race --out DIRECTORY");
        }
    }

    private static void say(Terminal terminal, RaceLine line) {
        say(terminal, String.format(Locale.ROOT, "%7s  %s: %s; %s beside %s %s", line.ratioText(), line.section(),
                line.name(), RaceLine.figures(line.ours()), RaceLine.figures(line.theirs()), line.unit()));
        if (!line.note().isEmpty()) say(terminal, "         Note: " + line.note());
    }

    private static void say(Terminal terminal, String line) {
        terminal.out().println(line);
        terminal.out().flush();
    }

    private static Path cache(Terminal terminal) {
        String home = Path.of(System.getProperty("user.home"), ".cache").toString();
        return Path.of(terminal.environment().getOrDefault("XDG_CACHE_HOME", home), "moldau");
    }
}
