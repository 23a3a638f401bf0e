package moldau.cli.race;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Measures the longest write to one topic while all segments of another reach their age together, on one node.
record RollRace(RaceFolder folder, int rounds, FailoverRace.Options options, String loads) {
    static final String ID = "wide-rolls";

    /// One system's longest writes, in milliseconds.
    private record Figures(List<Double> healthy, List<Double> rolling) {
        Figures() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    List<RaceLine> run(RacedNode moldau, RacedNode apache) throws IOException, InterruptedException {
        Figures ours = measure(moldau);
        Figures theirs = options.hasPeer() ? measure(apache) : new Figures();
        RaceLine healthy = line("another topic's longest write without rolls", ours.healthy, theirs.healthy);
        RaceLine rolling = line("the same until all segments have rolled", ours.rolling, theirs.rolling);
        return List.of(healthy, rolling, rolling.dividedBy(healthy, "with rolls, beside without"));
    }

    private RaceLine line(String name, List<Double> ours, List<Double> theirs) {
        return new RaceLine("Rolls of " + options.partitions() + " segments", Benchmark.Rival.BROKER.peer, name, "ms",
                ours, theirs, "");
    }

    private Figures measure(RacedNode node) throws IOException, InterruptedException {
        var figures = new Figures();
        try (var load = new LoadProcess(folder, ID, loads, LoadClasses.KAFKA_MAIN)) {
            node.secondsToFirstRecord(true);
            load.open(List.of(ID, "bootstrap.servers=" + node.address(false), "folder=" + node.dataFolder(),
                    "partitions=" + options.partitions(), "bytes=100"));
            load.question(0, "healthy");
            // The healthy rounds come first, because a node goes on flushing after its rolls.
            for (int i = 0; i < rounds; i++) figures.healthy.add(Double.parseDouble(load.question(0, "healthy")));
            for (int i = 0; i < rounds; i++) figures.rolling.add(Double.parseDouble(load.question(0, "rolling")));
        } finally {
            node.kill();
        }
        return figures;
    }
}
