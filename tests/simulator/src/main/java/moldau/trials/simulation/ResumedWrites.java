package moldau.trials.simulation;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;

/// Writes to every partition ten times a second, and checks that writes go on soon after a single fault, while it lasts
/// and when its victim comes back (I97). Meanwhile no partition has fewer than two in-sync replicas (I99).
final class ResumedWrites implements FocusScenario {
    /// How long after each kind of fault all records that have waited are acknowledged.
    static final Map<FaultKind, Integer> BOUNDS_MS = bounds();
    /// How long a record may take at other times. It is less than a slow node needs.
    private static final int USUAL_MS = 700;
    private static final long MILLISECOND = 1_000_000L;

    private final Stage stage;
    private final Cluster cluster;
    private final TopicWriter writer;
    /// Null in a run without its fault.
    private final Fault fault;
    /// As the trace has them.
    private List<String> leaders = List.of();
    private boolean isQuiet;

    ResumedWrites(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.writer = new TopicWriter(stage, Stage.topic(0), 1024);
        this.fault = stage.plan().faults().isEmpty() ? null : stage.plan().faults().getFirst();
    }

    private static Map<FaultKind, Integer> bounds() {
        var bounds = new EnumMap<FaultKind, Integer>(FaultKind.class);
        for (FaultKind ends : List.of(FaultKind.KILL, FaultKind.STOP)) bounds.put(ends, 1000);
        for (FaultKind silences : List.of(FaultKind.PAUSE, FaultKind.CUT_POWER, FaultKind.ISOLATE,
                FaultKind.ISOLATE_ONE_WAY)) {
            bounds.put(silences, 3000);
        }
        for (FaultKind slows : List.of(FaultKind.CUT_BOTH_WAYS, FaultKind.CUT_ONE_WAY, FaultKind.CUT_FROM_BROKERS,
                FaultKind.HANG_LOOP, FaultKind.STALL_DISK, FaultKind.LIMP_DISK)) {
            bounds.put(slows, 5000);
        }
        // The node has to report on itself, and to learn of its successors, over its slow network. A limping event loop
        // has no bound: while it leads nothing, its node is not suspected, and still serves some connections on it.
        bounds.put(FaultKind.DELAY, 10_000);
        return Collections.unmodifiableMap(bounds);
    }

    @Override
    public void start() {
        // The last seconds before the fault are enough to show the nodes what is usual.
        stage.universe().after(FailoverProfile.WARM_NANOS * 2 / 3, () -> writer.start(this::write));
    }

    private boolean write() {
        for (TopicPartition each : stage.partitions()) writer.send(each.partition(), null, 0, List.of());
        return !isQuiet || !isWhole(cluster.image());
    }

    private boolean isWhole(ClusterImage image) {
        return image != null && stage.partitions().stream().map(each -> partition(image, each))
                .allMatch(each -> each.isr().size() == each.replicas().size());
    }

    private static PartitionImage partition(ClusterImage image, TopicPartition name) {
        return image.topic(name.topic()).partition(name.partition());
    }

    @Override
    public void look() {
        long nowNanos = stage.universe().nowNanos();
        if (fault == null || nowNanos < fault.atNanos()) return;
        long sentNanos = writer.oldestUnheardNanos(nowNanos);
        long dueNanos = Math.max(fault.atNanos() + BOUNDS_MS.get(fault.kind()) * MILLISECOND,
                sentNanos + USUAL_MS * MILLISECOND);
        if (nowNanos - sentNanos > USUAL_MS * MILLISECOND) stage.says("a record waits");
        stage.verdict().check(nowNanos <= dueNanos, "I97", "a record that was sent at " + sentNanos / MILLISECOND
                + " ms is not acknowledged after " + fault);
        ClusterImage image = cluster.image();
        if (image == null) return;
        List<String> now = SteadyLeaders.leaders(stage, cluster, image);
        if (!now.equals(leaders)) stage.says("leaders: " + now);
        leaders = now;
        for (TopicPartition each : stage.partitions()) {
            PartitionImage partition = partition(image, each);
            if (partition.isr().size() < partition.replicas().size()) stage.reached().saw("a replica was out of sync");
            stage.verdict().check(partition.isr().size() >= 2, "I99",
                    each + " has only " + partition.isr() + " in sync after " + fault);
        }
    }

    @Override
    public void quiet() {
        isQuiet = true;
    }

    @Override
    public String whatIsMissing() {
        return writer.isDone() ? "" : "the steady writer waits for all replicas to be in sync";
    }
}
