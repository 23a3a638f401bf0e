package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import moldau.cli.race.Heat.Rival;
import moldau.cli.race.Heat.Unit;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// Runs the heats: on both sides in turn, round after round, so that what else the machine does hits both.
final class Race {
    private static final String NODE = "Node";
    private static final String MEGABYTES = "MB resident";
    private static final int RETRY_MS = 10;
    private static final int IDLE_MS = 3000;
    /// A broker rests when it uses less than a tenth of a core for so long.
    private static final int REST_MS = 200;
    private static final int RESTS_AWAITED_MAX = 15;

    /// @param rounds that count, after `warmUps` that do not
    /// @param scale of the counts of the heats
    record Size(int warmUps, int rounds, double scale) {
        static final Size QUICK = new Size(1, 3, 1);
        static final Size FULL = new Size(2, 5, 3);
    }

    /// A load, what it is told, and the process whose CPU counts.
    private record Side(LoadProcess load, List<String> words, ProcessMeter measured) {}

    private final RaceFolder folder;
    private final PeerJars peers;
    private final Size size;
    private final Consumer<RaceLine> onLine;
    private final List<RaceLine> lines = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private final RaceKeys keys;
    private final RacedNode ours;
    private final RacedNode theirs;
    private final String ourLoads;
    private final String theirLoads;
    private boolean hasFailures;

    Race(RaceFolder folder, PeerJars peers, Size size, Consumer<RaceLine> onLine)
            throws IOException, InterruptedException {
        this.folder = folder;
        this.peers = peers;
        this.size = size;
        this.onLine = onLine;
        keys = RaceKeys.made(folder);
        ours = RacedNode.moldau(folder, keys);
        theirs = RacedNode.apache(folder, keys, peers);
        ourLoads = LoadClasses.forMoldau(folder, peers);
        theirLoads = LoadClasses.forApache(folder, peers);
    }

    List<RaceLine> lines() {
        return lines;
    }

    /// Why heats have no line.
    List<String> leftOut() {
        return leftOut;
    }

    boolean hasFailures() {
        return hasFailures;
    }

    /// @param racesNodes whether starts and memory of the nodes are wanted
    void run(List<Heat> heats, boolean racesNodes) throws IOException, InterruptedException {
        List<Heat> ofBrokers = of(heats, Rival.BROKER);
        double ourStart = secondsToFirstRecord(ours, true);
        if (racesNodes || !ofBrokers.isEmpty()) {
            double theirStart = secondsToFirstRecord(theirs, true);
            if (racesNodes) nodes(ourStart, theirStart);
        }
        libraries(of(heats, Rival.CLIENT));
        libraries(of(heats, Rival.STREAMS));
        for (Heat each : of(heats, Rival.RABBIT)) rabbit(each);
        if (ofBrokers.isEmpty()) return;
        try (var client = new LoadProcess(folder, "client-of-brokers", theirLoads, LoadClasses.KAFKA_MAIN)) {
            if (!runAll(ofBrokers, each -> run(each, new Side(client, words(each, ours), ours.meter()),
                    new Side(client, words(each, theirs), theirs.meter())))) return;
        }
        if (racesNodes) ofNodes("peak memory under load", MEGABYTES, ours.meter().peakMb(), theirs.meter().peakMb());
    }

    private static List<Heat> of(List<Heat> heats, Rival rival) {
        return heats.stream().filter(each -> each.rival() == rival).toList();
    }

    private void nodes(double ourStart, double theirStart) throws IOException, InterruptedException {
        ofNodes("from no data to the first record", "s", ourStart, theirStart);
        ours.stop();
        theirs.stop();
        ofNodes("the same at a restart", "s", secondsToFirstRecord(ours, false), secondsToFirstRecord(theirs, false));
        Thread.sleep(IDLE_MS);
        ofNodes("memory at rest", MEGABYTES, ours.meter().residentMb(), theirs.meter().residentMb());
    }

    private void ofNodes(String name, String unit, double our, double their) {
        add(new RaceLine(NODE, Rival.BROKER.peer, name, unit, List.of(our), List.of(their), ""));
    }

    private static double secondsToFirstRecord(RacedNode node, boolean isNew) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        if (isNew) node.format();
        node.start();
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", node.address(false), "linger.ms", 0,
                "retry.backoff.ms", RETRY_MS, "retry.backoff.max.ms", RETRY_MS),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("first", "record")).get();
            return (System.nanoTime() - beganNanos) / 1e9;
        } catch (ExecutionException e) {
            throw new IOException("the node at " + node.address(false) + " did not accept a record: " + e.getMessage(),
                    e);
        }
    }

    private void libraries(List<Heat> heats) throws IOException, InterruptedException {
        if (heats.isEmpty()) return;
        Rival rival = heats.getFirst().rival();
        try (var our = new LoadProcess(folder, "moldau-" + rival.section, ourLoads, LoadClasses.KAFKA_MAIN);
                var their = new LoadProcess(folder, "kafka-" + rival.section, theirLoads, LoadClasses.KAFKA_MAIN)) {
            if (!runAll(heats, each -> run(each, new Side(our, words(each, ours), our.meter()),
                    new Side(their, words(each, ours), their.meter())))) return;
            add(new RaceLine(rival.section, rival.peer, "the most memory in all these", MEGABYTES,
                    List.of(our.meter().peakMb()), List.of(their.meter().peakMb()), ""));
        }
    }

    private void rabbit(Heat heat) throws InterruptedException {
        Optional<Path> script = RabbitNode.installed();
        if (script.isEmpty() || peers.jar(LoadClasses.RABBIT_JAR).isEmpty()) {
            leftOut.add(heat.id() + ": " + (script.isEmpty() ? "RabbitMQ is not installed"
                    : "RabbitMQ's amqp-client is not among the jars of --kafka"));
            return;
        }
        runAll(List.of(heat), _ -> {
            try (var rabbit = new RabbitNode(folder, script.get());
                    var our = new LoadProcess(folder, "client-of-moldau", theirLoads, LoadClasses.KAFKA_MAIN);
                    var their = new LoadProcess(folder, "client-of-rabbitmq", theirLoads, LoadClasses.RABBIT_MAIN)) {
                run(heat, new Side(our, words(heat, ours), ours.meter()),
                        new Side(their, words(heat, rabbit.address()), rabbit.meter()));
            }
        });
    }

    private interface Running {
        void run(Heat heat) throws IOException, InterruptedException;
    }

    /// A heat that fails takes its process with it, and so those that would have followed there.
    ///
    /// @return whether all ran
    private boolean runAll(List<Heat> heats, Running running) throws InterruptedException {
        for (int i = 0; i < heats.size(); i++) {
            try {
                running.run(heats.get(i));
            } catch (IOException e) {
                hasFailures = true;
                leftOut.add(String.join(", ", heats.stream().skip(i).map(Heat::id).toList()) + ": " + e.getMessage());
                return false;
            }
        }
        return true;
    }

    private List<String> words(Heat heat, RacedNode node) throws IOException {
        return words(heat, node.address(heat.load().contains(Heat.TLS)));
    }

    private List<String> words(Heat heat, String address) throws IOException {
        var words = new ArrayList<>(heat.load());
        words.addAll(List.of("bootstrap.servers=" + address, "folder=" + folder.folder("state")));
        if (words.contains(Heat.TLS)) words.addAll(keys.ofClient());
        return words;
    }

    private void run(Heat heat, Side our, Side their) throws IOException, InterruptedException {
        int count = Math.max(1, (int) (heat.count() * size.scale()));
        int ourLoad = our.load().open(our.words());
        int theirLoad = their.load().open(their.words());
        var ourFigures = new ArrayList<Double>();
        var theirFigures = new ArrayList<Double>();
        for (int round = -size.warmUps(); round < size.rounds(); round++) {
            if (round == 0) awaitRest(our.measured(), their.measured());
            double ourFigure = figure(heat, count, our.load().round(ourLoad, count, our.measured()));
            double theirFigure = figure(heat, count, their.load().round(theirLoad, count, their.measured()));
            if (round < 0) continue;
            ourFigures.add(ourFigure);
            theirFigures.add(theirFigure);
        }
        var line = new RaceLine(heat.rival().section, heat.rival().peer, heat.name(), heat.unit().text,
                ourFigures, theirFigures, "");
        if (line.ratio() > RaceLine.GOAL && heat.unit() != Unit.P99) {
            line = line.profiled(RaceProfile.of(folder, heat.id(), our.measured(),
                    () -> our.load().round(ourLoad, count, our.measured()).cpu()));
        }
        our.load().closeLoad(ourLoad);
        their.load().closeLoad(theirLoad);
        add(line);
    }

    private static double figure(Heat heat, int count, LoadProcess.Round round) {
        return heat.unit() == Unit.P99 ? round.figure() : round.cpu().nanos() / heat.unit().nanos / count;
    }

    /// What the heat before has left to do, such as deleting its topics, is not to count for this one.
    private static void awaitRest(ProcessMeter one, ProcessMeter other) throws IOException, InterruptedException {
        for (int i = 0; i < RESTS_AWAITED_MAX; i++) {
            long beforeNanos = one.cpu().nanos() + other.cpu().nanos();
            Thread.sleep(REST_MS);
            if (one.cpu().nanos() + other.cpu().nanos() - beforeNanos <= REST_MS * 1_000_000L / 10) return;
        }
    }

    private void add(RaceLine line) {
        lines.add(line);
        onLine.accept(line);
    }
}
