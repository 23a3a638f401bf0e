package moldau.balance.plan;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// The settings of the planner and the balancer. The broker declares and validates them. They have defaults here too,
/// because the commands also work with Apache Kafka's brokers.
///
/// @param drained the brokers that `moldau broker drain` has emptied
/// @param removed the brokers that `moldau broker remove` has emptied while they were running
public record BalancePolicy(
        Mode mode, long lostBrokerMs, long delayMs, long imbalanceMs, long bytesPerSecond, int movesPerBroker,
        int diskPercent, Set<Integer> drained, Set<Integer> removed) {

    public static final String MODE = "moldau.balance";
    public static final String LOST_BROKER_MS = "moldau.balance.lost.broker.ms";
    public static final String DELAY_MS = "moldau.balance.delay.ms";
    public static final String IMBALANCE_MS = "moldau.balance.imbalance.ms";
    public static final String BYTES_PER_SECOND = "moldau.balance.bytes.per.second";
    public static final String MOVES_PER_BROKER = "moldau.balance.moves.per.broker";
    public static final String DISK_PERCENT = "moldau.balance.disk.percent";
    public static final String DRAINED = "moldau.balance.drained.brokers";
    public static final String REMOVED = "moldau.balance.removed.brokers";
    public static final List<String> KEYS = List.of(MODE, LOST_BROKER_MS, DELAY_MS, IMBALANCE_MS, BYTES_PER_SECOND,
            MOVES_PER_BROKER, DISK_PERCENT, DRAINED, REMOVED);

    /// The topic setting that exempts a topic from load balancing, because an operator has placed its replicas.
    public static final String PINNED = "moldau.balance.pinned";

    public static final BalancePolicy DEFAULT = of(_ -> null);

    /// What the balancer does without a command.
    public enum Mode { OFF, ADVISE, ACT }

    /// An Apache Kafka controller accepts any value for these settings, so an invalid value counts as not set.
    ///
    /// @param settings returns null for a setting that is not set
    public static BalancePolicy of(UnaryOperator<String> settings) {
        return new BalancePolicy(mode(settings.apply(MODE)),
                number(settings.apply(LOST_BROKER_MS), 900_000),
                number(settings.apply(DELAY_MS), 60_000),
                number(settings.apply(IMBALANCE_MS), 1_800_000),
                number(settings.apply(BYTES_PER_SECOND), 52_428_800),
                Math.clamp(number(settings.apply(MOVES_PER_BROKER), 3), 1, 1_000),
                Math.clamp(number(settings.apply(DISK_PERCENT), 80), 10, 99),
                ids(settings.apply(DRAINED)), ids(settings.apply(REMOVED)));
    }

    private static Mode mode(String text) {
        for (Mode each : Mode.values()) {
            if (text != null && each.name().toLowerCase(Locale.ROOT).equals(text.strip())) return each;
        }
        return Mode.ADVISE;
    }

    private static long number(String text, long otherwise) {
        return text != null && text.strip().matches("0*[1-9]\\d{0,14}") ? Long.parseLong(text.strip()) : otherwise;
    }

    private static Set<Integer> ids(String text) {
        var ids = new TreeSet<Integer>();
        for (String each : text == null ? new String[0] : text.split(",")) {
            if (each.strip().matches("\\d{1,9}")) ids.add(Integer.parseInt(each.strip()));
        }
        return Collections.unmodifiableSet(ids);
    }

    public BalancePolicy withBytesPerSecond(long other) {
        return new BalancePolicy(mode, lostBrokerMs, delayMs, imbalanceMs, other, movesPerBroker, diskPercent, drained,
                removed);
    }

    /// The policy of `moldau balance`, which gives replicas back to drained brokers.
    public BalancePolicy withoutDrained() {
        return new BalancePolicy(mode, lostBrokerMs, delayMs, imbalanceMs, bytesPerSecond, movesPerBroker, diskPercent,
                Set.of(), removed);
    }

    /// The disk usage, as a fraction, above which replicas are moved off a disk, and up to which a move may fill it.
    double diskLimit() {
        return diskPercent / 100.0;
    }

    /// The disk usage, as a fraction, up to which load balancing fills a disk. The margin below the limit keeps a
    /// replica from having to move off again at once.
    double diskComfort() {
        return diskLimit() - 0.05;
    }

    /// The disk usage, as a fraction, up to which a disk may be filled to replace a lost replica, if no other disk has
    /// room.
    double diskCeiling() {
        return (diskLimit() + 1) / 2;
    }
}
