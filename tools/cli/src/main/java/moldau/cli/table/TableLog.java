package moldau.cli.table;

import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.objectstore.StoreFault;
import moldau.cli.terminal.Terminal;
import moldau.records.subject.RegistryError;
import moldau.tables.TableReport;
import moldau.tables.TableTarget;
import moldau.tables.TableWriter;
import moldau.tables.round.Round;
import moldau.tables.round.TableProgress;

/// Prints what a writer does: a line for each commit, and each trouble when it begins and ends.
final class TableLog implements TableWriter.Listener {
    private static final long REMINDER_MS = 600_000;

    private final Terminal terminal;
    /// When each kind of warning was last printed, by its topic and its beginning.
    private final Map<List<String>, Long> warnedMs = new HashMap<>();

    TableLog(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void changed(TableWriter.Health before, TableWriter.Health now, Round round) {
        String topic = now.target().topic();
        TableReport report = now.report();
        if (before.report() == null && report != null) print(topic + ": the table is " + report.location());
        if (round != null && report != null) {
            if (before.failure() != null || before.stop() != null && now.stop() == null) print(topic + ": going on");
            if (round.step() == Round.Step.OVERTAKEN) print(topic + ": another writer has committed first");
            boolean hasRead = round.task() == Round.Task.READ && round.step() == Round.Step.LANDED;
            if (hasRead || before.report() == null) print(topic + ": " + summary(report));
            if (round.task() == Round.Task.MERGE && round.step() == Round.Step.LANDED) {
                print(topic + ": merged files, and has " + manyOrUnknown(report.files(), "file") + " now");
            }
            if (round.task() == Round.Task.EXPIRE && round.step() == Round.Step.LANDED) {
                print(topic + ": removed old rows, and has " + manyOrUnknown(report.rows(), "row") + " now");
            }
        }
        if (now.stop() != null && (before.stop() == null || before.stop().reason() != now.stop().reason())) {
            terminal.print(PlaceOption.stopped(topic, now.stop()));
        }
        if (now.failure() == null) warnedMs.remove(List.of(topic, "will try again"));
        else warn(now.target(), "will try again", now.failure());
    }

    private static String summary(TableReport report) {
        TableProgress progress = report.record().progress();
        return manyOrUnknown(report.rows(), "row") + " from " + Amounts.many(progress.records(), "record") + ", "
                + Amounts.many(report.errors(), "error") + "; " + (report.lag() == null ? "the lag is unknown"
                : report.lag() == 0 ? "caught up" : manyOrUnknown(report.lag(), "offset")
                        + (report.lag() == report.heldBack() ? " behind an open transaction" : " to go"));
    }

    private static String manyOrUnknown(long count, String noun) {
        return count < 0 ? "an unknown number of " + noun + "s" : Amounts.many(count, noun);
    }

    @Override
    public void warn(TableTarget target, String what, Throwable why) {
        long nowMs = System.currentTimeMillis();
        List<String> kind = List.of(target == null ? "" : target.topic(), what);
        if (nowMs - warnedMs.getOrDefault(kind, 0L) < REMINDER_MS) return;
        warnedMs.put(kind, nowMs);
        terminal.err().println("warning: " + (target == null ? "" : target.topic() + ": ") + what + ": " + reason(why));
        // These are bugs, whose report needs the place.
        if (why instanceof NullPointerException || why instanceof ClassCastException) {
            why.printStackTrace(terminal.err());
        }
    }

    @Override
    public void note(TableTarget target, String what) {
        print(target.topic() + ": " + what);
    }

    private static String reason(Throwable why) {
        String text = PlaceOption.reason(why);
        if (why instanceof RegistryError error && error.code() == RegistryError.FORBIDDEN) {
            return text + " (to read schemas with the topic's permissions, a broker needs an https console;"
                    + " for keys that are numbers: --key-as integer)";
        }
        // The place's faults name their files, so any other fault of a disk is the work folder's.
        boolean isOfDisk = why instanceof FileSystemException
                || !(why instanceof StoreFault) && text.contains("No space left on device");
        return isOfDisk ? "cannot write temporary files (--work-dir): " + text : text;
    }

    private void print(String line) {
        terminal.out().println(Printable.escape(line));
        terminal.out().flush();
    }
}
