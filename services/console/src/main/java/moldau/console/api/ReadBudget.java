package moldau.console.api;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import moldau.http.Refusal;

/// How many pages read records at once, whoever asks. The others wait for their turn, so that searches leave the
/// broker its cores, and do not refuse each other for lack of memory.
final class ReadBudget {
    private static final long HEAP = Runtime.getRuntime().maxMemory();
    static final ReadBudget SEARCHES = new ReadBudget(Math.clamp(HEAP / (120 << 20), 1, 8), "searches are running");
    static final ReadBudget FOLLOWERS =
            new ReadBudget(Math.clamp(HEAP / (16 << 20), 2, 64), "pages are following a topic");
    static final ReadBudget SCANS =
            new ReadBudget(Math.clamp(HEAP / (40 << 20), 2, 64), "charts and exports are running");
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
}
