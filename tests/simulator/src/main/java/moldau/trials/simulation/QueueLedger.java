package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/// The jobs of a queue, and what became of them. The jobs of a key never go backwards (I68), no job comes before its
/// time or again after it was accepted, and each is worked on or becomes a dead letter (I69).
///
/// Deliveries are noted where the leader makes them, because a worker that is paused sees an old one late. A deposed
/// leader may go on delivering for a while, so they are in the order of leader epochs first and of time second. They
/// are judged at the end, when it is known which job is at which offset.
final class QueueLedger {
    private final Verdict verdict;
    /// By partition, up to where somebody asked to delete the jobs.
    private final IntToLongFunction deletedTo;
    private final Map<Long, Job> jobs = new HashMap<>();
    private final Map<Place, Job> placed = new TreeMap<>();
    private final Set<Place> finished = new HashSet<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    /// The newest leader epoch in which a job was delivered.
    private final Map<Place, Integer> deliveredIn = new HashMap<>();
    /// From this leader epoch on it is known that a job was accepted.
    private final Map<Place, Integer> acceptedIn = new HashMap<>();

    /// @param number as in the [Ledger]
    /// @param key null for none
    /// @param dueMs the time in its header, or 0
    /// @param isPoison whether no worker can do it
    record Job(long number, String key, long dueMs, boolean isPoison) {}

    /// Where a job is in the topic.
    record Place(int partition, long offset) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            return partition != other.partition ? partition - other.partition : Long.compare(offset, other.offset);
        }

        @Override
        public String toString() {
            return "offset " + offset + " of " + JobQueue.TOPIC + "-" + partition;
        }
    }

    private record Delivery(Place place, int leaderEpoch, long wallMs) {}

    private record Key(int partition, String key) {}

    QueueLedger(Verdict verdict, IntToLongFunction deletedTo) {
        this.verdict = verdict;
        this.deletedTo = deletedTo;
    }

    void sending(Job job) {
        jobs.put(job.number, job);
    }

    /// The sender or a worker has learnt where a job is.
    Job found(long number, Place place) {
        Job job = jobs.get(number);
        placed.put(place, job);
        return job;
    }

    /// A leader gives a job to a worker.
    ///
    /// @param wallMs by the leader's clock
    void delivered(Place place, int leaderEpoch, long wallMs) {
        deliveries.add(new Delivery(place, leaderEpoch, wallMs));
        deliveredIn.merge(place, leaderEpoch, Math::max);
        if (leaderEpoch >= acceptedIn.getOrDefault(place, Integer.MAX_VALUE)) {
            verdict.broken("I69", place + " is delivered again, though a worker was told that it is accepted");
        }
    }

    /// A worker has done a job, and will try to say so.
    void worked(Place place) {
        finished.add(place);
    }

    /// A worker was told that its acceptance of a job counts.
    void accepted(Place place) {
        acceptedIn.putIfAbsent(place, deliveredIn.get(place));
    }

    /// @param number of the job that the letter has a copy of; negative if it has none
    void deadLetter(Place place, long number) {
        finished.add(place);
        verdict.check(deliveredIn.containsKey(place), "I69", place + " is a dead letter, and was never delivered");
        Job job = placed.get(place);
        boolean isCopy = job == null || job.number == number || number < 0 && isDeleted(place);
        verdict.check(isCopy, "I69", "the dead letter of " + place + " has job " + number + " instead of " + job);
    }

    /// The jobs that nobody has asked to delete, in their order.
    List<Place> kept() {
        return placed.keySet().stream().filter(each -> !isDeleted(each)).toList();
    }

    /// Names a job that is neither done, nor a dead letter, nor deleted; empty if there is none.
    String whatIsMissing() {
        for (Place each : kept()) {
            if (finished.contains(each)) continue;
            return "I69: " + each + " is neither done nor a dead letter: " + placed.get(each)
                    + (deliveredIn.containsKey(each) ? "" : " was never delivered");
        }
        return "";
    }

    private boolean isDeleted(Place place) {
        return place.offset < deletedTo.applyAsLong(place.partition);
    }

    /// Judges all deliveries so far.
    void audit() {
        var newest = new HashMap<Key, Place>();
        // The sort is stable.
        for (Delivery each : deliveries.stream().sorted(Comparator.comparingInt(Delivery::leaderEpoch)).toList()) {
            Job job = placed.get(each.place);
            if (job == null) continue;
            if (each.wallMs < job.dueMs) {
                verdict.broken("I69", each.place + " was delivered " + (job.dueMs - each.wallMs) + " ms early");
            }
            // A deleted job frees its key, and may be back if a crash makes the log forget its start.
            if (job.key == null || isDeleted(each.place)) continue;
            Place before = newest.put(new Key(each.place.partition, job.key), each.place);
            if (before != null && before.offset > each.place.offset) {
                verdict.broken("I68", each.place + " was delivered in leader epoch " + each.leaderEpoch
                        + ", after offset " + before.offset + " of the same key " + job.key);
            }
        }
    }
}
