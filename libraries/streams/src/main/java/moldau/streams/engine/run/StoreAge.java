package moldau.streams.engine.run;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks how long a task's stores have not followed their changelogs, because they were closed, paused or cut off.
/// That age is compared with [TombstoneRetention] before restoration resumes.
///
/// Opening and closing a store changes the times of its files. So until the stores have caught up, the time is also in
/// the name of an empty file, `<task>/moldau-behind-since-<ms>`, where the next owner of the directory finds it.
final class StoreAge {
    private static final Logger LOG = LoggerFactory.getLogger(StoreAge.class);
    private static final String PREFIX = "moldau-behind-since-";
    static final long CURRENT = Long.MAX_VALUE;
    /// Open stores are confirmed every few seconds, and count as current for this long afterwards.
    static final long SLACK_MS = 8_000;
    /// The note of stores that stay behind is moved forward in steps of this size.
    private static final long NOTE_STEP_MS = 60_000;
    /// A thread that reaches the brokers again learns within this time whether its tasks have gone to others.
    private static final long SETTLING_MS = 60_000;

    private final Path directory;
    /// The offsets up to which the stores have to read before they count as current.
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    /// The wall-clock time at which the stores were last up to date, or [#CURRENT].
    private long sinceMs;
    private boolean isChecked;
    /// When a running task last reached the brokers, and since when it has done so without a break.
    private long contactMs;
    private long inContactSinceMs;

    /// Must be called before the stores are opened.
    ///
    /// @param unusedMs for how long the directory has not been used
    StoreAge(Path directory, long unusedMs, long nowMs) {
        this.directory = directory;
        this.sinceMs = nowMs - unusedMs;
        long notedMs = notes(directory).stream()
                .mapToLong(each -> Long.parseLong(each.getName().substring(PREFIX.length()))).min().orElse(CURRENT);
        if (sinceMs < notedMs) note(directory, sinceMs);
        else sinceMs = notedMs;
    }

    /// Records the age of a snapshot that has replaced a directory's stores, because its file times do not show it.
    ///
    /// @param sinceMs when the snapshot was up to date, or [#CURRENT]
    static void replaced(Path directory, long sinceMs) {
        deleteNotes(directory);
        if (sinceMs != CURRENT) note(directory, sinceMs);
    }

    /// Whether the stores in a directory have yet to catch up. Callable from any thread.
    static boolean isBehind(Path directory) {
        return !notes(directory).isEmpty();
    }

    private static List<File> notes(Path directory) {
        File[] found = directory.toFile().listFiles((_, name) -> name.matches(PREFIX + "\\d{1,18}"));
        return found == null ? List.of() : List.of(found);
    }

    private static void note(Path directory, long sinceMs) {
        if (!Files.isDirectory(directory)) return;
        try {
            Files.write(directory.resolve(PREFIX + Math.max(0, sinceMs)), new byte[0]);
        } catch (IOException failure) {
            LOG.warn("The age of the state in {} could not be saved", directory, failure);
        }
    }

    /// Records that changelog reading is paused, so that the stores start to age.
    void paused(long nowMs) {
        isChecked = false;
        if (sinceMs != CURRENT) return;
        sinceMs = nowMs;
        note(directory, sinceMs);
    }

    /// The time at which the stores were last up to date.
    long currentMs(long nowMs) {
        return Math.min(sinceMs, nowMs);
    }

    /// Records when stores that are reading their changelogs last had all of them.
    void follows(long currentMs, long nowMs) {
        if (!isChecked) return;
        if (nowMs - currentMs <= SLACK_MS) {
            if (ends.isEmpty()) caughtUp();
        } else if (currentMs < sinceMs || currentMs - sinceMs > NOTE_STEP_MS) {
            List<File> former = notes(directory);
            sinceMs = currentMs;
            note(directory, sinceMs);
            former.stream().filter(each -> !each.getName().equals(PREFIX + sinceMs)).forEach(StoreAge::delete);
        }
    }

    /// Records that the task has started or committed, so that nobody else can have written to its changelogs.
    void owned(long nowMs) {
        contactMs = nowMs;
        caughtUp();
    }

    /// Records that a running task has reached the brokers.
    ///
    /// @param atMs when it sent its request
    void inContact(long atMs, long nowMs) {
        if (nowMs - contactMs > SLACK_MS) inContactSinceMs = nowMs;
        runs(nowMs);
        contactMs = Math.max(contactMs, atMs);
        if (atMs - inContactSinceMs > SETTLING_MS) caughtUp();
    }

    /// Lets the stores of a running task age if it is cut off, because the group may have given it to another instance.
    void runs(long nowMs) {
        if (sinceMs == CURRENT) follows(contactMs, nowMs);
    }

    /// Whether restoration may continue without checking the stores' age again.
    boolean isChecked() {
        return isChecked;
    }

    /// The age of the stores; 0 if it has been checked.
    long uncheckedMs(long nowMs) {
        return isChecked ? 0 : Math.max(0, nowMs - sinceMs);
    }

    /// Records that the age check has passed: the changelogs still contain everything that the stores are missing.
    ///
    /// @param behind the end offsets of the changelogs on which the stores lag
    void checked(Map<TopicPartition, Long> behind) {
        isChecked = true;
        ends.clear();
        ends.putAll(behind);
        if (ends.isEmpty()) caughtUp();
    }

    /// Records that a changelog has been read up to this position.
    void read(TopicPartition changelog, long position) {
        Long end = ends.get(changelog);
        if (end == null || position < end) return;
        ends.remove(changelog);
        if (ends.isEmpty()) caughtUp();
    }

    /// Records that the stores are up to date.
    void caughtUp() {
        isChecked = true;
        ends.clear();
        if (sinceMs == CURRENT) return;
        sinceMs = CURRENT;
        deleteNotes(directory);
    }

    private static void deleteNotes(Path directory) {
        notes(directory).forEach(StoreAge::delete);
    }

    private static void delete(File note) {
        if (!note.delete()) LOG.warn("{} could not be deleted, so the state will seem older than it is", note);
    }
}
