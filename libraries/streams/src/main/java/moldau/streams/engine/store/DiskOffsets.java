package moldau.streams.engine.store;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.LoggerFactory;

/// Reads how far in their changelogs the stores of a task are on disk, without opening the task.
public final class DiskOffsets {
    private DiskOffsets() {}

    /// Offsets by changelog; empty if there are none, or no RocksDB in the program.
    ///
    /// @param taskDirectory may be missing
    public static Map<TopicPartition, Long> of(File taskDirectory) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        try {
            DiskBase.load();
            for (File store : inside(taskDirectory)) {
                for (File database : inside(store)) read(database, offsets);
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
            read(database, offsets);
            Long offset = offsets.get(changelog);
            if (offset == null) return null;
            least = least == null ? offset : Math.min(least, offset);
        }
        return least;
    }

    private static File[] inside(File directory) {
        File[] inside = directory.listFiles(File::isDirectory);
        return inside == null ? new File[0] : inside;
    }

    private static void read(File database, Map<TopicPartition, Long> offsets) {
        if (!new File(database, DiskFamilies.CURRENT).exists()) return;
        try (DiskReadOnly db = new DiskReadOnly(database, List.of("default", "offsets"));
                RocksIterator entries = db.entries(1)) {
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                String name = new String(entries.key(), StandardCharsets.UTF_8);
                int dash = name.lastIndexOf('-');
                if (dash < 0 || entries.value().length != 8) continue;
                TopicPartition changelog = new TopicPartition(
                        name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
                offsets.merge(changelog, Longs.at(entries.value(), 0), Math::min);
            }
            entries.status();
        } catch (RocksDBException | NumberFormatException unreadable) {
            // Whoever opens the store says what is wrong with it; here it only has no offset.
            LoggerFactory.getLogger(DiskOffsets.class)
                    .debug("{} says no offsets: {}", database, unreadable.getMessage());
        }
    }
}
