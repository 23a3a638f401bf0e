package moldau.streams.engine.store;

import java.util.Collection;
import moldau.streams.KeyValue;
import moldau.streams.processor.StateStore;

/// How values are changed on their way to a database and back. A program may build a store with timestamps or headers
/// on a supplier whose databases keep less: what these cannot keep is dropped, and comes back as -1 or no headers.
///
/// @param kept by the database
/// @param shown to the layers above
record DiskValues(ValueLayout kept, ValueLayout shown) {
    /// The bytes stay as they are.
    static DiskValues unchanged(ValueLayout kept) {
        return new DiskValues(kept, kept);
    }

    /// @param root the outermost layer of the store
    static DiskValues of(ValueLayout kept, StateStore root) {
        ValueLayout shown = ValueLayout.of(root);
        return shown.ordinal() > kept.ordinal() ? new DiskValues(kept, shown) : unchanged(kept);
    }

    boolean areChanged() {
        return kept != shown;
    }

    /// Null stays null.
    byte[] written(byte[] value) {
        return areChanged() ? kept.stored(shown.value(value), shown.timestamp(value, -1), null) : value;
    }

    /// Null stays null.
    byte[] read(byte[] value) {
        return areChanged() ? shown.stored(kept.value(value), kept.timestamp(value, -1), null) : value;
    }

    Collection<KeyValue<byte[], byte[]>> written(Collection<KeyValue<byte[], byte[]>> entries) {
        if (!areChanged()) return entries;
        return entries.stream().map(entry -> new KeyValue<>(entry.key, written(entry.value))).toList();
    }
}
