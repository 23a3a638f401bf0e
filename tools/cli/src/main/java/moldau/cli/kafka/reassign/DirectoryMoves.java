package moldau.cli.kafka.reassign;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.TopicPartition;
import moldau.client.common.TopicPartitionReplica;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.client.net.Wait;
import moldau.wire.Errors;

/// The part of `kafka-reassign-partitions.sh` that moves replicas between the directories of their
/// brokers (KIP-113): what stands in a file's `log_dirs`.
final class DirectoryMoves {
    private static final long RETRY_MS = 100;

    private final PrintStream out;
    private final AdminLogDirs logDirs;
    private final SortedMap<Replica, String> wanted = new TreeMap<>();

    /// One replica, as the tool writes it.
    private record Replica(TopicPartition partition, int broker) implements Comparable<Replica> {
        private static final Comparator<Replica> ORDER =
                Comparator.comparingInt(Replica::broker).thenComparing(Replica::partition);

        @Override
        public int compareTo(Replica other) {
            return ORDER.compare(this, other);
        }

        @Override
        public String toString() {
            return partition + "-" + broker;
        }
    }

    /// Where a replica is.
    ///
    /// @param current null if no directory that can be used has it
    /// @param future where it goes; null if it stays
    private record Place(String current, String future) {}

    DirectoryMoves(PrintStream out, AdminLogDirs logDirs, ReassignmentFile file) {
        this.out = out;
        this.logDirs = logDirs;
        file.directories().forEach((partition, of) ->
                of.forEach((broker, directory) -> wanted.put(new Replica(partition, broker), directory)));
    }

    /// Has them begun. A replica that comes from another broker may not be there yet.
    void begin(long timeoutMs) {
        begin(wanted, timeoutMs);
    }

    private void begin(SortedMap<Replica, String> moves, long timeoutMs) {
        var pending = new TreeMap<>(moves);
        Wait wait = Wait.inRealTime().upTo(timeoutMs).every(RETRY_MS);
        while (true) {
            ask(pending);
            if (pending.isEmpty()) return;
            if (!wait.again()) {
                throw failed("Timed out before log directory move" + Reassignment.plural(pending.size())
                        + " could be started for: " + Reassignment.comma(pending.keySet()));
            }
        }
    }

    /// Takes away what has begun.
    private void ask(SortedMap<Replica, String> pending) {
        var moves = new LinkedHashMap<TopicPartitionReplica, String>();
        pending.forEach((it, directory) -> moves.put(
                new TopicPartitionReplica(it.partition().topic(), it.partition().partition(), it.broker()), directory));
        var errors = logDirs.move(moves).await();
        for (TopicPartitionReplica each : moves.keySet()) {
            var replica = new Replica(new TopicPartition(each.topic(), each.partition()), each.brokerId());
            if (errors.get(each) == Errors.NONE) {
                out.println("Successfully started moving log directory to " + pending.remove(replica)
                        + " for replica " + replica.partition() + " with broker " + replica.broker() + " ");
            } else if (errors.get(each) != Errors.REPLICA_NOT_AVAILABLE) {
                throw failed("Failed to alter dir for " + replica);
            }
        }
    }

    private static Failure failed(String why) {
        return Failure.of(Exit.FAILED, "", why);
    }

    private Map<Replica, Place> places() {
        var found = new HashMap<Replica, Place>();
        List<Integer> brokers = wanted.keySet().stream().map(Replica::broker).distinct().toList();
        var described = logDirs.describe(brokers).await();
        for (int broker : brokers) {
            for (var directory : described.get(broker)) {
                for (var topic : directory.topics()) {
                    for (var row : topic.partitions()) {
                        var replica = new Replica(new TopicPartition(topic.name(), row.partitionIndex()), broker);
                        Place before = found.getOrDefault(replica, new Place(null, null));
                        found.put(replica, row.isFutureKey() ? new Place(before.current(), directory.logDir())
                                : new Place(directory.logDir(), before.future()));
                    }
                }
            }
        }
        return found;
    }

    /// Tells how far they are.
    ///
    /// @return whether some are not done
    boolean verify() {
        if (wanted.isEmpty()) {
            out.println();
            return false;
        }
        Map<Replica, Place> places = places();
        boolean[] underWay = {false};
        wanted.forEach((replica, directory) -> {
            Place at = places.getOrDefault(replica, new Place(null, null));
            underWay[0] |= at.future() != null;
            out.println(state(replica, directory, at));
        });
        return underWay[0];
    }

    private static String state(Replica replica, String directory, Place at) {
        String name = "Partition " + replica.partition();
        String broker = " on broker " + replica.broker();
        if (at.current() == null) {
            return name + " is not found in any live log dir" + broker
                    + ". There is likely an offline log directory on the broker.";
        }
        if (at.future() != null) {
            return at.future().equals(directory) ? "Reassignment of replica " + replica + " is still in progress."
                    : name + broker + " is being moved to log dir " + at.future() + " instead of " + directory + ".";
        }
        return at.current().equals(directory) ? "Reassignment of replica " + replica + " completed successfully."
                : name + broker + " is not being moved from log dir " + at.current() + " to " + directory + ".";
    }

    /// Calls off those that are under way.
    void cancel(long timeoutMs) {
        Map<Replica, Place> places = wanted.isEmpty() ? Map.of() : places();
        var back = new TreeMap<Replica, String>();
        for (Replica each : wanted.keySet()) {
            Place at = places.get(each);
            if (at != null && at.current() != null && at.future() != null) back.put(each, at.current());
        }
        if (back.isEmpty()) out.print("None of the specified partition moves are active.");
        else begin(back, timeoutMs);
    }
}
