package moldau.cli.race;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The lines that a race has measured so far, and why others are missing. Both are passed on at once, because a
/// race can take an hour.
final class RaceResults {
    private final Consumer<RaceLine> onLine;
    private final Consumer<String> onLeftOut;
    private final List<RaceLine> lines = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private boolean hasFailures;

    RaceResults(Consumer<RaceLine> onLine, Consumer<String> onLeftOut) {
        this.onLine = onLine;
        this.onLeftOut = onLeftOut;
    }

    void add(RaceLine line) {
        lines.add(line);
        onLine.accept(line);
    }

    /// Records a skipped benchmark, without failing the command.
    void leaveOut(String what, String why) {
        leftOut.add(what + ": " + why);
        onLeftOut.accept(leftOut.getLast());
    }

    /// Records a failed benchmark, which makes the command fail.
    void fail(String what, String why) {
        hasFailures = true;
        leaveOut(what, why);
    }

    List<RaceLine> lines() {
        return lines;
    }

    List<String> leftOut() {
        return leftOut;
    }

    boolean hasFailures() {
        return hasFailures;
    }
}
