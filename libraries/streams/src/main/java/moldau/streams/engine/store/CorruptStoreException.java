package moldau.streams.engine.store;

import moldau.streams.errors.ProcessorStateException;

/// The files of a store are corrupt: a checksum is wrong, or a file is missing.
public final class CorruptStoreException extends ProcessorStateException {
    private static final long serialVersionUID = 1;

    private final boolean isRebuildable;

    CorruptStoreException(String message, Throwable cause, boolean isRebuildable) {
        super(message, cause);
        this.isRebuildable = isRebuildable;
    }

    /// Whether a topic has the content of the store, so that the library deletes the files and restores the store.
    public boolean isRebuildable() {
        return isRebuildable;
    }
}
