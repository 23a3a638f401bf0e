package moldau.streams.engine.store;

import java.util.NoSuchElementException;
import moldau.streams.KeyValue;
import moldau.streams.state.WindowStoreIterator;

/// An array-backed iterator over one key's windows.
final class WindowValues implements WindowStoreIterator<byte[]> {
    static final WindowValues NONE = new WindowValues(new long[0], new byte[0][], false);

    private final long[] starts;
    private final byte[][] values;
    private final boolean backwards;
    private int done;

    WindowValues(long[] starts, byte[][] values, boolean backwards) {
        this.starts = starts;
        this.values = values;
        this.backwards = backwards;
    }

    private int index() {
        if (!hasNext()) throw new NoSuchElementException();
        return backwards ? starts.length - 1 - done : done;
    }

    @Override
    public boolean hasNext() {
        return done < starts.length;
    }

    @Override
    public KeyValue<Long, byte[]> next() {
        int index = index();
        done++;
        return new KeyValue<>(starts[index], values[index]);
    }

    @Override
    public Long peekNextKey() {
        return starts[index()];
    }

    @Override
    public void close() {
        done = starts.length;
    }
}
