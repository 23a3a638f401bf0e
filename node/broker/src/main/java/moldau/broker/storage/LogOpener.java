package moldau.broker.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.base.Containment;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.broker.config.TopicTuning;
import moldau.broker.partition.Shard;
import moldau.broker.protocol.ReplicaFact;
import moldau.broker.protocol.ReplicaFacts;
import moldau.log.Finding;
import moldau.log.FindingSet;
import moldau.log.Log;
import moldau.log.LogName;
import moldau.log.LogSettings;
import moldau.log.OpeningAction.OnTopicId;
import moldau.log.OpeningHints;
import moldau.log.OpeningTable;
import moldau.log.Recovered;
import moldau.log.TopicPartition;
import moldau.log.Workbench;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens and creates logs, many at a time, in the queues of their directories: found or new, recovered or not.
/// What somebody asked for meanwhile goes before the rest.
public final class LogOpener {
    private static final Logger LOG = LoggerFactory.getLogger(LogOpener.class);
    /// Jobs side by side in one directory: enough to keep a disk busy, few enough not to starve fsyncs.
    private static final int LANES = 4;
    private static final int LOGS_PER_JOB = 64;
    private static final long AGAIN_NANOS = 20_000_000L;
    private static final long FULL_AGAIN_NANOS = 1_000_000_000L;
    /// The files that one job of each directory keeps open, all together. They come out of the process's reserve.
    private static final int OPENING_FILES_MAX = 64;
    private static final int OPENING_FILES_MIN = 4;

    private final DataDirectories dirs;
    private final ReplicaPlaces places;
    private final StrayLogs strays;
    private final KeptLogs kept;
    private final Workbenches benches;
    private final Failures failures;
    private final Doubts doubts = new Doubts();
    /// Loops apply metadata at their own pace, so two of them can want one name at the same time, for a deleted topic
    /// and for its successor. Both would find the directory free.
    private final Set<TopicPartition> namesInWork = ConcurrentHashMap.newKeySet();
    private final OpeningProgress progress = new OpeningProgress();

    /// A partition that should be here and is not open yet.
    ///
    /// @param directory the id the metadata names, perhaps a reserved one: any will do then
    /// @param facts as of the moment in which it was first wanted
    /// @param taken by one of the jobs that look for what is left to do
    record Wanted(
            TopicPartition name, Uuid topicId, Uuid directory, ReplicaFacts facts, TopicTuning tuning,
            AtomicBoolean taken) {
        /// Whether an earlier life may have left what others count on.
        boolean counts() {
            return facts.has(ReplicaFact.COUNTED_ON) && facts.has(ReplicaFact.CHANGED);
        }

        boolean hasOthers() {
            return !facts.has(ReplicaFact.ONLY_REPLICA);
        }
    }

    /// @param log null if a bug or a vanishing file has kept it from being opened
    /// @param facts those of the wanted partition, and what was found on the disk
    record Opened(Wanted wanted, DataDirectory directory, Log log, ReplicaFacts facts) {
        static Opened failed(Wanted wanted, DataDirectory directory) {
            return new Opened(wanted, directory, null, wanted.facts());
        }

        static Opened of(Wanted wanted, DataDirectory directory, Log log, ReplicaFacts facts) {
            return new Opened(wanted, directory, log, facts
                    .and(ReplicaFact.STOPPED_CLEANLY, directory.inventory().isClean())
                    .and(ReplicaFact.LOST_END, log.losses().hasLostEnd()));
        }
    }

    /// What became of one wanted partition. On the shard's loop.
    interface Outcome {
        /// @param opened null if its directory failed, or its topic was deleted meanwhile
        void opened(Wanted wanted, Opened opened);

        /// A disk is full, so some outcomes may take any time.
        default void waitsForRoom() {}
    }

    /// Hears of directories that cannot be used any more.
    public interface Failures {
        void failed(DataDirectory directory, RuntimeException why);
    }

    /// @param filesMax files kept open at a time for each loop and directory
    public LogOpener(DataDirectories dirs, int filesMax, Failures failures) {
        this.dirs = dirs;
        this.places = new ReplicaPlaces(dirs);
        this.kept = new KeptLogs(dirs, places, doubts, failures);
        this.strays = new StrayLogs(dirs, places, kept, failures);
        this.benches = new Workbenches(filesMax);
        this.failures = failures;
    }

    public ReplicaPlaces places() {
        return places;
    }

    OpeningProgress progress() {
        return progress;
    }

    public StrayLogs strays() {
        return strays;
    }

    public KeptLogs kept() {
        return kept;
    }

    List<DataDirectory> directories() {
        return dirs.found();
    }

    /// The directory in use of that path.
    DataDirectory directory(LogDir dir) {
        return dirs.find(dir);
    }

    boolean isOffline(DataDirectory directory) {
        return dirs.isOffline(directory.disk().dir());
    }

    Workbench bench(Shard shard, DataDirectory directory) {
        return benches.of(shard, directory);
    }

    Doubts doubts() {
        return doubts;
    }

    /// What the metadata and the broker's directories say about a replica of a topic that is in use.
    ReplicaFacts facts(ClusterImage image, PartitionImage partition, int nodeId) {
        return ReplicaFacts.of(image, partition, nodeId).placedIn(partition.directory(nodeId), dirs.ids());
    }

    /// Opens all that is wanted. Each outcome is told as it comes.
    void open(Shard shard, List<Wanted> wanted, Outcome outcome) {
        var byDirectory = new TreeMap<LogDir, List<Wanted>>();
        for (Wanted each : wanted) byDirectory.computeIfAbsent(plan(each), _ -> new ArrayList<>()).add(each);
        byDirectory.forEach((directory, all) -> {
            for (int i = 0; i < all.size(); i += LOGS_PER_JOB) {
                String lane = "open-" + (shard.loop().index() + i / LOGS_PER_JOB) % LANES;
                run(shard, directory, lane, all.subList(i, Math.min(all.size(), i + LOGS_PER_JOB)), outcome);
            }
        });
    }

    /// Opens one that waits for its turn now. Nothing happens if its turn has come.
    void openNow(Shard shard, Wanted wanted, Outcome outcome) {
        if (!wanted.taken().get()) run(shard, plan(wanted), null, List.of(wanted), outcome);
    }

    /// Returns the directory in whose queue the log is opened. The job decides where the log is, and nearly always
    /// agrees. It may not if two directories have a log of that name.
    private LogDir plan(Wanted wanted) {
        DataDirectory ofKept = kept.directoryOf(wanted.topicId(), wanted.name().partition());
        return (ofKept != null ? ofKept : places.plan(wanted)).disk().dir();
    }

    private void run(Shard shard, LogDir directory, Object lane, List<Wanted> job, Outcome outcome) {
        var opened = new ArrayList<Opened>(job.size());
        var failed = new ArrayList<Wanted>(0);
        var later = new ArrayList<Wanted>(0);
        var noRoom = new ArrayList<Wanted>(0);
        Work.Job openAll = () -> openAll(shard, job, opened, failed, later, noRoom);
        shard.work(directory).run(lane, openAll, shard.loop(), failure -> {
            job.forEach(places::unplan);
            // The next topic of that name may keep the place, and this log would wait for ever.
            later.removeIf(each -> kept.isDeleted(each.topicId()) && failed.add(each));
            again(shard, later, AGAIN_NANOS, outcome);
            again(shard, noRoom, FULL_AGAIN_NANOS, outcome);
            for (Opened each : opened) outcome.opened(each.wanted(), each);
            for (Wanted each : failed) outcome.opened(each, null);
            if (!noRoom.isEmpty()) outcome.waitsForRoom();
            if (failure != null) throw failure;
        });
    }

    private void again(Shard shard, List<Wanted> some, long afterNanos, Outcome outcome) {
        if (some.isEmpty()) return;
        for (Wanted each : some) each.taken().set(false);
        shard.loop().at(shard.clock().nowNanos() + afterNanos, () -> open(shard, some, outcome));
    }

    /// @param later takes those whose place is taken
    /// @param noRoom takes those for which the disk has no room: the directory goes on with what it has
    private void openAll(
            Shard shard, List<Wanted> job, List<Opened> opened, List<Wanted> failed, List<Wanted> later,
            List<Wanted> noRoom) {
        var mine = new Workbench[places.count()];
        try {
            for (Wanted each : job) {
                if (!each.taken().compareAndSet(false, true)) continue;
                if (!namesInWork.add(each.name())) {
                    later.add(each);
                    continue;
                }
                try {
                    openOne(shard, each, mine, opened, failed, later, noRoom);
                } finally {
                    namesInWork.remove(each.name());
                }
            }
            for (DataDirectory each : dirs.found()) flushRecovered(shard, each, opened, failed);
        } finally {
            for (Workbench bench : mine) if (bench != null) bench.close();
        }
    }

    private void flushRecovered(Shard shard, DataDirectory directory, List<Opened> opened, List<Wanted> failed) {
        List<Opened> here =
                opened.stream().filter(each -> each.directory() == directory && each.log() != null).toList();
        try {
            RecoveredLogs.flush(here.stream().map(Opened::log).toList(), shard.journal(directory.disk().dir()),
                    shard.clock().wallMs());
        } catch (DiskFault fault) {
            if (fault.kind() == DiskFault.Kind.FULL) return;
            opened.removeAll(here);
            here.forEach(each -> failed.add(each.wanted()));
            failures.failed(directory, fault);
        }
    }

    private void openOne(
            Shard shard, Wanted each, Workbench[] mine, List<Opened> opened, List<Wanted> failed, List<Wanted> later,
            List<Wanted> noRoom) {
        try {
            if (!kept.prepare(each, shard.clock().wallMs())) {
                later.add(each);
                return;
            }
        } catch (DiskFault _) {
            LOG.warn("{} cannot be opened, because a log directory is full; retrying later", each.name());
            (kept.isDeleted(each.topicId()) ? failed : noRoom).add(each);
            return;
        }
        DataDirectory directory = choose(shard, each);
        if (directory == null) {
            failed.add(each);
            return;
        }
        int index = places.indexOf(directory);
        if (mine[index] == null) {
            mine[index] = new Workbench(directory.disk(), Math.max(OPENING_FILES_MIN, OPENING_FILES_MAX / mine.length));
        }
        try {
            Opened outcome = open(shard, each, directory, mine[index]);
            if (outcome == null) {
                places.left(directory);
                later.add(each);
                return;
            }
            places.opened(each.name());
            opened.add(outcome);
        } catch (DiskFault fault) {
            if (fault.kind() == DiskFault.Kind.FULL) {
                LOG.warn("{} cannot be opened in {}, which is full; retrying later", each.name(), directory);
                places.hadNoRoom(each, directory);
                noRoom.add(each);
            } else if (directory.hasLostFile(each.name(), fault)) {
                LOG.warn("{} lost a file while it was opened: {}", each.name(), fault.getMessage());
                directory.openingFailed(each.name(), shard.clock().wallMs());
                opened.add(Opened.failed(each, directory));
            } else {
                failed.add(each);
                failures.failed(directory, fault);
            }
        } catch (RuntimeException | Error bug) {
            shard.containment().report(Containment.Part.PARTITION, each.name().toString(), bug);
            directory.openingFailed(each.name(), shard.clock().wallMs());
            opened.add(Opened.failed(each, directory));
        }
    }

    /// @return null if it cannot be opened until more directories can be read
    private DataDirectory choose(Shard shard, Wanted wanted) {
        try {
            DataDirectory chosen = places.choose(wanted, shard.clock().wallMs());
            if (chosen == null) LOG.warn("{} may be in an offline log directory, so no new replica is created",
                    wanted.name());
            return chosen;
        } catch (ReplicaPlaces.Unreadable fault) {
            failures.failed(fault.directory(), fault);
            return null;
        }
    }

    private static void tellLoss(Log log, DataDirectory directory) {
        Recovered of = log.recovered();
        if (!of.isLossy()) return;
        LOG.warn("{} in {} was truncated to offset {}: {} bytes and {} later segments were incomplete or corrupt",
                log.partition(), directory, log.endOffset(), of.cutBytes(), of.droppedSegments());
    }

    /// @return null while its place is taken
    private Opened open(Shard shard, Wanted wanted, DataDirectory directory, Workbench bench) {
        long nowMs = shard.clock().wallMs();
        boolean found = directory.claim(wanted.name());
        if (found) {
            if (directory.id().equals(wanted.directory())) strays.setOthersAside(wanted.name(), directory);
            else strays.setOtherTopicsAside(wanted, directory);
        } else {
            strays.setUnfinishedCopyAside(wanted, directory);
        }
        boolean mayHaveVanished = !found && wanted.facts().has(ReplicaFact.INHERITED);
        OpeningHints ofLost = mayHaveVanished ? directory.hintsOfVanished(wanted.name(), nowMs) : null;
        if (found && !directory.disk().exists(LogName.live(wanted.name())) && directory.isMounted(wanted.name())) {
            ofLost = directory.hints(wanted.name(), nowMs);
            places.madeWay(wanted.name(), directory);
        } else if (found || promote(wanted.name(), directory)) {
            OpeningHints hints = directory.hints(wanted.name(), nowMs);
            Log log = openFound(wanted, directory, bench, hints);
            if (log.losses().wasShort()) noteLoss(wanted, directory);
            if (identify(log, wanted, directory, hints)) return Opened.of(wanted, directory, log, wanted.facts());
            setAside(log, wanted, directory);
            // If the empty log comes to lead without these records, they are reported as lost.
            if (log.topicId() == null && hints.isTrusted()) {
                ofLost = new OpeningHints(true, log.endOffset(), 0, log.highWatermark(), nowMs);
            }
        }
        if (isOccupied(directory, wanted)) return null;
        noteLoss(wanted, directory);
        Log log = create(wanted, directory, ofLost, nowMs);
        return Opened.of(wanted, directory, log, wanted.facts().and(ReplicaFact.ABSENT, true));
    }

    private static void noteLoss(Wanted wanted, DataDirectory directory) {
        if (!wanted.facts().has(ReplicaFact.INHERITED)) return;
        try {
            directory.lastUse().lostRecords();
        } catch (DiskFault fault) {
            // Few file systems need room for a deletion, and there too a broker must start to have topics deleted.
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
        }
    }

    /// @param ofLost what is known of the log that the new one replaces; null if there was none
    private static Log create(Wanted wanted, DataDirectory directory, OpeningHints ofLost, long nowMs) {
        try {
            directory.noted().forget(wanted.name());
            Log log = Log.create(directory.disk(), wanted.name(), wanted.topicId(), wanted.tuning().log(), nowMs);
            if (ofLost != null) log.losses().compareEnd(ofLost);
            return log;
        } catch (DiskFault fault) {
            // The next attempt has to know of the loss too.
            if (ofLost != null && fault.kind() == DiskFault.Kind.FULL) directory.revive(wanted.name(), ofLost);
            throw fault;
        }
    }

    private static Log openFound(Wanted wanted, DataDirectory directory, Workbench bench, OpeningHints hints) {
        LogSettings settings = wanted.tuning().log();
        Log log = wanted.hasOthers() ? directory.logs().open(bench, hints, wanted.name(), settings)
                : directory.logs().openOnlyCopy(bench, hints, wanted.name(), settings);
        tellLoss(log, directory);
        if (directory.isRevived(wanted.name()) || log.endOffset() < hints.recoveryPoint()) {
            directory.noted().forgetIfBeyond(wanted.name(), hints.recoveryPoint(), log.endOffset());
        }
        return log;
    }

    /// Gives a log that has lost its topic id the wanted one, if that is safe.
    ///
    /// @return whether it is the log of the wanted topic
    private static boolean identify(Log log, Wanted wanted, DataDirectory directory, OpeningHints hints) {
        OnTopicId action = OpeningTable.decide(OnTopicId.class, FindingSet.NONE
                .and(Finding.ID_MATCHES, wanted.topicId().equals(log.topicId()))
                .and(Finding.ID_MISSING, log.topicId() == null)
                .and(Finding.LOG_EMPTY, log.endOffset() == 0)
                .and(Finding.FLUSHED, hints.recoveryPoint() > 0)
                .and(Finding.PLACED_HERE, directory.id().equals(wanted.directory()))
                .and(Finding.ONLY_COPY, !wanted.hasOthers()));
        if (action == OnTopicId.WRITE_ID_AND_WARN) {
            LOG.warn("{} in {} had lost its partition.metadata, which was written again", wanted.name(), directory);
        }
        if (action == OnTopicId.WRITE_ID || action == OnTopicId.WRITE_ID_AND_WARN) log.topicId(wanted.topicId());
        return action != OnTopicId.SET_ASIDE;
    }

    /// The log is of an older topic of the same name that was deleted while we were away (B14), or may be of one.
    private void setAside(Log log, Wanted wanted, DataDirectory directory) {
        if (log.topicId() == null) {
            LOG.warn("{} in {} has no valid partition.metadata, so it was set aside as a stray log. If no other replica"
                    + " has its records, stop this broker, give the stray directory its old name, and copy the"
                    + " partition.metadata of the new, empty log into it", wanted.name(), directory);
        } else {
            LOG.warn("{} in {} belongs to topic id {}, not {}; it was set aside as a stray log", wanted.name(),
                    directory, log.topicId(), wanted.topicId());
        }
        log.stray(log.topicId() == null ? Uuid.ZERO : log.topicId());
        places.madeWay(wanted.name(), directory);
        strays.added();
    }

    /// The topic of that name before has not left yet: another loop has it.
    private static boolean isOccupied(DataDirectory directory, Wanted wanted) {
        Uuid there = Log.topicIdOf(directory.disk(), wanted.name());
        return there != null && !there.equals(wanted.topicId());
    }

    /// A stop came when the log had left its directory and the copy had not taken its place yet.
    private static boolean promote(TopicPartition name, DataDirectory directory) {
        Path future = directory.futures().remove(name);
        if (future == null) return false;
        directory.disk().rename(future, LogName.live(name));
        directory.disk().syncDirectory(Path.ROOT);
        return true;
    }
}
