package moldau.cli.race;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// Measures how long clients wait when one of three nodes, or a consumer, fails. Each round has a new cluster, because
/// Moldau treats a node differently after an earlier failure. Apache's client and ours work on Moldau's cluster at the
/// same time, and both are compared with Apache's client on Apache Kafka.
final class FailoverRace {
    private static final String TOPIC = "failover";
    private static final int WARM_UP_MS = 10_000;
    private static final int PROBE_MS = 100;
    private static final long PATIENCE_NANOS = 180_000_000_000L;
    /// How long the follower is delayed. The time is fixed, because Apache Kafka never drops that follower from the
    /// ISR.
    private static final int LATE_SECONDS = 15;

    /// @param hasPeer whether Apache Kafka's nodes are measured too
    record Options(List<NodeHost> hosts, int partitions, boolean hasPeer) {}

    /// A client library, with the seconds that it has waited in each round, by what it waited for.
    private record Client(String name, String classPath, Map<String, List<Double>> waits) {
        Client(String name, String classPath) {
            this(name, classPath, new LinkedHashMap<>());
        }

        void add(String what, double seconds) {
            waits.computeIfAbsent(what, _ -> new ArrayList<>()).add(seconds);
        }
    }

    /// A load that runs in a process of its own.
    private record Running(Client client, LoadProcess process) {
        String ask(String question) throws IOException {
            return process.question(0, question);
        }

        double seconds(String question) throws IOException {
            return Double.parseDouble(ask(question));
        }
    }

    private final RaceFolder folder;
    private final Race.Size size;
    private final Options options;
    private final String ourLoads;
    private final String theirLoads;
    private final List<LoadProcess> processes = new ArrayList<>();

    FailoverRace(RaceFolder folder, Race.Size size, Options options, String ourLoads, String theirLoads) {
        this.folder = folder;
        this.size = size;
        this.options = options;
        this.ourLoads = ourLoads;
        this.theirLoads = theirLoads;
    }

    List<RaceLine> run(NodeFault fault, NodeSoftware apache) throws IOException, InterruptedException {
        List<Client> ours = List.of(new Client("Apache's client", theirLoads), new Client("Moldau's client", ourLoads));
        var theirs = new Client("Apache's client", theirLoads);
        for (int round = 0; round < size.rounds(); round++) {
            round(fault, NodeSoftware.moldau(), ours);
            if (options.hasPeer) round(fault, apache, List.of(theirs));
        }
        return ours.stream().flatMap(client -> client.waits.entrySet().stream().map(each -> new RaceLine(
                "Failover, " + client.name, Benchmark.Rival.BROKER.peer, fault.text + ": " + each.getKey(), "s",
                each.getValue(), theirs.waits.getOrDefault(each.getKey(), List.of()), ""))).toList();
    }

    private void round(NodeFault fault, NodeSoftware software, List<Client> clients)
            throws IOException, InterruptedException {
        try (var cluster = new RacedCluster(folder, software, options.hosts)) {
            cluster.start(fault == NodeFault.LATE_FOLLOWER);
            cluster.createTopic(TOPIC, options.partitions);
            int controller = cluster.activeController();
            int node = fault == NodeFault.KILL_CONTROLLER ? controller : controller % RacedCluster.NODES + 1;
            List<Running> writers = start(cluster, clients, "writer", "outage", "node=" + node);
            if (fault == NodeFault.KILL_CONSUMER) killConsumers(cluster, clients);
            else {
                warmUp(fault, cluster, writers);
                cluster.awaitInSync();
                if (cluster.activeController() != controller) throw new IOException("the active controller changed");
                for (Running each : writers) each.ask("begin");
                fail(fault, cluster, node, writers);
            }
            // On closing, each writer verifies that all its acknowledged records are in the topic.
            for (Running each : writers) each.process.closeLoad(0);
        } catch (Refused | Unreachable e) {
            throw new IOException("the cluster of " + software.name() + " failed: " + e.getMessage(), e);
        } finally {
            processes.forEach(LoadProcess::close);
            processes.clear();
        }
    }

    /// Warms up, and before a kill also waits for the JIT compilers. Failover after a kill is bound by CPU rather than
    /// by a timeout, so competing compiler threads would lengthen it.
    private static void warmUp(NodeFault fault, RacedCluster cluster, List<Running> writers)
            throws IOException, InterruptedException {
        Thread.sleep(WARM_UP_MS);
        if (fault != NodeFault.KILL && fault != NodeFault.KILL_CONTROLLER) return;
        var meters = new ArrayList<>(cluster.meters());
        writers.forEach(each -> meters.add(each.process.meter()));
        ProcessMeter.awaitWarm(meters);
    }

    /// Starts one process for each client, all with the same load.
    private List<Running> start(RacedCluster cluster, List<Client> clients, String role, String... load)
            throws IOException {
        var started = new ArrayList<Running>();
        for (Client each : clients) {
            String name = "client-" + started.size();
            var process = new LoadProcess(folder, name + "-" + role, each.classPath, LoadClasses.KAFKA_MAIN);
            processes.add(process);
            process.open(NodeSoftware.joined(List.of(load), "bootstrap.servers=" + cluster.bootstrapServers(),
                    "topic=" + TOPIC, "name=" + name));
            started.add(new Running(each, process));
        }
        return started;
    }

    private void fail(NodeFault fault, RacedCluster cluster, int node, List<Running> writers)
            throws IOException, InterruptedException {
        switch (fault) {
            case KILL, KILL_CONTROLLER -> {
                cluster.kill(node);
                measure(writers, false);
            }
            case PAUSE -> {
                cluster.signal(node, "STOP");
                measure(writers, true);
                cluster.signal(node, "CONT");
            }
            case CUT, CUT_ONE_WAY -> {
                cluster.host(node).cutOff(folder, fault == NodeFault.CUT);
                try {
                    measure(writers, true);
                } finally {
                    cluster.host(node).reconnect(folder);
                }
            }
            case LATE_FOLLOWER -> {
                cluster.relays().forEach(each -> each.delay(node));
                Thread.sleep(LATE_SECONDS * 1000L);
                for (Running each : writers) {
                    each.client.add("until p99 is back, of " + LATE_SECONDS + " s",
                            Math.min(LATE_SECONDS, each.seconds("slow")));
                }
                cluster.relays().forEach(FetchRelay::delayNobody);
            }
            case KILL_CONSUMER -> throw new IllegalArgumentException("no node fails in " + fault.id);
        }
    }

    /// @param isSilent whether the node keeps its connections, so that its own partitions wait longer than others
    private static void measure(List<Running> writers, boolean isSilent) throws IOException, InterruptedException {
        await(writers, "recovered");
        for (Running each : writers) {
            if (isSilent) {
                each.client.add("writes to partitions that it followed", each.seconds("followed"));
                each.client.add("writes to partitions that it led", each.seconds("led"));
            } else each.client.add("writes", Math.max(each.seconds("followed"), each.seconds("led")));
            each.client.add("commits of offsets", each.seconds("commits"));
            each.client.add("transactions", each.seconds("transactions"));
        }
    }

    private void killConsumers(RacedCluster cluster, List<Client> clients) throws IOException, InterruptedException {
        List<Running> victims = start(cluster, clients, "killed-member", "member");
        List<Running> survivors = start(cluster, clients, "member", "member");
        await(victims, "shares");
        await(survivors, "shares");
        Thread.sleep(WARM_UP_MS);
        for (Running each : survivors) each.ask("begin");
        victims.forEach(each -> each.process.close());
        await(survivors, "took-over");
        for (Running each : survivors) each.client.add("until another reads its partitions", each.seconds("waited"));
    }

    private static void await(List<Running> loads, String question) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        for (Running each : loads) {
            while (!Boolean.parseBoolean(each.ask(question))) {
                if (System.nanoTime() - beganNanos > PATIENCE_NANOS) {
                    throw new IOException(each.client.name + " did not go on within three minutes");
                }
                Thread.sleep(PROBE_MS);
            }
        }
    }
}
