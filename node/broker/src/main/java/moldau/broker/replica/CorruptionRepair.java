package moldau.broker.replica;

import java.util.function.Consumer;
import moldau.base.Containment;
import moldau.base.Task;
import moldau.base.fault.DiskFault;
import moldau.broker.partition.Partition;
import moldau.broker.upkeep.Scrubber;
import moldau.log.Damage;
import moldau.log.Log;
import moldau.log.Mend;
import moldau.state.cluster.Features;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a [Mending] for each corrupt range that the [Scrubber] finds, and tells the operator. On the shard's loop.
public final class CorruptionRepair implements Scrubber.Remedy {
    private static final Logger LOG = LoggerFactory.getLogger(Mending.class);
    private static final long PAUSE_NANOS = 1_000_000_000L;

    private final ReplicaReader reader;

    /// @param fetchers who know the way to others
    public CorruptionRepair(Fetchers fetchers) {
        this.reader = new ReplicaReader(fetchers, "mender");
    }

    @Override
    public void mend(Partition partition, Log log, Damage damage, Ended ended) {
        var driver = new Driver(partition, log, damage, ended);
        partition.syncing().leaveJournal(driver.task(new Mending(driver, damage)::begin));
    }

    @Override
    public void stop() {
        reader.close();
    }

    private final class Driver extends RepairDriver implements Mending.Host {
        private final Damage damage;
        private final Ended ended;

        Driver(Partition partition, Log log, Damage damage, Ended ended) {
            super(partition, log, reader);
            this.damage = damage;
            this.ended = ended;
        }

        @Override
        public void fit(Mend mend, Consumer<Mend.Fit> then) {
            var fit = new Mend.Fit[1];
            shard.work(partition).run(null, () -> fit[0] = mend.run(), shard.loop(), done(failure -> {
                if (failure != null && !(failure instanceof DiskFault)) throw failure;
                if (failure != null) shard.broken(partition, failure);
                then.accept(fit[0]);
            }));
        }

        @Override
        public boolean write(Mend mend, ReplicaWalk source, Consumer<Boolean> then) {
            try {
                if (!log().health().mend(mend)) return false;
            } catch (RuntimeException | Error failure) {
                shard.broken(partition, failure);
                return false;
            }
            shard.work(partition).run(null, mend::sync, shard.loop(), failure -> {
                if (failure != null) shard.broken(partition, failure);
                else LOG.info("{} is repaired: {} bytes at offsets {} to {} were replaced by {}", partition,
                        mend.bytes(), damage.offset(), mend.endOffset() - 1, source.isOver()
                                ? "an empty batch, because their records were deleted"
                                : "the records from broker " + source.broker());
                then.accept(failure == null);
            });
            return true;
        }

        @Override
        public boolean mayLeaveIsr() {
            return shard.image().metadataVersion() >= Features.METADATA_3_7_IV2;
        }

        @Override
        public boolean cutOff() {
            try {
                return log().health().cutOff(damage, shard.wallMs());
            } catch (DiskFault fault) {
                if (fault.kind() != DiskFault.Kind.FULL) shard.broken(partition, fault);
                return false;
            }
        }

        @Override
        public void pause(Task then) {
            shard.loop().at(shard.clock().nowNanos() + PAUSE_NANOS, task(then));
        }

        @Override
        public void ended(Mending.State outcome) {
            if (outcome == Mending.State.FAILED) {
                LOG.error("{} cannot be repaired now: none of the replicas {} has an intact copy of offset {}{}",
                        partition, others(), Math.max(damage.offset(), log().startOffset()),
                        damage.offset() < log().cleanEnd() ? ": it was compacted" : "");
            } else if (outcome == Mending.State.CUT_OFF) {
                LOG.warn("{} is fetched again, because no other replica has the same batches at the corrupt offset {}",
                        partition, damage.offset());
            }
            ended.ended(outcome == Mending.State.MENDED || outcome == Mending.State.CUT_OFF);
        }

        @Override
        public void failed(Throwable bug) {
            shard.containment().report(Containment.Part.JOB, "repair of " + partition, bug);
            ended.ended(false);
        }
    }
}
