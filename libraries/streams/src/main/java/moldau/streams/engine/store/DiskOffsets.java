package moldau.streams.engine.store;

import java.io.File;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;

/// Reads the saved changelog offsets of a task's stores without opening the task. It references no RocksDB class,
/// because an application with only custom persistent stores need not have that library.
public final class DiskOffsets {
    private DiskOffsets() {}

    /// Offsets by changelog; empty if there are none, or no RocksDB in the program.
    ///
    /// @param taskDirectory may be missing
    public static Map<TopicPartition, Long> of(File taskDirectory) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        try {
            DiskDatabase.load();
            for (File store : inside(taskDirectory)) {
                for (File database : inside(store)) DiskReadOnly.addOffsets(database, offsets);
            }
        } catch (NoClassDefFoundError _) {
            return Map.of();
        }
        Map<TopicPartition, Long> checkpointed = CheckpointFiles.read(taskDirectory);
        if (checkpointed != null) checkpointed.forEach(offsets::putIfAbsent);
        return offsets;
    }

    /// The offset that all databases of one store have reached; null if one of them names none.
    public static Long ofStore(File directory, TopicPartition changelog) {
        Long least = null;
        for (File database : DiskFamilies.databases(directory)) {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            DiskReadOnly.addOffsets(database, offsets);
            Long offset = offsets.get(changelog);
            if (offset == null) return null;
            least = least == null ? offset : Math.min(least, offset);
        }
        return least;
    }

    /// Returns the topics for which a store's databases have saved offsets.
    public static Set<String> topics(File directory) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        try {
            for (File database : DiskFamilies.databases(directory)) DiskReadOnly.addOffsets(database, offsets);
        } catch (NoClassDefFoundError _) {
            return Set.of();
        }
        return offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    private static File[] inside(File directory) {
        File[] inside = directory.listFiles(File::isDirectory);
        return inside == null ? new File[0] : inside;
    }
}
