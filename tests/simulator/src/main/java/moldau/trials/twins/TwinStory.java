package moldau.trials.twins;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Chance;

/// What a seed draws for both of its runs. Each mishap is short enough for Kafka's timeouts to sit it out.
///
/// @param voters the first so many nodes are controllers too
/// @param isThrottled whether a replica outside the ISR may copy next to nothing
/// @param rebalances whether preferred leaders are elected every few seconds
/// @param smallReplicas the replication factor of the topic of [Habit#FEW_REPLICAS]
record TwinStory(int brokers, int voters, int loops, int minIsr, boolean flushes, boolean isThrottled,
        boolean rebalances, int smallReplicas, List<Habit> habits, List<Mishap> mishaps) {
    private static final int MISHAP_MS_MIN = 1_200;
    private static final int MISHAP_MS_MORE = 5_000;

    /// How a producer writes. Each has a topic of its own.
    enum Habit {
        IDEMPOTENT("all"),
        /// As librdkafka does by default.
        WITHOUT_IDEMPOTENCE("all"),
        ACKS_1("1"),
        ACKS_0("0"),
        /// It begins during the first mishap, so its topic is not pinned in time.
        LATE("1"),
        /// Nobody could replace its leaders early.
        FEW_REPLICAS("0");

        final String acks;

        Habit(String acks) {
            this.acks = acks;
        }
    }

    enum Kind { PAUSE, ISOLATE, CUT_ONE_WAY, HANG_LOOP, STALL_DISK, LIMP_DISK, FULL_LINK, CLOSE_CONNECTIONS }

    /// @param other a second node, or the index of an event loop
    /// @param calmMs until the next mishap
    record Mishap(Kind kind, int node, int other, int lastsMs, int calmMs) {}

    static TwinStory drawn(long seed) {
        var chance = new Chance(seed, "twins", 0);
        int brokers = chance.below(4) == 0 ? 4 : 3;
        var habits = new ArrayList<>(List.of(Habit.IDEMPOTENT, Habit.ACKS_1));
        for (Habit each : Habit.values()) if (!habits.contains(each) && chance.below(3) == 0) habits.add(each);
        var mishaps = new ArrayList<Mishap>();
        for (int left = 1 + chance.below(2); left > 0; left--) {
            Kind kind = chance.below(4) == 0 ? Kind.PAUSE : Kind.values()[chance.below(Kind.values().length)];
            int node = chance.below(brokers);
            mishaps.add(new Mishap(kind, 1 + node, 1 + (node + 1 + chance.below(brokers - 1)) % brokers,
                    MISHAP_MS_MIN + chance.below(MISHAP_MS_MORE), 1_000 + chance.below(3_000)));
        }
        return new TwinStory(brokers, chance.below(3) == 0 ? 1 : 3, 1 + chance.below(2), 1 + chance.below(2),
                chance.below(3) == 0, chance.below(3) == 0, chance.below(4) == 0, 1 + chance.below(2), habits, mishaps);
    }
}
