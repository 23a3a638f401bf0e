package moldau.broker.partition;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;

/// Those who wait until the high watermark of one partition has passed an offset: `acks=all`.
///
/// Offsets are handed out in order, so this is a queue; only a batch that was sent again waits for
/// where it went the first time, before others that came since. A waiter whose request timed out stays until
/// its turn comes and is told all the same; it knows that it was answered.
public final class Waiters {
    private record Waiting(long endOffset, Waiter waiter) {}

    private final ArrayDeque<Waiting> queue = new ArrayDeque<>(2);
    private long windowFilledNanos = Long.MIN_VALUE;

    /// Notes a write whose producer has more to send, but cannot until an earlier write is committed.
    public void windowFilled(long nowNanos) {
        windowFilledNanos = nowNanos;
    }

    /// When [#windowFilled] was last called; `Long.MIN_VALUE` if never.
    public long windowFilledNanos() {
        return windowFilledNanos;
    }

    /// @param endOffset told when the high watermark is at or above it
    void add(long endOffset, Waiter waiter) {
        var waiting = new Waiting(endOffset, waiter);
        if (queue.isEmpty() || queue.peekLast().endOffset <= endOffset) queue.addLast(waiting);
        else addBeforeLater(waiting);
    }

    private void addBeforeLater(Waiting waiting) {
        var later = new ArrayDeque<Waiting>();
        while (!queue.isEmpty() && queue.peekLast().endOffset > waiting.endOffset) {
            later.addFirst(queue.pollLast());
        }
        queue.addLast(waiting);
        queue.addAll(later);
    }

    public void remove(Waiter waiter) {
        queue.removeIf(each -> each.waiter == waiter);
    }

    void reached(long highWatermark) {
        Waiting first;
        while ((first = queue.peekFirst()) != null && first.endOffset <= highWatermark) {
            queue.pollFirst();
            first.waiter.committed();
        }
    }

    void fail(short error) {
        Waiting first;
        while ((first = queue.pollFirst()) != null) first.waiter.failed(error);
    }

    /// The broker's own writes go on waiting, because they would only be repeated here.
    void failProducers(short error) {
        for (Waiter each : take(Waiter::isProducer)) each.failed(error);
    }

    /// Ends the wait of those for whom the leader's copy is enough.
    void acknowledgeAlone() {
        take(each -> !each.wantsAll()).forEach(Waiter::committed);
    }

    private List<Waiter> take(Predicate<Waiter> which) {
        List<Waiter> taken = queue.stream().map(Waiting::waiter).filter(which).toList();
        queue.removeIf(each -> which.test(each.waiter));
        return taken;
    }

    public boolean isEmpty() {
        return queue.isEmpty();
    }
}
