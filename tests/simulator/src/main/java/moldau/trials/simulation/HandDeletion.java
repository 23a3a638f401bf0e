package moldau.trials.simulation;

import java.util.List;
import moldau.base.Path;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;

/// The ways in which operators delete the files of a log.
enum HandDeletion {
    /// As `rm 000…*` does, with the indexes and the snapshots of producers.
    OLDEST_SEGMENTS,
    /// As `find -name '*.log' -mtime +7 -delete` does, which takes even the active segment of a quiet partition.
    OLDEST_LOG_FILES,
    /// As `rm -r` does.
    DIRECTORY;

    static HandDeletion drawn(Chance chance) {
        return values()[chance.below(values().length)];
    }

    void apply(SimDisk disk, Path directory, Chance chance) {
        List<Path> all = disk.list(directory);
        List<Path> segments = all.stream().filter(each -> each.name().endsWith(".log")).toList();
        int count = chance.below(segments.size());
        switch (this) {
            case OLDEST_SEGMENTS -> {
                String firstKept = segments.get(count).name().replace(".log", "");
                all.stream().filter(each -> each.name().compareTo(firstKept) < 0).forEach(disk::delete);
            }
            case OLDEST_LOG_FILES -> segments.subList(0, count + 1).forEach(disk::delete);
            case DIRECTORY -> {
                all.forEach(disk::delete);
                disk.delete(directory);
            }
        }
        disk.syncDirectory(this == DIRECTORY ? directory.parent() : directory);
    }
}
