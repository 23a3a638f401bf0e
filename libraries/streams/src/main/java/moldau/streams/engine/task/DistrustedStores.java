package moldau.streams.engine.task;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.streams.engine.store.CorruptStoreException;
import moldau.streams.engine.store.Trees;
import moldau.streams.errors.ProcessorStateException;

/// The stores of a task whose files are deleted when the task closes, so that the stores are restored from their
/// changelogs. The task's other stores keep their content, which matters for those that have no changelog.
final class DistrustedStores {
    private final Path task;
    /// The directories to delete, by store name.
    private final Map<String, Path> directories = new ConcurrentHashMap<>();
    private volatile CorruptStoreException corruption;

    /// @param task the directory of the task
    DistrustedStores(Path task) {
        this.task = task;
    }

    /// @param directory null if the store has none
    void add(String store, Path directory) {
        if (directory != null) directories.put(store, directory);
    }

    /// Marks a corrupt store for deletion if it can be rebuilt. Callable from any thread.
    void corrupt(String store, Path directory, CorruptStoreException found) {
        if (!found.isRebuildable()) return;
        add(store, directory);
        corruption = found;
    }

    /// Returns the corruption that was found in a rebuildable store, or null.
    CorruptStoreException corruption() {
        return corruption;
    }

    boolean has(String store) {
        return directories.containsKey(store);
    }

    boolean isEmpty() {
        return directories.isEmpty();
    }

    /// Deletes the marked stores, which must be closed.
    void delete() {
        for (Path each : directories.values()) {
            try {
                // The temporary name is next to the task's directory, where the next process cleans up unfinished
                // deletions.
                Trees.deleteAtOnce(each, task.resolveSibling(task.getFileName() + Trees.GOING));
            } catch (IOException failure) {
                throw new ProcessorStateException(each + " could not be deleted: " + failure, failure);
            }
        }
    }
}
