package moldau.trials.soak;

import java.io.PrintStream;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.Map;

/// Prints a line for each event, and a table at the end.
final class SoakReport {
    private static final int MISSES_SHOWN_MAX = 12;

    private final PrintStream out;
    private final Map<String, SoakOutcome> rows = new LinkedHashMap<>();

    SoakReport(PrintStream out) {
        this.out = out;
    }

    /// The line has the time of day, by which the event is found in the logs of the nodes.
    void event(String text) {
        out.printf("%tT  %s%n", LocalTime.now(), text);
    }

    void add(String name, SoakOutcome outcome) {
        rows.put(name, outcome);
    }

    boolean hasPassed() {
        return !rows.isEmpty() && rows.values().stream().allMatch(each -> each.misses().isEmpty());
    }

    void print() {
        out.println();
        rows.forEach((name, row) -> {
            out.printf("%-13s %-5s %s%n", name, row.misses().isEmpty() ? "ok" : "MISS", row.figures());
            row.misses().stream().limit(MISSES_SHOWN_MAX).forEach(each -> out.println("    " + each));
            int more = row.misses().size() - MISSES_SHOWN_MAX;
            if (more > 0) out.println("    and " + more + " more");
        });
    }
}
