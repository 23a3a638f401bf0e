package moldau.console.api;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import moldau.http.Refusal;

/// Limits how many console requests read records at once, across all users. Further requests wait, so that searches
/// leave CPU for the broker and do not make each other fail for lack of memory.
final class ReadBudget {
    private static final long HEAP = Runtime.getRuntime().maxMemory();
    static final ReadBudget SEARCHES = new ReadBudget(Math.clamp(HEAP / (120 << 20), 1, 8), "searches are running");
    static final ReadBudget FOLLOWERS =
            new ReadBudget(Math.clamp(HEAP / (16 << 20), 2, 64), "pages are following a topic");
    static final ReadBudget SCANS =
            new ReadBudget(Math.clamp(HEAP / (40 << 20), 2, 64), "charts and exports are running");
    /// How long a request waits for a permit. This is longer than a search takes.
    private static final int WAIT_SECONDS = 8;

    /// A held permit. Closing releases it.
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
}
