package moldau.client.engine.consumer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Map;
import java.util.function.Consumer;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.group.CommitIdentity;
import moldau.wire.Uuid;

/// The commits of one consumer, from when they are asked for until the program is told. They are sent, and told, in
/// the order in which they were asked for. No I/O, and no lock of its own.
///
/// Several are on their way at a time, on one connection. When one has to be sent again, nothing else is sent until
/// all are answered; and it is not sent again if a later one has come through, for offsets would go back.
final class CommitQueue {
    private static final int SENT_MAX = 128;
    private static final int WAITING_MAX = 10_000;

    /// One call to commit.
    static final class Commit {
        final Map<TopicPartition, OffsetAndMetadata> offsets;
        /// By name, the ids of the topics that the offsets were read from, as far as they are known.
        final Map<String, Uuid> topicIds;
        final CommitIdentity identity;
        final long deadlineMs;
        /// Is given the failure, or null; null for a commit that is waited for.
        final Consumer<RuntimeException> callback;
        /// Why it failed; while it is not done, why it has not come through yet.
        RuntimeException failure;
        boolean isDone;
        private long number;

        Commit(Map<TopicPartition, OffsetAndMetadata> offsets, Map<String, Uuid> topicIds, CommitIdentity identity,
                long deadlineMs, Consumer<RuntimeException> callback) {
            this.offsets = offsets;
            this.topicIds = topicIds;
            this.identity = identity;
            this.deadlineMs = deadlineMs;
            this.callback = callback;
        }
    }

    private final ArrayDeque<Commit> untold = new ArrayDeque<>();
    private final ArrayDeque<Commit> waiting = new ArrayDeque<>();
    /// Those that were sent and have to be again, oldest first.
    private final ArrayList<Commit> repeats = new ArrayList<>();
    private int sent;
    private long count;
    /// The number of the latest commit that the group has taken, or may have taken.
    private long lastStanding;

    /// How many were asked for so far; the last of them has this number.
    long count() {
        return count;
    }

    /// @param commit is sent unless it is done already
    void add(Commit commit) {
        commit.number = ++count;
        untold.add(commit);
        if (commit.isDone) return;
        if (waiting.size() == WAITING_MAX) {
            end(waiting.poll(), new Unreachable(WAITING_MAX + " later commits wait for the coordinator too"));
        }
        waiting.add(commit);
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /// The commit to send now; null if there is none, or answers have to come first.
    Commit next() {
        while (!waiting.isEmpty() && waiting.peek().isDone) waiting.poll();
        if (waiting.isEmpty() || !repeats.isEmpty() || sent == SENT_MAX) return null;
        sent++;
        return waiting.poll();
    }

    /// @param failure null if the group has taken it
    /// @param again whether it is worth sending again
    void answered(Commit commit, RuntimeException failure, boolean again) {
        assert sent > 0 : "an answer to nothing";
        sent--;
        // A former coordinator may refuse a commit after the new one has taken a later commit.
        if (again && !commit.isDone && commit.number > lastStanding) {
            commit.failure = failure;
            repeats.add(commit);
        } else {
            end(commit, failure);
            // Who was not answered may have come through as well.
            boolean mayStand = failure == null || failure instanceof Unreachable;
            if (mayStand) lastStanding = Math.max(lastStanding, commit.number);
            repeats.removeIf(each -> each.number < lastStanding && end(each, each.failure));
        }
        if (sent > 0) return;
        repeats.sort((one, two) -> Long.compare(two.number, one.number));
        repeats.forEach(waiting::addFirst);
        repeats.clear();
    }

    /// The coordinator was not found.
    ///
    /// @param isFinal whether all that wait fail with that
    void heldUp(RuntimeException why, boolean isFinal) {
        for (Commit each : waiting) {
            if (isFinal) end(each, why);
            else if (!each.isDone) each.failure = why;
        }
        if (isFinal) waiting.clear();
    }

    /// Fails those whose time is over and that have not left yet.
    void expire(long nowMs) {
        while (!waiting.isEmpty() && (waiting.peek().isDone || nowMs > waiting.peek().deadlineMs)) {
            giveUp(waiting.poll());
        }
    }

    /// Nobody waits for it any longer. If it has not left, it never will.
    void giveUp(Commit commit) {
        end(commit, new Unreachable("the coordinator did not confirm the commit in time"
                + (commit.failure == null ? "" : ": " + commit.failure.getMessage())));
    }

    /// Fails all that are not answered.
    void abandon(RuntimeException why) {
        for (Commit each : untold) end(each, why);
    }

    /// @return true, for use in a filter
    private static boolean end(Commit commit, RuntimeException failure) {
        if (!commit.isDone) commit.failure = failure;
        commit.isDone = true;
        return true;
    }

    /// Whether all up to that number have come to an end.
    boolean areDone(long number) {
        for (Commit each : untold) {
            if (each.number > number) break;
            if (!each.isDone) return false;
        }
        return true;
    }

    /// The oldest commit, if it has come to an end and its number is not above that; else null.
    Commit nextToTell(long number) {
        Commit first = untold.peek();
        return first != null && first.isDone && first.number <= number ? untold.poll() : null;
    }
}
