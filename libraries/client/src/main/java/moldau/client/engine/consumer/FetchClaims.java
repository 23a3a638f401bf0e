package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import moldau.wire.message.FetchResponse;

/// The memory that the fetch responses of one consumer take, from the moment that their size is known until their last
/// record has been handed out. A response for which there is no memory is not read, and is fetched again later.
public final class FetchClaims {
    /// Responses up to this size are not charged to the budget, but count as a consumer's fixed overhead.
    private static final int FREE_BYTES = 16 << 10;
    private static final int FETCH_BYTES_MIN = 32 << 10;

    /// Where the memory comes from. Callable from any thread.
    public interface Source {
        /// Returns the total size of the budget, in bytes.
        long limit();

        long available();

        boolean tryAdd(long bytes);

        void remove(long bytes);
    }

    /// One fetch. The lock of its [FetchClaims] guards the fields.
    final class Claim implements IntPredicate {
        private long held;
        private int tooLargeBytes;
        private FetchResponse response;
        private boolean isOpened;

        /// Admits a response of so many bytes, or refuses it.
        @Override
        public boolean test(int bytes) {
            if (bytes <= FREE_BYTES) return true;
            // The response's buffer is allocated an eighth larger than the response.
            long needed = bytes + bytes / 8L;
            synchronized (FetchClaims.this) {
                if (!claims.contains(this)) return false;
                if (needed > source.limit()) tooLargeBytes = bytes;
                else if (source.tryAdd(needed)) held = needed;
                isStarved = held == 0 && tooLargeBytes == 0;
                return held > 0;
            }
        }

        /// Keeps the response until the consumer's thread comes to it.
        ///
        /// @param arrived null if the fetch has failed
        void keep(FetchResponse arrived) {
            synchronized (FetchClaims.this) {
                if (arrived == null) release(this);
                else isStarved = false;
                response = arrived;
            }
        }

        /// @return null if the fetch has failed, or its response was dropped
        FetchResponse open() {
            synchronized (FetchClaims.this) {
                FetchResponse kept = response;
                response = null;
                isOpened = true;
                return kept;
            }
        }

        /// The size of a response that can never be admitted; 0 for any other.
        int tooLargeBytes() {
            synchronized (FetchClaims.this) {
                return tooLargeBytes;
            }
        }
    }

    private final Source source;
    private final List<Claim> claims = new ArrayList<>();
    private Runnable discardRecords = () -> { };
    private volatile boolean isStarved;

    public FetchClaims(Source source) {
        this.source = source;
    }

    void discardRecordsBy(Runnable discard) {
        discardRecords = discard;
    }

    synchronized Claim begin() {
        claims.add(new Claim());
        return claims.getLast();
    }

    /// A consumer asks for less while memory is short, so that others get some too.
    int fetchBytes(int wanted) {
        return (int) Math.min(wanted, Math.max(FETCH_BYTES_MIN, source.available() / 4));
    }

    /// Whether the latest response was refused because others hold the memory.
    public boolean isStarved() {
        return isStarved;
    }

    /// Gives back the memory of the responses whose records have all been handed out.
    synchronized void releaseOpened() {
        for (Claim each : List.copyOf(claims)) if (each.isOpened) release(each);
    }

    /// Drops all records that have arrived and are not handed out. The next poll fetches them again. It must not run
    /// at the same time as a call of the consumer.
    public void dropRecords() {
        discardRecords.run();
        synchronized (this) {
            for (Claim each : List.copyOf(claims)) if (each.isOpened || each.response != null) release(each);
        }
    }

    synchronized void close() {
        for (Claim each : List.copyOf(claims)) release(each);
    }

    private void release(Claim claim) {
        claims.remove(claim);
        source.remove(claim.held);
        claim.held = 0;
        claim.response = null;
    }
}
