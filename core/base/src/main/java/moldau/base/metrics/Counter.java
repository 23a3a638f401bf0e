package moldau.base.metrics;

/// A number that only grows. One thread adds to it, any other may read what it was a moment ago.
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
