package moldau.broker.storage;

import java.util.List;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a log directory that has survived a crash from an earlier snapshot of its volume. On the controller's loop.
///
/// The two look alike, so the metadata log is the witness. A controller fences a broker one session after its end at
/// the latest. If controllers have left this broker unfenced for longer than that after a directory's [LastUse], the
/// broker has run on, and may have confirmed records that the directory lacks. A wrong suspicion only makes an election
/// wait for the other replicas.
public final class LastUses {
    private static final Logger LOG = LoggerFactory.getLogger(LastUses.class);
    private static final long RENEWAL_MS = 2_000;
    /// By how much a mark can be behind at a crash, if the disk is slow or the controller is late.
    private static final long BEHIND_MS_MAX = 3 * RENEWAL_MS;

    private final World world;
    private final BrokerIncarnation incarnation;
    private final DataDirectories dirs;
    private final long unfencedMsMax;
    private final List<Watched> watched;
    private int epoch = -1;
    private long writtenMs;
    private long renewalDueMs = Long.MIN_VALUE;

    private static final class Watched {
        final DataDirectory directory;
        /// For how long a controller has been active, and the broker unfenced, after the mark that was found.
        long unfencedMs;
        boolean isRenewing;

        Watched(DataDirectory directory) {
            this.directory = directory;
        }

        /// Whether it vouches so far, and its mark does not cover the record at this offset.
        boolean hasMissed(long offset) {
            return directory.lastUse().vouches() && offset >= directory.lastUse().foundOffset();
        }
    }

    /// @param sessionMs `broker.session.timeout.ms`
    public LastUses(World world, BrokerIncarnation incarnation, DataDirectories dirs, long sessionMs) {
        this.world = world;
        this.incarnation = incarnation;
        this.dirs = dirs;
        this.unfencedMsMax = sessionMs + BEHIND_MS_MAX;
        this.watched = dirs.found().stream().map(Watched::new).toList();
    }

    /// The metadata before `endOffset` is known only from a snapshot, which does not say what has happened when.
    public void skipped(long endOffset) {
        for (Watched each : watched) if (each.hasMissed(endOffset - 1)) each.directory.lastUse().outdated();
        epoch = -1;
    }

    /// Takes a batch that was committed before this process started.
    ///
    /// @param broker this one, as of the batch before; null if it was not registered
    public void replayed(long baseOffset, int batchEpoch, long timestampMs, BrokerImage broker) {
        // Between two epochs, there may have been no controller for any time.
        boolean counts = batchEpoch == epoch && broker != null && !broker.fenced();
        long passedMs = counts ? Math.max(0, timestampMs - writtenMs) : 0;
        epoch = batchEpoch;
        writtenMs = timestampMs;
        for (Watched each : watched) {
            if (!each.hasMissed(baseOffset)) continue;
            each.unfencedMs += passedMs;
            if (each.unfencedMs <= unfencedMsMax) continue;
            each.directory.lastUse().outdated();
            LOG.info("{} may be older than this broker's last run, as after a restore of its volume. Elections will"
                    + " compare its logs with those of all other replicas", each.directory);
        }
    }

    /// Renews the marks if that is due. A cluster of one broker needs none, because its elections wait for nobody.
    public void reached(ClusterImage image, long endOffset) {
        long nowMs = world.clock().nowMs();
        if (nowMs < renewalDueMs || image.brokers().size() < 2 || !incarnation.isIn(image)) return;
        renewalDueMs = nowMs + RENEWAL_MS;
        for (Watched each : watched) {
            if (!each.isRenewing && !dirs.isOffline(each.directory.disk().dir())) renew(each, endOffset);
        }
    }

    /// The lane is that of the checkpoints, so the mark of a clean stop comes after the last write.
    private void renew(Watched it, long offset) {
        DataDirectory directory = it.directory;
        it.isRenewing = true;
        world.work().of(directory.disk().dir()).run(directory.noted(), () -> directory.lastUse().renew(offset),
                world.loops().controller(), failure -> {
                    it.isRenewing = false;
                    // A mark that stays behind has harmed no log, and only makes the next start more careful.
                    if (failure != null && !(failure instanceof DiskFault)) throw failure;
                });
    }
}
