package moldau.streams.engine.store;

import java.util.Iterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import moldau.streams.KeyValue;
import moldau.streams.processor.StateStore;
import moldau.streams.state.KeyValueIterator;

/// Writes the entries of a store to its changelog again, one at a time, while the task goes on processing. An entry is
/// read again when its turn comes, so that no older value follows a newer one in the changelog.
public final class StoreRewrite implements AutoCloseable {
    /// The layer of a store that writes its changelog.
    public interface Source {
        /// @return null if the entries cannot be listed
        StoreRewrite rewrite();
    }

    private final BooleanSupplier logNext;
    private final Predicate<byte[]> lacks;
    private final Runnable close;

    /// @param lacks whether the store has no entry for a key of the changelog
    public <E> StoreRewrite(Iterator<E> entries, Consumer<E> log, Predicate<byte[]> lacks, Runnable close) {
        this.logNext = () -> {
            if (!entries.hasNext()) return false;
            log.accept(entries.next());
            return true;
        };
        this.lacks = lacks;
        this.close = close;
    }

    static <K> StoreRewrite of(
            KeyValueIterator<K, byte[]> entries, Consumer<KeyValue<K, byte[]>> log, Predicate<byte[]> lacks) {
        return new StoreRewrite(entries, log, lacks, entries::close);
    }

    /// @return null for a store whose entries cannot be listed
    public static StoreRewrite of(StateStore store) {
        return switch (store) {
            case Source source -> source.rewrite();
            case Layer layer -> of(layer.inner());
            default -> null;
        };
    }

    /// @return false if all entries have been logged
    public boolean logNext() {
        return logNext.getAsBoolean();
    }

    /// Whether a key of the changelog needs a tombstone, because the store no longer has it.
    public boolean lacks(byte[] key) {
        return lacks.test(key);
    }

    @Override
    public void close() {
        close.run();
    }
}
