package moldau.broker.upkeep;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import moldau.base.LogDir;
import moldau.base.Random;
import moldau.base.Saturating;
import moldau.base.Task;
import moldau.base.fault.DiskFault;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Damage;
import moldau.log.Inspection;
import moldau.log.Log;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the logs that one shard has in one log directory, round after round, and looks for rot, which nobody may
/// notice else until the last good copy is gone (I11). What readers stumble on is looked at first. On the shard's loop.
///
/// Reads run on `Work`, one piece at a time in each log directory, at a pace that bothers nobody. While
/// damage is being mended no reader is given it. If it cannot be mended it is said, and readers are given
/// what is there, as Apache Kafka's are: their checksums tell.
public final class Scrubber implements Component, Shard.Suspicions {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final String LANE = "scrub";
    private static final int PIECE_BYTES = 1 << 20;
    /// Small segments share a job, because each job waits its turn behind the directory's other disk work.
    private static final int PIECE_SEGMENTS = 16;
    /// What a reader stumbled on lies within an interval of the index, and a batch.
    private static final int SUSPECT_BYTES = 64 << 10;
    private static final int SUSPECTS_MAX = 64;
    private static final long SUSPECTED_AGAIN_NANOS = 10_000_000_000L;
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final Shard shard;
    private final LogDir directory;
    private final IntSupplier rounds;
    private final Remedy remedy;
    private final Pace pace;
    private final Random random;
    private final ArrayDeque<Suspect> suspects = new ArrayDeque<>();
    /// When each was suspected last.
    private final Map<Partition, Long> suspectedNanos = new HashMap<>();
    private final Set<Partition> incurable = new HashSet<>();
    private final GuardedJob job;
    private final Seldom warnings;
    /// What was begun before the latest bug does not go on.
    private int bugs;
    private List<Partition> round = List.of();
    private int next;
    private Inspection.Place place = Inspection.Place.START;
    private long roundNanos;
    /// Of this round.
    private long logBytes;
    /// Whether it is time for the next piece of the round.
    private boolean isDue;
    private boolean underWay;
    private boolean stopped;

    /// Gets from elsewhere what is damaged here.
    public interface Remedy {
        /// @param ended told once, on the shard's loop
        void mend(Partition partition, Log log, Damage damage, Ended ended);

        /// What is under way ends without success.
        void stop();

        interface Ended {
            /// @param isMended and on the platter
            void ended(boolean isMended);
        }
    }

    /// @param firstMs until the first round
    /// @param roundMs from the beginning of one to that of the next
    /// @param bytesPerSecond that this shard may read; 0: nothing is read but what readers stumbled on
    /// @param isFixed whether the operator has chosen that rate, so that it holds however large the logs are
    public record Pace(long firstMs, long roundMs, long bytesPerSecond, boolean isFixed) {
        /// The first round begins soon after a start: a node may be started anew before the next is due.
        private static final int FIRST_AFTER = 1_000;
        /// A shorter interval does not raise the rate further, or it could take all of a disk's bandwidth.
        private static final long WEEK_MS = 7 * 24 * 3_600_000L;
        /// The logs grow during a round.
        private static final double MARGIN = 1.25;

        /// @param shards share the rate
        public static Pace of(Settings settings, int shards) {
            long roundMs = settings.get(BrokerSettings.MOLDAU_SCRUB_INTERVAL_MS);
            return new Pace(roundMs / FIRST_AFTER, roundMs,
                    Math.ceilDiv(settings.get(BrokerSettings.MOLDAU_SCRUB_BYTES_PER_SECOND), shards),
                    settings.isGiven(BrokerSettings.MOLDAU_SCRUB_BYTES_PER_SECOND));
        }

        /// The pace of each of so many log directories that are read at the same time.
        Pace sharedBy(int directories) {
            return new Pace(firstMs, roundMs, Math.ceilDiv(bytesPerSecond, Math.max(1, directories)), isFixed);
        }

        /// The rate of a round over so many bytes.
        long bytesPerSecondFor(long logBytes) {
            long needed = (long) (MARGIN * logBytes * 1000 / Math.max(roundMs, WEEK_MS));
            return isFixed ? bytesPerSecond : Math.max(bytesPerSecond, needed);
        }
    }

    private record Suspect(Partition partition, long offset) {}

    /// @param rounds how many of the shard's scrubbers are within a round now, and share its pace
    Scrubber(Shard shard, LogDir directory, Remedy remedy, Pace pace, IntSupplier rounds, Random random) {
        this.shard = shard;
        this.directory = directory;
        this.rounds = rounds;
        this.remedy = remedy;
        this.pace = pace;
        this.random = random;
        this.warnings = new Seldom(shard.clock());
        this.job = new GuardedJob(shard, "scrubbing", this::forgetRound, () -> {
            if (pace.bytesPerSecond() > 0 && !stopped) beginRound();
        });
    }

    private void forgetRound() {
        bugs++;
        underWay = false;
        isDue = false;
        for (Partition each : shard.partitions()) {
            if (each.directory().equals(directory)) each.log().health().damage(null);
        }
    }

    boolean isWithinRound() {
        return next < round.size();
    }

    private boolean isHere(Partition partition) {
        return !partition.isGone() && partition.directory().equals(directory);
    }

    /// Returns `task` under the job's guard. It does nothing if a bug has struck meanwhile.
    private Task guarded(Task task) {
        int before = bugs;
        return job.task(() -> {
            if (bugs == before) task.run();
        });
    }

    @Override
    public void start() {
        if (pace.bytesPerSecond() > 0) at(Saturating.nanos(pace.firstMs()), this::beginRound);
    }

    @Override
    public void stop() {
        stopped = true;
    }

    private void at(long nanos, Runnable what) {
        shard.loop().at(Saturating.plus(shard.clock().nowNanos(), nanos), guarded(() -> {
            if (!stopped) what.run();
        }));
    }

    /// A reader found no batch at `offset`, or would not take what it was given from there.
    ///
    /// @return the error for whoever asks for it meanwhile
    @Override
    public short suspect(Partition partition, long offset) {
        short error = incurable.contains(partition) ? Errors.CORRUPT_MESSAGE : Errors.KAFKA_STORAGE_ERROR;
        long now = shard.clock().nowNanos();
        Long before = suspectedNanos.get(partition);
        boolean isNew = before == null || now - before > SUSPECTED_AGAIN_NANOS;
        if (!isNew || partition.log().health().damage() != null || suspects.size() >= SUSPECTS_MAX) return error;
        suspectedNanos.keySet().removeIf(Partition::isGone);
        suspectedNanos.put(partition, now);
        suspects.add(new Suspect(partition, offset));
        if (!underWay) shard.loop().insist(guarded(this::step));
        return error;
    }

    /// Something that reads a log could not go on: the next round looks into it.
    @Override
    public void noticed(Partition partition, DiskFault fault) {
        // The repair of a gap reports it, with the reason why it lasts.
        if (partition.log().losses().firstGap() != null) return;
        if (warnings.isDue(partition.toString())) LOG.warn("{} is corrupt: {}", partition, fault.getMessage());
    }

    /// Not always with the same one: a node that is often started anew is to come to the last one, too.
    private void beginRound() {
        var all = new ArrayList<Partition>();
        for (Partition each : shard.partitions()) if (isHere(each)) all.add(each);
        if (!all.isEmpty()) Collections.rotate(all, random.below(all.size()));
        round = all;
        logBytes = all.stream().mapToLong(each -> each.log().sizeBytes()).sum();
        next = 0;
        place = Inspection.Place.START;
        roundNanos = shard.clock().nowNanos();
        due();
    }

    private void due() {
        isDue = true;
        step();
    }

    private void step() {
        if (stopped || underWay || job.isPaused()) return;
        Suspect suspect = suspects.poll();
        if (suspect != null) inspect(suspect);
        else if (isDue) goRound();
    }

    private void inspect(Suspect suspect) {
        Partition partition = suspect.partition();
        Inspection inspection = null;
        try {
            if (isHere(partition)) {
                Log log = partition.log();
                inspection = log.health().inspection(log.health().placeOf(suspect.offset()), SUSPECT_BYTES);
            }
        } catch (DiskFault fault) {
            shard.broken(partition, fault);
        }
        if (inspection == null) step();
        else run(partition, List.of(inspection), _ -> step());
    }

    private void goRound() {
        isDue = false;
        for (; next < round.size(); next++) {
            Partition partition = round.get(next);
            List<Inspection> piece = isHere(partition) ? piece(partition) : List.of();
            if (piece.isEmpty()) {
                place = Inspection.Place.START;
                continue;
            }
            long beganNanos = shard.clock().nowNanos();
            run(partition, piece, after -> {
                long bytesPerSecond = pace.sharedBy(rounds.getAsInt()).bytesPerSecondFor(logBytes);
                if (after == null) next++;
                place = after == null ? Inspection.Place.START : after;
                long nanos = piece.stream().mapToLong(Inspection::bytes).sum() * SECOND_NANOS / bytesPerSecond;
                // The read counts as part of the pause, but a disk that is too slow for the rate still gets some rest.
                at(Math.max(nanos / 2, nanos - (shard.clock().nowNanos() - beganNanos)), this::due);
                step();
            });
            return;
        }
        long passedNanos = shard.clock().nowNanos() - roundNanos;
        at(Math.max(SECOND_NANOS, Saturating.minus(Saturating.nanos(pace.roundMs()), passedNanos)), this::beginRound);
    }

    private List<Inspection> piece(Partition partition) {
        try {
            return partition.log().health().inspections(place, PIECE_BYTES, PIECE_SEGMENTS);
        } catch (DiskFault fault) {
            shard.broken(partition, fault);
            return List.of();
        }
    }

    private interface Then {
        /// @param place to go on at; null: that was the last of the log
        void goOn(Inspection.Place place);
    }

    private void run(Partition partition, List<Inspection> piece, Then then) {
        Log log = partition.log();
        underWay = true;
        int before = bugs;
        shard.work(partition).run(LANE, () -> piece.forEach(Inspection::run), shard.loop(), job.done(failure -> {
            if (failure != null && !(failure instanceof DiskFault)) throw failure;
            if (bugs != before) return;
            underWay = false;
            if (stopped) return;
            if (partition.isGone() || partition.log() != log) {
                then.goOn(null);
            } else if (failure != null) {
                shard.broken(partition, failure);
                then.goOn(null);
            } else if (!piece.getFirst().isOf(log)) {
                then.goOn(piece.getFirst().segmentStart());
            } else {
                for (Inspection each : piece) if (each.isMissing()) log.losses().missed(each.segmentStart().segment());
                var firstCorrupt = piece.stream().filter(each -> each.damage() != null).findFirst();
                found(partition, log, firstCorrupt.orElse(piece.getLast()), then);
            }
        }));
    }

    private void found(Partition partition, Log log, Inspection inspection, Then then) {
        Damage damage = inspection.damage();
        if (damage == null) {
            then.goOn(inspection.next());
        } else if (damage.offset() < 0) {
            Inspection whole = log.health().inspection(inspection.segmentStart(), Integer.MAX_VALUE);
            run(partition, List.of(whole), then);
        } else {
            LOG.warn("{} is corrupt: in segment {}, offsets {} to {} at byte {} failed verification",
                    partition, damage.segment(), damage.offset(), damage.endOffset() - 1, damage.position());
            mend(partition, log, damage, () -> then.goOn(inspection.next()));
        }
    }

    private void mend(Partition partition, Log log, Damage damage, Runnable then) {
        log.health().damage(damage);
        underWay = true;
        int before = bugs;
        remedy.mend(partition, log, damage, isMended -> job.run(() -> {
            if (bugs != before) return;
            underWay = false;
            if (log.health().damage() == damage) log.health().damage(null);
            incurable.removeIf(Partition::isGone);
            if (isMended) incurable.remove(partition);
            else if (!partition.isGone()) incurable.add(partition);
            if (!stopped) then.run();
        }));
    }
}
