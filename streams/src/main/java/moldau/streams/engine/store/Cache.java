package moldau.streams.engine.store;

/// Memory for changes that stores hold back, shared by the tasks of one thread. When it is full,
/// the store that wrote last gives up its oldest entries.
public final class Cache {
    private volatile long bytesMax;
    private long bytes;

    public Cache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Takes effect with the next change that is held back. Callable from any thread.
    public void resize(long newBytesMax) {
        bytesMax = newBytesMax;
    }

    void add(long more) {
        bytes += more;
        assert bytes >= 0 : "the cache gave back more than it took: " + bytes;
    }

    boolean isFull() {
        return bytes > bytesMax;
    }

    /// Bytes held now.
    public long bytes() {
        return bytes;
    }
}
