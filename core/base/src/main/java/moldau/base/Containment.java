package moldau.base;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import moldau.base.fault.Planted;
import moldau.base.fault.Uncontainable;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// Hears of every bug that has ended a part of a node instead of its process. It logs the bug, counts it, and keeps
/// it for the node's warning. In tests the bug still fails the run. Callable from any thread.
///
/// Whoever catches the bug ends the part. `docs/internals/decisions/0023-a-failure-ends-the-smallest-part.md` has
/// the rules. Expected failures, such as invalid input or a bucket that cannot be reached, are not reported here.
public final class Containment {
    private static final Metric CONTAINED = Metric.total("moldau.server", "InternalErrors", "Count",
            "Internal errors that ended a request, a partition, a coordinator, a job or a service, but not the node");
    /// The same bug is logged again only after this time, because a client can trigger it with every request.
    private static final long QUIET_MS = 60_000;
    private static final int PLACES_MAX = 256;

    /// What a bug has ended.
    public enum Part {
        REQUEST, PARTITION, COORDINATOR, JOB, SERVICE;

        /// The name that metrics and log messages use.
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param cause the class and the message of what was thrown
    /// @param atMs by [Clock#nowMs]
    public record Incident(Part part, String subject, String cause, long atMs) {}

    private final Clock clock;
    private final BiConsumer<String, Throwable> log;
    private final Consumer<Throwable> unplanted;
    private final Map<Part, Long> counts = new EnumMap<>(Part.class);
    /// When each place in the code was last logged, the oldest first.
    private final Map<String, Long> loggedAtMs = new LinkedHashMap<>();
    private Incident latest;

    /// @param log writes an error with its stack trace, such as `LOG::error`
    /// @param unplanted is called with every bug that a test has not [Planted]; an example is [World#contained]
    public Containment(Clock clock, BiConsumer<String, Throwable> log, Consumer<Throwable> unplanted) {
        this.clock = clock;
        this.log = log;
        this.unplanted = unplanted;
    }

    /// Returns a containment that rethrows every bug, for code that runs outside a node.
    public static Containment none(Clock clock) {
        return new Containment(clock, (_, _) -> {}, bug -> {
            throw new Uncontainable("there is no node", bug);
        });
    }

    /// Reports a bug that the caller has caught. One that is [Uncontainable] is thrown on.
    ///
    /// @param subject which one of its kind has failed, such as `orders-3` or `compaction of orders-3`
    public void report(Part part, String subject, Throwable bug) {
        if (bug instanceof Uncontainable fatal) throw fatal;
        if (note(part, subject, bug)) {
            log.accept("Internal error in " + part.word() + " '" + Printable.escape(subject)
                    + "'. The rest of the node keeps running", bug);
        }
        if (!Planted.isIn(bug)) unplanted.accept(bug);
    }

    /// Returns a guard that reports bugs in connections to other nodes. The caller must close the connection.
    public Guard ofLinks() {
        return bug -> report(Part.REQUEST, "exchange with another node", bug);
    }

    /// Returns whether the bug is to be logged.
    private synchronized boolean note(Part part, String subject, Throwable bug) {
        long nowMs = clock.nowMs();
        counts.merge(part, 1L, Long::sum);
        latest = new Incident(part, subject, rootOf(bug).toString(), nowMs);

        // These are always logged: a partition fails only a few times, and the operator needs the name of each.
        if (part == Part.PARTITION || part == Part.COORDINATOR) return true;
        String place = part + " " + placeOf(rootOf(bug));
        Long loggedMs = loggedAtMs.get(place);
        if (loggedMs != null && nowMs - loggedMs < QUIET_MS) return false;
        loggedAtMs.remove(place);
        if (loggedAtMs.size() == PLACES_MAX) loggedAtMs.remove(loggedAtMs.keySet().iterator().next());
        loggedAtMs.put(place, nowMs);
        return true;
    }

    private static Throwable rootOf(Throwable bug) {
        Throwable root = bug;
        while (root.getCause() != null) root = root.getCause();
        return root;
    }

    /// The JVM leaves out the stack trace of an exception that compiled code throws often.
    private static String placeOf(Throwable bug) {
        StackTraceElement[] trace = bug.getStackTrace();
        return bug.getClass().getName() + (trace.length == 0 ? "" : " " + trace[0]);
    }

    /// The number of bugs that have ended a part of this kind since the start.
    public synchronized long count(Part part) {
        return counts.getOrDefault(part, 0L);
    }

    /// The number of bugs since the start.
    public synchronized long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Returns the latest incident, or null if there was none in the last `spanMs`.
    public synchronized Incident latestWithin(long spanMs) {
        return latest != null && clock.nowMs() - latest.atMs() <= spanMs ? latest : null;
    }

    public void tell(Readings to) {
        for (Part each : Part.values()) to.value(CONTAINED, count(each), "part", each.word());
    }
}
