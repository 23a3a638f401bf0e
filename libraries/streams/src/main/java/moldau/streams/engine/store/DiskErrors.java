package moldau.streams.engine.store;

import java.io.File;
import moldau.streams.errors.ProcessorStateException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Turns the failures of one store's databases into exceptions, and reports corruption to the store's task. The task
/// has to hear of it directly, because a query or a processor may swallow the exception.
final class DiskErrors {
    private final String store;
    private final File directory;
    private final StoreRecovery recovery;
    private volatile boolean isCorrupt;

    /// @param directory the directory that contains all of the store's databases
    DiskErrors(String store, File directory, StoreRecovery recovery) {
        this.store = store;
        this.directory = directory;
        this.recovery = recovery;
    }

    String store() {
        return store;
    }

    boolean isRebuildable() {
        return recovery.isRebuildable();
    }

    boolean isCorrupt() {
        return isCorrupt;
    }

    /// @param what the operation that failed, such as "read"
    ProcessorStateException of(String what, Exception cause) {
        if (cause instanceof RocksDBException failure && isCorruption(failure)) {
            return corruption(cause.getMessage(), cause);
        }
        return new ProcessorStateException(
                "Could not " + what + " store " + store + " in " + directory + ": " + cause.getMessage(), cause);
    }

    /// A full disk or a missing permission is no corruption: a restore would not help.
    static boolean isCorruption(RocksDBException failure) {
        Status status = failure.getStatus();
        if (status == null) return false;
        // The Java binding has no code for a file that is missing.
        return status.getCode() == Status.Code.Corruption
                || status.getCode() == Status.Code.IOError && failure.getMessage().contains("No such file");
    }

    /// @param cause may be null
    CorruptStoreException corruption(String finding, Exception cause) {
        String remedy = recovery.isRebuildable() ? "It will be restored from its changelog."
                : "It has no changelog to restore it from. Put a backup in place of the directory, or delete the"
                        + " directory to start with an empty store.";
        CorruptStoreException corrupt = new CorruptStoreException("Store " + store + " in " + directory
                + " is corrupt (" + finding + "). " + remedy, cause, recovery.isRebuildable());
        isCorrupt = true;
        recovery.onCorruption().accept(directory.toPath(), corrupt);
        return corrupt;
    }
}
