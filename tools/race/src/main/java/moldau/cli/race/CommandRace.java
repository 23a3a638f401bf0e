package moldau.cli.race;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;

/// Times the commands and the REST proxy beside the programs that people use instead, all against one node of ours.
/// Every round has new records, so that nothing can be tuned to one file.
final class CommandRace {
    static final String ID = "commands";

    private static final String SOURCE = "source";
    private static final String TARGET = "target";
    private static final int PARTITIONS = 3;

    /// The figures of one job, with one of each round.
    private record Figures(List<Double> ours, List<Double> theirs) {
        Figures() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    private interface Work {
        /// Returns the CPU seconds that it took outside the node.
        double run() throws IOException, InterruptedException;
    }

    private final RaceFolder folder;
    private final CommandOptions options;
    private final int rounds;
    private final RaceResults results;
    private final CommandShell shell;
    private final String proxy;
    private final RacedNode node;
    private final Map<CommandPeer, String> versions = new EnumMap<>(CommandPeer.class);
    /// What the other programs' lines have cost in this round, because two jobs may have the same line.
    private final Map<String, Double> theirSeconds = new HashMap<>();

    CommandRace(RaceFolder folder, CommandOptions options, int rounds, RaceResults results)
            throws IOException, InterruptedException {
        this.folder = folder;
        this.options = options;
        this.rounds = rounds;
        this.results = results;
        shell = new CommandShell(folder);
        int[] ports = RaceFolder.freePorts(2);
        proxy = "http://127.0.0.1:" + ports[0];
        String registry = "http://127.0.0.1:" + ports[1];
        node = RacedNode.moldauWithServices(folder, RaceKeys.made(folder), proxy, registry);
        node.secondsToFirstRecord(true);
        for (int each : ports) node.awaitPort(each);
        shell.export("MOLDAU_BROKERS", node.address(false));
        shell.export("MOLDAU_REGISTRY", registry);
    }

    /// Returns the sentences that say how the figures came about.
    List<String> run() throws IOException, InterruptedException {
        findPeers();
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.address(false)))) {
            for (SampleShape each : options.shapes()) {
                try {
                    race(admin, each).forEach(results::add);
                } catch (IOException e) {
                    results.fail(ID + " with " + each.id() + " records", e.getMessage());
                }
            }
        }
        node.kill();
        RaceFolder.delete(node.dataFolder());
        RaceFolder.delete(shell.directory());
        return RaceMethod.ofCommands(rounds, versions);
    }

    private void findPeers() throws IOException, InterruptedException {
        var wanted = EnumSet.noneOf(CommandPeer.class);
        options.jobs().forEach(each -> wanted.addAll(each.peers));
        options.proxyJobs().forEach(each -> wanted.addAll(each.counterpart.peers));
        for (CommandPeer each : wanted) {
            shell.printedBy(each.versionLine).ifPresentOrElse(version -> versions.put(each, version),
                    () -> results.leaveOut(each.text, "it is not installed, as `" + each.versionLine + "` shows"));
        }
    }

    private List<RaceLine> race(ClusterAdmin admin, SampleShape shape) throws IOException, InterruptedException {
        var figures = new LinkedHashMap<String, Figures>();
        for (int round = 0; round < rounds; round++) {
            SampleFiles files = prepare(admin, shape, shape.id() + "-" + round);
            for (CommandJob each : options.jobs()) {
                if (each.needsFlatRecords() && !files.isFlat()) continue;
                run(admin, each, files, figures.computeIfAbsent(name(each.text, each), _ -> new Figures()));
            }
            for (ProxyJob each : options.proxyJobs()) {
                run(admin, each, files, figures.computeIfAbsent(name(each.text, each.counterpart), _ -> new Figures()));
            }
        }
        String section = String.format(Locale.ROOT, "Commands, %,d records with %s", options.records(shape),
                shape.description);
        return figures.entrySet().stream().map(each -> new RaceLine(section, "the other programs", each.getKey(),
                "s of CPU", each.getValue().ours, each.getValue().theirs, "")).toList();
    }

    private static String name(String text, CommandJob job) {
        return text + ", beside " + job.peers.stream().map(each -> each.text).collect(joining(" and "));
    }

    /// Makes the files, the subjects and the topic `source` of a round.
    private SampleFiles prepare(ClusterAdmin admin, SampleShape shape, String round)
            throws IOException, InterruptedException {
        var random = new SplittableRandom();
        var files = SampleFiles.write(shell.directory(), shape.type(random), options.records(shape), random);
        theirSeconds.clear();
        renew(admin, SOURCE);
        shell.export("AVRO_SUBJECT", round + "-avro");
        shell.export("PROTOBUF_SUBJECT", round + "-protobuf");
        shell.cpuSeconds("moldau schema add \"$AVRO_SUBJECT\" " + SampleFiles.AVRO
                + " && moldau schema add \"$PROTOBUF_SUBJECT\" " + SampleFiles.PROTOBUF
                + " && moldau produce " + SOURCE + " " + SampleFiles.LINES);
        return files;
    }

    private void run(ClusterAdmin admin, CommandJob job, SampleFiles files, Figures figures)
            throws IOException, InterruptedException {
        clear(admin);
        figures.ours.add(shell.cpuSeconds(job.ours));
        switch (job.outcome) {
            case SENT -> check(job.text, stored(admin), files.records());
            case LINES -> check(job.text, shell.printedLines(), files.records());
            case ROWS -> check(job.text, shell.printedLines() - 1, files.records());
            case LARGE_ORDERS -> check(job.text, shell.printedLines(), files.largeOrders());
            case FILE -> { }
        }
        if (!versions.keySet().containsAll(job.peers)) return;
        if (!theirSeconds.containsKey(job.theirs)) {
            clear(admin);
            theirSeconds.put(job.theirs, shell.cpuSeconds(job.theirs));
        }
        figures.theirs.add(theirSeconds.get(job.theirs));
    }

    /// The proxy is a part of the node, so the node's CPU counts on both sides.
    private void run(ClusterAdmin admin, ProxyJob job, SampleFiles files, Figures figures)
            throws IOException, InterruptedException {
        clear(admin);
        figures.ours.add(withNode(() -> {
            long done = switch (job) {
                case PRODUCE -> {
                    ProxyJob.produce(proxy, shell.directory().resolve(SampleFiles.LINES));
                    yield stored(admin);
                }
                case CONSUME -> ProxyJob.consume(proxy);
            };
            check(job.text, done, files.records());
            return 0;
        }));
        if (!versions.keySet().containsAll(job.counterpart.peers)) return;
        clear(admin);
        figures.theirs.add(withNode(() -> shell.cpuSeconds(job.counterpart.theirs)));
    }

    private double withNode(Work work) throws IOException, InterruptedException {
        ProcessMeter.Cpu before = node.meter().cpu();
        return work.run() + node.meter().cpu().since(before).nanos() / 1e9;
    }

    private static void check(String job, long done, long expected) throws IOException {
        if (done != expected) throw new IOException(job + " gave " + done + " records instead of " + expected);
    }

    /// Removes what the last job has left, so that the next one neither pays for that nor finds its work done.
    private void clear(ClusterAdmin admin) throws IOException, InterruptedException {
        shell.cpuSeconds("rm -rf out.* \"$XDG_STATE_HOME\"");
        renew(admin, TARGET);
        ProcessMeter.awaitRest(List.of(node.meter()));
    }

    private static void renew(ClusterAdmin admin, String topic) {
        if (admin.topics().list().stream().anyMatch(each -> each.name().equals(topic))) admin.topics().delete(topic);
        admin.topics().create(new TopicSpec(topic, PARTITIONS, (short) 1, Map.of()), false);
    }

    private static long stored(ClusterAdmin admin) {
        return admin.offsets().at(admin.topics().partitions(TARGET), AdminOffsets.LATEST).values().stream()
                .mapToLong(each -> each).sum();
    }
}
