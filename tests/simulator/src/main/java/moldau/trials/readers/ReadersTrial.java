package moldau.trials.readers;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.base.sim.Chance;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.trials.readers.OrdersReader.Kind;
import moldau.trials.readers.OrdersReader.State;
import moldau.trials.readers.OrdersTopic.Order;
import moldau.trials.twins.TwinTrial.Comparison;

/// Checks for one seed that groups and a queue get every record that is stored (I130), that a retention which nobody
/// has set deletes none that is still needed (I131), and that it does delete the others (I132).
///
/// A story is a row of steps. Records are written after each, and a node may crash in the middle of any.
public final class ReadersTrial {
    private static final int STEPS = 12;
    private static final int PARTITIONS_MAX = 6;
    private static final long SECOND = 1_000_000_000L;
    private static final int PATIENCE_SECONDS = 120;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final long RETENTION_MS = 7 * DAY_MS;
    /// With the ending, no group is stopped for the 90 days after which its offsets may go.
    private static final int DAYS_MAX = 60;
    private static final int FULL_PERCENT = 75;

    private final Universe universe;
    private final Chance chance;
    private final DefaultCluster cluster;
    private final OrdersTopic topic;
    private final List<OrdersReader> readers;
    private final List<String> story = new ArrayList<>();
    private final Map<String, Integer> reached = new TreeMap<>();
    /// The readers that have lost records to retention since their start.
    private final Set<Kind> overtaken = new HashSet<>();
    /// Retention knows of a queue in the partitions from which it has got a record.
    private final Set<Integer> knownToQueue = new HashSet<>();
    private boolean areDisksFull;
    private int days;

    private enum Step { ADD_PARTITIONS, RECREATE, PASS_DAYS, PASS_MORE_DAYS, INTERRUPT, INTERRUPT_ANOTHER, REPAIR }

    private static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1;

        final String invariant;

        Broken(String invariant, String what) {
            super(what);
            this.invariant = invariant;
        }
    }

    private ReadersTrial(long seed, Map<String, String> settings) {
        universe = new Universe(seed, Weather.CALM);
        chance = new Chance(seed, "readers", 0);
        cluster = new DefaultCluster(universe, 1 + chance.below(2), settings);
        topic = new OrdersTopic(universe, cluster);
        readers = Stream.of(Kind.values()).map(each -> new OrdersReader(universe, cluster, each)).toList();
    }

    public static Comparison run(long seed) {
        return run(seed, Map.of());
    }

    /// @param observer is shown the universe before any time passes in it
    public static Comparison run(long seed, Consumer<Universe> observer) {
        var trial = new ReadersTrial(seed, Map.of());
        observer.accept(trial.universe);
        return run(trial);
    }

    /// @param settings of the nodes, which may switch off what the invariants rest on
    static Comparison run(long seed, Map<String, String> settings) {
        return run(new ReadersTrial(seed, settings));
    }

    private static Comparison run(ReadersTrial trial) {
        String invariant = "";
        String what = "";
        try {
            trial.tell();
        } catch (Broken broken) {
            invariant = broken.invariant;
            what = broken.getMessage() + " after " + trial.story;
        }
        Universe universe = trial.universe;
        return new Comparison(
                invariant, what, universe.nowNanos(), universe.events(), universe.fingerprint(), trial.reached);
    }

    private void tell() {
        awaitWholeCluster();
        topic.create(1 + chance.below(2));
        readers.forEach(OrdersReader::start);
        awaitPositions();
        for (int i = 0; i < STEPS; i++) take(Step.values()[chance.below(Step.values().length)]);
        end();
    }

    private void take(Step step) {
        OrdersReader reader = readers.get(chance.below(readers.size()));
        // A group below the log's start needs a leader that answers within a second, as the manual says.
        boolean mayCrash = step != Step.REPAIR || !overtaken.contains(reader.kind);
        int victim = mayCrash && chance.below(3) == 0 ? 1 + chance.below(DefaultCluster.NODES) : 0;
        boolean crashesFirst = chance.below(2) == 0;
        if (step == Step.PASS_DAYS || step == Step.PASS_MORE_DAYS) awaitCheck();
        if (victim > 0 && crashesFirst) crash(victim);
        switch (step) {
            case ADD_PARTITIONS -> addPartitions();
            case RECREATE -> recreate();
            case PASS_DAYS, PASS_MORE_DAYS -> {
                if (days < DAYS_MAX) pass(1 + chance.below(9));
            }
            case INTERRUPT, INTERRUPT_ANOTHER -> interrupt(reader);
            case REPAIR -> repair(reader);
        }
        if (victim > 0 && !crashesFirst) crash(victim);
        write();
        if (victim > 0) {
            universe.run(chance.below(8) * SECOND);
            cluster.start(victim);
            awaitWholeCluster();
        }
        if (step == Step.PASS_DAYS || step == Step.PASS_MORE_DAYS) awaitCheck();
        awaitReaders();
    }

    private void crash(int node) {
        story.add("node " + node + " crashes");
        cluster.crash(node, chance.below(2) == 0);
        universe.run(chance.below(2) * chance.below(2_000) * (SECOND / 1_000));
    }

    private void addPartitions() {
        if (topic.partitionCount() >= PARTITIONS_MAX) return;
        topic.addPartitions(1 + chance.below(2));
        happened("partitions are added");
    }

    private void recreate() {
        boolean purges = chance.below(2) == 0;
        topic.delete(purges);
        universe.run(chance.below(2) * chance.below(8) * SECOND);
        topic.create(1 + chance.below(3));
        knownToQueue.clear();
        happened(purges ? "the topic is purged and recreated" : "the topic is recreated");
    }

    private void pass(int count) {
        days += count;
        story.add(count + " days pass");
        for (int id = 1; id <= DefaultCluster.NODES; id++) cluster.host(id).clock().jumpWall(count * DAY_MS);
    }

    private void interrupt(OrdersReader reader) {
        if (reader.state() != State.READING) return;
        if (chance.below(2) == 0) reader.stop();
        else reader.stick();
        happened(reader + " is " + reader.state());
    }

    /// A consumer that is overtaken while it reads goes by `auto.offset.reset`, so such a one is restarted.
    private void repair(OrdersReader reader) {
        if (reader.state() == State.READING) return;
        boolean isOvertaken = overtaken.remove(reader.kind);
        if (isOvertaken) count("a group goes on below the log's start");
        if (reader.state() == State.STUCK && !isOvertaken && chance.below(2) == 0) {
            reader.resume();
        } else {
            if (reader.state() == State.STUCK) reader.stop();
            reader.start();
        }
        story.add(reader + " reads again");
    }

    private void write() {
        long ageMs = chance.below(3) == 0 ? 30 * DAY_MS : 0;
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            for (int left = chance.below(3); left > 0; left--) topic.write(partition, ageMs);
        }
    }

    /// One reader is stuck until the wait for it ends, in one of the ways in which it can. Then nothing may be left.
    private void end() {
        for (OrdersReader each : readers) repair(each);
        for (int partition = 0; partition < topic.partitionCount(); partition++) topic.write(partition, 0);
        awaitReaders();
        OrdersReader last = readers.get(chance.below(readers.size()));
        last.stick();
        story.add(last + " is stuck for the ending");
        for (int partition = 0; partition < topic.partitionCount(); partition++) topic.write(partition, 0);
        awaitReaders();
        awaitCheck();
        pass(8);
        awaitCheck();
        switch (chance.below(3)) {
            case 0 -> {
                last.resume();
                happened("the wait ends because the records are read");
                awaitReaders();
            }
            case 1 -> {
                pass(7);
                happened("the wait ends by time");
            }
            default -> {
                areDisksFull = true;
                happened("the wait ends because the disks are full");
            }
        }
        await("I132", () -> "retention keeps " + topic.stored(), () -> topic.stored().isEmpty());
    }

    private void awaitWholeCluster() {
        await("I66", () -> "a node or a replica stays away", cluster::isWhole);
    }

    private void awaitPositions() {
        await("I63", () -> "a group gets no partitions",
                () -> readers.stream().allMatch(each -> each.hasPositions(topic.partitionCount())));
    }

    /// Lets every node check its retention.
    private void awaitCheck() {
        universe.run(TimeUnit.MILLISECONDS.toNanos(DefaultCluster.CHECK_MS) + SECOND);
        judgeDeletions();
        boolean isKept = topic.stored().stream().anyMatch(each -> ageMs(each) > RETENTION_MS
                && readers.stream().anyMatch(reader -> needs(reader, each)));
        if (isKept) count("an expired record is kept for a reader");
    }

    private void awaitReaders() {
        for (OrdersReader reader : readers) {
            if (reader.state() != State.READING) continue;
            await("I130", () -> reader + " has skipped " + missing(reader), () -> missing(reader).isEmpty());
            if (reader.kind == Kind.QUEUE) topic.stored().forEach(each -> knownToQueue.add(each.partition()));
        }
    }

    private List<Order> missing(OrdersReader reader) {
        return topic.stored().stream().filter(each -> !reader.hasGot(each)).toList();
    }

    private void await(String invariant, Supplier<String> otherwise, BooleanSupplier condition) {
        for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
            if (seconds == PATIENCE_SECONDS) throw new Broken(invariant, otherwise.get());
            // The files are so small that each deletion would make room again.
            if (areDisksFull) cluster.fillDisks(FULL_PERCENT);
            universe.run(SECOND);
            judgeDeletions();
        }
    }

    private void judgeDeletions() {
        for (Order order : topic.takeDeleted()) {
            count("retention has deleted a record");
            if (ageMs(order) <= RETENTION_MS) throw new Broken("I131", order + " is deleted within its week");
            for (OrdersReader reader : readers) {
                if (!reader.hasGot(order)) overtaken.add(reader.kind);
                if (needs(reader, order) && ageMs(order) <= 2 * RETENTION_MS && !areDisksFull) {
                    throw new Broken("I131", order + " is deleted before " + reader + " has read it");
                }
            }
        }
    }

    private boolean needs(OrdersReader reader, Order order) {
        return !reader.hasGot(order) && (reader.kind == Kind.QUEUE ? knownToQueue.contains(order.partition())
                : reader.state() != State.STOPPED);
    }

    private long ageMs(Order order) {
        return topic.wallMs() - order.arrivalWallMs();
    }

    private void happened(String what) {
        story.add(what);
        count(what);
    }

    private void count(String what) {
        reached.merge(what, 1, Integer::sum);
    }
}
