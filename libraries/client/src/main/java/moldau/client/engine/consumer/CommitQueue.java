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

/// Tracks a consumer's offset commits until their results are reported to the program. Commits are sent and reported in
/// the order of the calls. This class does no I/O and has no lock.
///
/// Several commits can be in flight on one connection. When one needs a retry, nothing more is sent until all responses
/// are in. A commit is not retried after a later one has succeeded, because that would move offsets back.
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
        /// The callback, which gets the failure or null on success. A synchronous commit has no callback.
        final Consumer<RuntimeException> callback;
        /// The final failure or, while the commit is not done, the latest retriable one.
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

    private final ArrayDeque<Commit> awaitingCallback = new ArrayDeque<>();
    private final ArrayDeque<Commit> waiting = new ArrayDeque<>();
    /// The commits that wait for a retry, oldest first.
    private final ArrayList<Commit> repeats = new ArrayList<>();
    private int sent;
    private long count;
    /// The number of the latest commit that has succeeded or may have succeeded.
    private long lastStanding;

    /// Returns how many commits were added, which is also the number of the latest one.
    long count() {
        return count;
    }

    /// @param commit is sent unless it is done already
    void add(Commit commit) {
        commit.number = ++count;
        awaitingCallback.add(commit);
        if (commit.isDone) return;
        if (waiting.size() == WAITING_MAX) {
            end(waiting.poll(), new Unreachable(WAITING_MAX + " later commits wait for the coordinator too"));
        }
        waiting.add(commit);
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /// Returns the oldest commit that has not been sent. There has to be one.
    Commit firstWaiting() {
        return waiting.getFirst();
    }

    /// Returns the next commit to send, or null if there is none or responses have to arrive first.
    Commit next() {
        while (!waiting.isEmpty() && waiting.peek().isDone) waiting.poll();
        if (waiting.isEmpty() || !repeats.isEmpty() || sent == SENT_MAX) return null;
        sent++;
        return waiting.poll();
    }

    /// Handles the result of a commit request.
    ///
    /// @param failure null on success
    /// @param again whether the failure is retriable
    void answered(Commit commit, RuntimeException failure, boolean again) {
        assert sent > 0 : "an answer to nothing";
        sent--;
        // A former coordinator may refuse a commit after the new one has taken a later commit.
        if (again && !commit.isDone && commit.number > lastStanding) {
            commit.failure = failure;
            repeats.add(commit);
        } else {
            end(commit, failure);
            // A commit that got no response may still have been applied.
            boolean mayStand = failure == null || failure instanceof Unreachable;
            if (mayStand) lastStanding = Math.max(lastStanding, commit.number);
            repeats.removeIf(each -> each.number < lastStanding && end(each, each.failure));
        }
        if (sent > 0) return;
        repeats.sort((one, two) -> Long.compare(two.number, one.number));
        repeats.forEach(waiting::addFirst);
        repeats.clear();
    }

    /// Handles a failed coordinator lookup.
    ///
    /// @param isFinal whether all unsent commits fail with this error
    void heldUp(RuntimeException why, boolean isFinal) {
        for (Commit each : waiting) {
            if (isFinal) end(each, why);
            else if (!each.isDone) each.failure = why;
        }
        if (isFinal) waiting.clear();
    }

    /// Fails the unsent commits whose deadline has passed.
    void expire(long nowMs) {
        while (!waiting.isEmpty() && (waiting.peek().isDone || nowMs > waiting.peek().deadlineMs)) {
            giveUp(waiting.poll());
        }
    }

    /// Fails a commit with a timeout. If it has not been sent yet, it never will be.
    void giveUp(Commit commit) {
        end(commit, new Unreachable("the coordinator did not confirm the commit in time"
                + (commit.failure == null ? "" : ": " + commit.failure.getMessage())));
    }

    /// Fails all unfinished commits.
    void abandon(RuntimeException why) {
        for (Commit each : awaitingCallback) end(each, why);
    }

    /// @return true, for use in a filter
    private static boolean end(Commit commit, RuntimeException failure) {
        if (!commit.isDone) commit.failure = failure;
        commit.isDone = true;
        return true;
    }

    /// Returns whether all commits up to this number have succeeded or failed.
    boolean areDone(long number) {
        for (Commit each : awaitingCallback) {
            if (each.number > number) break;
            if (!each.isDone) return false;
        }
        return true;
    }

    /// Removes and returns the oldest unreported commit if it is done and its number is at most `number`, or else null.
    Commit nextToTell(long number) {
        Commit first = awaitingCallback.peek();
        return first != null && first.isDone && first.number <= number ? awaitingCallback.poll() : null;
    }
}
