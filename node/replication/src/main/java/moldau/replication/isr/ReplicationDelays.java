package moldau.replication.isr;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The replication delays found by one scan of an event loop's partitions, summed per broker. [CopyTimes] fills it, and
/// [SlowBrokers] evaluates it.
public final class ReplicationDelays {
    /// At least this many followers must stop fetching before the leader is blamed. A single one proves nothing.
    private static final int WITNESSES_MIN = 2;
    /// A broker that is late for one partition in so many is taken to be slow for all.
    private static final int WIDE_ONE_IN = 4;

    private final SlowBrokers slow;
    private final long nowMs;
    private final Map<Integer, Tally> brokers = new TreeMap<>();
    private final Tally allFollowers;
    private final Tally load = new Tally(Slowness.LATE_MS_MIN);
    private final Set<Integer> silent = new TreeSet<>();
    private final Set<Integer> served = new TreeSet<>();
    private long silentMs;

    /// @param waitedMs how long a write has waited for a broker
    /// @param peerMs what the quickest other follower of its partition takes
    record Holdup(long waitedMs, long peerMs) {
        static final Holdup NONE = new Holdup(0, 0);

        Holdup orWorse(Holdup other) {
            return other.waitedMs > waitedMs ? other : this;
        }
    }

    /// Counts the writes that one broker stored in time or late.
    static final class Tally {
        private final long patienceMs;
        private int inTimeCount;
        private int usualCount;
        private long usualSumMs;
        private int lateCount;
        private long waitedMs;
        private Holdup holdup = Holdup.NONE;

        Tally(long patienceMs) {
            this.patienceMs = patienceMs;
        }

        void inTime(long tookMs) {
            inTimeCount++;
            // Keep slow writes out of the baseline, even if they count as in time because a peer was slow too.
            if (tookMs > Slowness.LATE_MS_MIN) return;
            usualCount++;
            usualSumMs += tookMs;
        }

        void late(long waitedMs) {
            lateCount++;
            this.waitedMs = Math.max(this.waitedMs, waitedMs);
        }

        /// Records that a late write delayed the acknowledgement to its producer.
        void heldUp(Holdup other) {
            holdup = holdup.orWorse(other);
        }

        /// No write is late before it has waited for so long.
        long patienceMs() {
            return patienceMs;
        }

        boolean hasInTime() {
            return inTimeCount > 0;
        }

        boolean hasLate() {
            return lateCount > 0;
        }

        boolean isWidelyLate() {
            return hasLate() && lateCount * WIDE_ONE_IN >= lateCount + inTimeCount;
        }

        /// The mean time of the ordinary writes; -1 if there were none.
        long usualMs() {
            return usualCount == 0 ? -1 : usualSumMs / usualCount;
        }

        /// The longest time that a late write has taken.
        long waitedMs() {
            return waitedMs;
        }

        Holdup holdup() {
            return holdup;
        }
    }

    public ReplicationDelays(SlowBrokers slow, long nowMs) {
        this.slow = slow;
        this.nowMs = nowMs;
        this.allFollowers = new Tally(slow.timeoutForAllFollowersMs());
    }

    long nowMs() {
        return nowMs;
    }

    long lagMsMax() {
        return slow.limits().lagMsMax();
    }

    Tally of(int broker) {
        return brokers.computeIfAbsent(broker, _ -> new Tally(slow.patienceMs(broker)));
    }

    long receivesUntilMs(int follower) {
        return slow.receivesUntilMs(follower);
    }

    boolean isSuspect(int broker) {
        return slow.suspects().contains(broker);
    }

    Map<Integer, Tally> brokers() {
        return brokers;
    }

    /// The writes of any follower, which show that the leader serves them.
    Tally ofAllFollowers() {
        return allFollowers;
    }

    /// The writes as the quickest follower of their partition stores them.
    Tally ofLoad() {
        return load;
    }

    /// A follower has stored a write in time, so the leader serves it.
    void served(int follower, long tookMs) {
        served.add(follower);
        allFollowers.inTime(tookMs);
    }

    /// A write has waited for `waitedMs`, and neither this follower nor any other of its partition fetches it.
    void silent(int follower, long waitedMs) {
        silent.add(follower);
        silentMs = Math.max(silentMs, waitedMs);
    }

    /// Ends the survey.
    ///
    /// @return [#ofAllFollowers], which is late if several followers are silent, and more than are served
    Tally concluded() {
        silent.removeAll(served);
        if (silent.size() >= WITNESSES_MIN && silent.size() > served.size()) {
            allFollowers.late(silentMs);
            allFollowers.heldUp(new Holdup(silentMs, silentMs));
        }
        return allFollowers;
    }
}
