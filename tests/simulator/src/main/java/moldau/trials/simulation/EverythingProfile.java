package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import moldau.base.sim.Chance;
import moldau.base.sim.Weather;

/// What a seed of the shape `everything` draws: its cluster, settings and faults. So much runs at once here that a run
/// is short, with few records, small segments, quick timeouts and dense faults.
final class EverythingProfile {
    /// Controllers, brokers, whether they are combined, and disks. Fewer than three brokers keep one replica.
    private static final List<Profile.Shape> CLUSTERS = List.of(
            cluster(1, 1, true, 1), cluster(1, 1, true, 2), cluster(1, 2, true, 1), cluster(1, 2, true, 2),
            cluster(1, 3, true, 1), cluster(1, 4, true, 1), cluster(3, 4, true, 1), cluster(1, 4, false, 2));
    private static final long MICROSECOND = 1000;
    private static final long SECOND = 1_000_000_000L;
    /// The cluster and its topics come up before the first fault.
    private static final long CALM_NANOS = 2 * SECOND;
    /// A job or a segment that waits for a time waits longer by as much as a clock was set back.
    private static final int CLOCK_JUMP_MS_MAX = 2000;
    private static final int ONE_IN_CRASHES = 6;
    private static final int WEEK_MS = 604_800_000;
    private static final int FULL_SECONDS = 4;
    private static final int FULL_DISK_NUMBER = 99_999;
    private static final int SEQUELS_FROM = 1_250_000;
    private static final int OPERATIONS_FROM = 1_300_000;
    private static final int SERVICE_FAULTS_FROM = 1_400_000;
    private static final int MISTAKES_FROM = 1_500_000;
    private static final int MISTAKE_SEQUELS_FROM = 50_000;

    private static final String SETTINGS = """
            remote.log.storage.system.enable=true
            rsm.config.storage.s3.bucket.name=simulated
            rsm.config.storage.s3.region=nowhere
            rsm.config.chunk.size=1024
            rlmm.config.remote.log.metadata.topic.num.partitions=1
            remote.log.manager.task.interval.ms=300
            remote.log.manager.task.retry.backoff.ms=100
            remote.log.manager.task.retry.backoff.max.ms=1000
            offsets.topic.num.partitions=1
            transaction.state.log.num.partitions=1
            transaction.abort.timed.out.transaction.cleanup.interval.ms=500
            share.coordinator.state.topic.num.partitions=1
            share.coordinator.snapshot.update.records.per.snapshot=10
            share.coordinator.state.topic.prune.interval.ms=3000
            group.min.session.timeout.ms=1000
            group.consumer.min.session.timeout.ms=2000
            group.consumer.session.timeout.ms=2000
            group.consumer.min.heartbeat.interval.ms=400
            group.consumer.heartbeat.interval.ms=400
            group.consumer.assignment.interval.ms=0
            group.share.min.session.timeout.ms=2000
            group.share.session.timeout.ms=2000
            group.share.min.heartbeat.interval.ms=400
            group.share.heartbeat.interval.ms=400
            group.share.assignment.interval.ms=0
            group.share.initialize.retry.interval.ms=1000
            group.share.min.record.lock.duration.ms=1000
            replica.fetch.backoff.ms=200
            quota.window.num=2
            """;

    private EverythingProfile() {}

    private static Profile.Shape cluster(int controllers, int brokers, boolean combined, int disks) {
        return new Profile.Shape(controllers, brokers, combined, disks, true, true, true, false);
    }

    static Profile.Shape shape(long seed) {
        return CLUSTERS.get(new Chance(seed, "everything", 0).below(CLUSTERS.size()));
    }

    static Profile drawn(long seed, Profile.Shape shape) {
        var chance = new Chance(seed, "everything", 1);
        int replicas = shape.brokers() < 3 ? 1 : 3;
        var storage = new Profile.Storage(
                1, 2, replicas, Math.max(1, replicas - 1), replicas == 1 || chance.below(2) == 0, 4096, WEEK_MS);
        int requestTimeoutMs = 1000 << chance.below(2);
        var load = new Profile.Load(1, 0, 2, 200 << chance.below(2), 3 + chance.below(4), 32 << chance.below(2),
                requestTimeoutMs, requestTimeoutMs * (2 + chance.below(4)));
        var troubles = new Profile.Troubles(
                some(Stream.of(FaultKind.values()).filter(each -> !each.isDrawnApart()).toList(), chance),
                400 << chance.below(3), 150 << chance.below(4), 3000 * chance.below(2),
                shape.isChanging() ? some(List.of(FaultKind.LOSE_DISK, FaultKind.OLD_DISK), chance) : List.of(), 4000);
        var weather = new Weather(MICROSECOND << chance.below(9), 10 * MICROSECOND << chance.below(10),
                20 * MICROSECOND << chance.below(8), 1L << 26, 1 << 16, 0, 2 * SECOND,
                500 * chance.below(2), 500 * chance.below(2));
        return new Profile(shape, storage, load, troubles, weather,
                8 + chance.below(5) + fullSeconds(seed, shape));
    }

    /// A restart hides what a full disk leaves behind in a broker, and restarts are frequent. So some runs go on for
    /// so many seconds more with one fault only: the last broker's second disk, which has no metadata, is full.
    private static int fullSeconds(long seed, Profile.Shape shape) {
        return shape.isChanging() && new Chance(seed, "everything", 5).below(3) == 0 ? FULL_SECONDS : 0;
    }

    /// Leaves out a quarter of the kinds, because rates that are always the same hide bugs.
    private static List<FaultKind> some(List<FaultKind> all, Chance chance) {
        var kinds = new ArrayList<FaultKind>();
        for (FaultKind each : all) if (chance.below(4) > 0) kinds.add(each);
        return kinds;
    }

    static Tempo tempo(long seed) {
        var chance = new Chance(seed, "everything", 2);
        int lagMs = 1000 << chance.below(2);
        int sessionMs = 1000 << chance.below(2);
        return new Tempo(lagMs, 1000, 500, 1000, sessionMs, 4096 * chance.below(2), 2000);
    }

    /// The faults of a seed, in any order.
    static List<Fault> faults(long seed, Profile profile) {
        var chance = new Chance(seed, "everything", 3);
        Profile.Troubles troubles = profile.troubles();
        long fullNanos = fullSeconds(seed, profile.shape()) * SECOND;
        long nanos = profile.seconds() * SECOND - CALM_NANOS - fullNanos;
        List<Fault> faults = Fault.drawn(seed, troubles, nanos);
        faults.addAll(Fault.ambushes(seed, troubles, nanos));
        faults.addAll(Fault.changes(seed, troubles, nanos));
        faults.addAll(Fault.sicknesses(seed, troubles, nanos));
        faults.addAll(Fault.strains(seed, troubles, nanos));
        faults.addAll(FileFaults.drawn(seed, profile, nanos));
        for (Fault each : Fault.tendings(seed, profile, nanos)) {
            faults.add(each);
            sequel(seed, profile, each).filter(next -> next.atNanos() < nanos).ifPresent(faults::add);
        }
        faults.addAll(Fault.drawn(seed, "operation", OPERATIONS_FROM, some(PartitionOperator.KINDS, chance),
                300 << chance.below(3), troubles, nanos));
        faults.addAll(Fault.drawn(seed, "service", SERVICE_FAULTS_FROM, some(FaultKind.OF_SERVICES, chance),
                800 << chance.below(2), troubles, nanos));
        if (profile.shape().isUndeleting()) faults.addAll(mistakes(seed, profile, nanos));
        if (fullNanos > 0) {
            int victim = DiskHarm.victim(profile.shape().machines() - 1, profile.shape().machines(), 1);
            faults.add(new Fault(FULL_DISK_NUMBER, FaultKind.FILL_DISK, nanos, fullNanos, victim, 1));
        }
        faults.replaceAll(each -> new Fault(each.number(), each.kind(), CALM_NANOS + each.atNanos(), each.lastsNanos(),
                each.victim(), each.kind() == FaultKind.JUMP_CLOCK ? each.other() % CLOCK_JUMP_MS_MAX : each.other()));
        return faults;
    }

    /// Faults at random times seldom meet a deletion that has not reached all disks, replicas and the object store.
    /// So some deletions are followed at once by a crash, or by a reassignment of the same partition.
    private static Optional<Fault> sequel(long seed, Profile profile, Fault fault) {
        var chance = new Chance(seed, "sequel", fault.number());
        int number = SEQUELS_FROM + fault.number() % (OPERATIONS_FROM - SEQUELS_FROM);
        long atNanos = fault.atNanos() + chance.tail(SECOND / 20);
        boolean deletesRecords = fault.kind() == FaultKind.DELETE_RECORDS;
        if (fault.kind() == FaultKind.RENEW || deletesRecords && chance.below(ONE_IN_CRASHES) == 0) {
            int machine = chance.below(profile.shape().machines());
            return Optional.of(new Fault(number, FaultKind.KILL, atNanos, SECOND / 5, machine, 0));
        }
        if (!deletesRecords || chance.below(2) == 0) return Optional.empty();
        return Optional.of(new Fault(number, FaultKind.REPLICATE, atNanos, 0, fault.victim(), chance.below(1 << 8)));
    }

    /// Deletions by mistake. Half of them are followed at once by a crash, before the logs can all be flushed.
    private static List<Fault> mistakes(long seed, Profile profile, long nanos) {
        var faults = new ArrayList<Fault>();
        var kinds = List.of(FaultKind.DELETE_BY_MISTAKE);
        for (Fault each : Fault.drawn(seed, "mistake", MISTAKES_FROM, kinds, 700, profile.troubles(), nanos)) {
            faults.add(each);
            var chance = new Chance(seed, "after a mistake", each.number());
            long atNanos = each.atNanos() + chance.below(2) * each.lastsNanos() + chance.tail(SECOND / 50);
            if (chance.below(2) == 0 || atNanos >= nanos) continue;
            faults.add(new Fault(each.number() - MISTAKES_FROM + MISTAKE_SEQUELS_FROM,
                    chance.below(2) == 0 ? FaultKind.KILL : FaultKind.CUT_POWER, atNanos, SECOND / 5,
                    chance.below(profile.shape().machines()), 0));
        }
        return faults;
    }

    /// Whether a fault is for [Everything] to carry out.
    static boolean isOwn(Fault fault) {
        return fault.number() >= OPERATIONS_FROM;
    }

    /// Adds what nodes need for all features.
    static void settings(long seed, Profile.Storage storage, Map<String, String> into) {
        SETTINGS.lines().map(line -> line.split("=")).forEach(pair -> into.put(pair[0], pair[1]));
        into.put("share.coordinator.state.topic.replication.factor", "" + storage.replicas());
        into.put("share.coordinator.state.topic.min.isr", "" + storage.inSyncMin());
        // The budget of faults counts on this number for every topic, also for one that a broker creates.
        if (JobQueue.hasDefaults(seed)) into.put("default.replication.factor", "" + storage.replicas());
        var chance = new Chance(seed, "everything", 4);
        into.put("follower.fetch.last.tiered.offset.enable", "" + (chance.below(2) == 0));
        if (chance.below(3) == 0) into.put("moldau.share.memory.bytes", "" + (256 << chance.below(7)));
    }

    /// The settings of a consumer for one of the two group protocols. A group may have members of both.
    static Map<String, String> groupProtocol(Chance chance) {
        return chance.below(2) == 0 ? Map.of("group.protocol", "consumer")
                : Map.of("session.timeout.ms", "2000", "heartbeat.interval.ms", "400");
    }
}
