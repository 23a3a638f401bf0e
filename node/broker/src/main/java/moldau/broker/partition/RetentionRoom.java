package moldau.broker.partition;

import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.Guard;
import moldau.base.LogDir;

/// Whether a disk has room for the expired records that a retention which nobody has set would keep (I131).
public final class RetentionRoom {
    public static final int USED_PERCENT_MAX = 70;

    private RetentionRoom() {}

    static boolean isLeft(long usedBytes, long usableBytes) {
        return usedBytes < (usedBytes + usableBytes) / 100 * USED_PERCENT_MAX;
    }

    /// Asks the disk off the loop. A disk that fails goes offline, and nothing is deleted for its sake.
    ///
    /// @param hasRoom runs later, on the shard's loop
    public static void measure(Shard shard, LogDir directory, Disk disk, Guard guard, Consumer<Boolean> hasRoom) {
        var isLeft = new boolean[1];
        shard.work(directory).run(null, () -> isLeft[0] = isLeft(disk.usedBytes(), disk.usableBytes()), shard.loop(),
                guard.done(failure -> {
                    if (failure != null) shard.broken(directory, failure);
                    hasRoom.accept(failure != null || isLeft[0]);
                }));
    }
}
