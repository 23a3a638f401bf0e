package moldau.base.metrics;

/// A monotonic counter. One thread writes it; other threads may read a slightly stale value.
public final class Counter {
    private long count;

    public void add(long more) {
        count += more;
    }

    public void one() {
        count++;
    }

    public long count() {
        return count;
    }
}
