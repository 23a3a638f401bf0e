package moldau.console.api;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.http.Refusal;

/// What pages may take of the heap, which they share with the broker: each reader of records holds little at a time,
/// and only so many read at once, whoever they are.
final class ReadBudget {
    private static final long HEAP = Runtime.getRuntime().maxMemory();
    static final ReadBudget SEARCHES = new ReadBudget(Math.clamp(HEAP / (120 << 20), 1, 8), "searches are running");
    static final ReadBudget FOLLOWERS =
            new ReadBudget(Math.clamp(HEAP / (40 << 20), 2, 64), "browser tabs are following a topic");
    /// Longer than a search takes.
    private static final int WAIT_SECONDS = 8;

    /// Gives the place back.
    interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    private final Semaphore places;
    private final String refusal;

    private ReadBudget(int count, String what) {
        places = new Semaphore(count, true);
        refusal = count + " " + what + ", which is this node's limit; try again in a moment";
    }

    Turn enter() {
        try {
            if (!places.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) throw new Refusal(503, refusal);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(503, "the node is shutting down");
        }
        return places::release;
    }

    /// No more is wanted of a partition. A paused one keeps what was fetched; seeking drops that.
    static void letGo(Consumer consumer, TopicPartition partition) {
        consumer.pause(List.of(partition));
        consumer.seek(partition, 0);
    }
}
