package moldau.streams.engine.store;

import java.util.Collection;
import moldau.streams.KeyValue;
import moldau.streams.processor.StateStore;

/// Converts values between a store's format and its database's. An application may build a store with timestamps or
/// headers on a supplier that lacks them. They are then dropped on write, and read back as -1 and empty headers.
///
/// @param kept the format in the database
/// @param shown the format of the outer store layers
record DiskValues(ValueLayout kept, ValueLayout shown) {
    /// Returns the identity conversion.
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

    /// Converts a value to the database's format. Null stays null.
    byte[] written(byte[] value) {
        return areChanged() ? kept.stored(shown.value(value), shown.timestamp(value, -1), null) : value;
    }

    /// Converts a value from the database's format. Null stays null.
    byte[] read(byte[] value) {
        return areChanged() ? shown.stored(kept.value(value), kept.timestamp(value, -1), null) : value;
    }

    Collection<KeyValue<byte[], byte[]>> written(Collection<KeyValue<byte[], byte[]>> entries) {
        if (!areChanged()) return entries;
        return entries.stream().map(entry -> new KeyValue<>(entry.key, written(entry.value))).toList();
    }
}
