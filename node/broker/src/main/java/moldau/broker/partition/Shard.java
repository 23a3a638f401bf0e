package moldau.broker.partition;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import moldau.base.Clock;
import moldau.base.Containment;
import moldau.base.Guard;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.Witness;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.log.TopicPartition;
import moldau.log.journal.Journal;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;

/// What one data loop owns: partitions, and the appends gathered in this turn.
public final class Shard {
    private final Loop loop;
    private final Clock clock;
    private final Work work;
    private final Witness witness;
    private final Throttles throttles;
    private final Traffic traffic = new Traffic();
    private final Waits waits = new Waits();
    private final ColdReads coldReads = new ColdReads(this);
    private final LogReads logReads = new LogReads(this);
    private final FlushScheduler flushes = new FlushScheduler(this);
    private final BiConsumer<LogDir, RuntimeException> brokenDirectories;
    private final TreeMap<String, Partition[]> byName = new TreeMap<>();
    private final TreeMap<Uuid, Partition[]> byId = new TreeMap<>();
    /// Partitions that belong here and whose logs cannot be read, or may lie where nothing can.
    private final HashSet<Unreadable> unreadable = new HashSet<>();
    private ArrayList<Partition> gathered = new ArrayList<>();
    private ArrayList<Partition> writing = new ArrayList<>();
    private ArrayList<Written> waiting = new ArrayList<>();
    private ArrayList<Written> telling = new ArrayList<>();
    private boolean writeAtTurnEnd;
    private Absent absent = (_, _) -> {};
    private ClusterImage image = ClusterImage.EMPTY;
    private long imageEnd;
    private Joins joins = (_, _) -> {};
    private Oversight oversight = Oversight.NONE;
    private WriteGate writeGate = WriteGate.OPEN;
    private Suspicions scrubbing;
    private RetentionHolds holds = RetentionHolds.NONE;
    private RetentionHolds readerHolds = RetentionHolds.NONE;
    private Consumer<Partition> starts = each -> each.startCheckpointed(each.log().startOffset());
    private Function<Partition, Tier> tiers = _ -> Tier.NONE;
    private Function<LogDir, Journal> journals = _ -> null;
    private Containment containment;
    private Drops drops;
    /// The partitions into whose directories a compaction is writing.
    private final HashSet<Partition> compacting = new HashSet<>();

    /// Looks after the replicas that bugs have ended.
    public interface Drops {
        /// @param partition is fenced already
        void drop(Partition partition, Throwable bug);

        /// As [Shard#reopen].
        boolean reopen(Partition partition, String why);

        /// One of the partition's files is gone. The replica is opened again, and nothing gathered for it is written.
        ///
        /// @return false if its whole log directory has to go offline
        boolean lostFile(Partition partition, String why);

        /// Whether the replica is dropped, and not open again yet.
        boolean has(Uuid topicId, int index);
    }

    /// Hears of followers that have all that is committed and are not counted as in sync.
    public interface Joins {
        void ready(Partition partition, int follower);

        /// The follower would be ready with its next fetch, if nothing more were committed until then.
        default void nearlyReady(Partition partition, int follower) {}
    }

    /// Hears of what readers stumble on, and looks whether the log has rotted there.
    public interface Suspicions {
        /// @return the error that the reader of `offset` gets
        short suspect(Partition partition, long offset);

        /// Something that reads a log could not go on.
        void noticed(Partition partition, DiskFault fault);
    }

    /// Hears that all appends gathered so far were written, or refused for want of space.
    public interface Written {
        void written();
    }

    private record Unreadable(Uuid topicId, int index) {}

    /// Hears of partitions that were asked for and are not here.
    public interface Absent {
        void asked(Uuid topicId, int index);
    }

    /// @param brokenDirectories hears, on this loop, of a directory that failed and why
    public Shard(
            Loop loop, Clock clock, Work work, Witness witness, Throttles throttles,
            BiConsumer<LogDir, RuntimeException> brokenDirectories) {
        this.loop = loop;
        this.clock = clock;
        this.work = work;
        this.witness = witness;
        this.throttles = throttles;
        this.brokenDirectories = brokenDirectories;
        this.containment = Containment.none(clock);
    }

    public Containment containment() {
        return containment;
    }

    /// Who hears of bugs; before the start.
    public void containment(Containment containment) {
        this.containment = containment;
    }

    /// For a job that the next start makes up for if the disk fails now. A bug in it is reported all the same.
    public Work.Done reportingBugs(String job) {
        return failure -> {
            if (failure == null || failure instanceof DiskFault) return;
            containment.report(Containment.Part.JOB, job, failure);
        };
    }

    /// Who opens a replica again after a bug; before the first is added.
    public void drops(Drops drops) {
        this.drops = drops;
    }

    /// As [Drops#has].
    public boolean isDropped(Uuid topicId, int index) {
        return drops != null && drops.has(topicId, index);
    }

    public void compacting(Partition partition, boolean isUnderWay) {
        if (isUnderWay) compacting.add(partition);
        else compacting.remove(partition);
    }

    public boolean isCompacting(Partition partition) {
        return compacting.contains(partition);
    }

    public Loop loop() {
        return loop;
    }

    public Clock clock() {
        return clock;
    }

    /// For jobs that belong to no one log directory. There must be few of them at a time, because a stalled disk can
    /// keep each of them, and TLS handshakes and the metadata log need the same threads.
    public Work nodeWork() {
        return work;
    }

    /// For jobs that wait for the disk of `directory`.
    public Work work(LogDir directory) {
        return work.of(directory);
    }

    /// For jobs that read or write the log of `partition`.
    public Work work(Partition partition) {
        return work.of(partition.directory());
    }

    /// Creates the files that the partition's next roll needs, off the loop, and then runs `then`.
    public void prepareRoll(Partition partition, Task then) {
        partition.log().spareFiles().refill(work(partition), loop, failure -> {
            reportingBugs("roll of " + partition).done(failure);
            then.run();
        });
    }

    public void prepareRollIfNear(Partition partition) {
        if (partition.log().spareFiles().areDue(wallMs())) prepareRoll(partition, () -> {});
    }

    public Witness witness() {
        return witness;
    }

    /// What is counted here.
    public Traffic traffic() {
        return traffic;
    }

    /// As [#traffic].
    public Waits waits() {
        return waits;
    }

    /// Who knows the journal of each log directory, or null; before anything is appended.
    public void journals(Function<LogDir, Journal> journals) {
        this.journals = journals;
    }

    /// @return null if the directory has none
    public Journal journal(LogDir directory) {
        return journals.apply(directory);
    }

    FlushScheduler flushes() {
        return flushes;
    }

    public LogReads logReads() {
        return logReads;
    }

    public ColdReads coldReads() {
        return coldReads;
    }

    /// The broker's.
    public Throttles throttles() {
        return throttles;
    }

    /// Runs `task` on this shard's loop: now if we are there.
    ///
    /// @param refused runs instead, here, if the loop takes no more
    public void run(Task task, Task refused) {
        if (loop.isCurrent()) task.run();
        else if (!loop.post(task)) refused.run();
    }

    public long wallMs() {
        return clock.wallMs();
    }

    /// What the cluster looks like as of the last change this shard was told of.
    public ClusterImage image() {
        return image;
    }

    Joins joins() {
        return joins;
    }

    /// Who cares for followers that come into sync; before anything is fetched.
    public void joins(Joins joins) {
        this.joins = joins;
    }

    public Oversight oversight() {
        return oversight;
    }

    /// Who watches the writes that wait for replicas; before anything is appended.
    public void oversight(Oversight oversight) {
        this.oversight = oversight;
    }

    public WriteGate writeGate() {
        return writeGate;
    }

    public void writeGate(WriteGate writeGate) {
        this.writeGate = writeGate;
    }

    /// As [RetentionHolds#deletableBefore], for all holds together.
    ///
    /// @param overdueEnd gives the offset before which records wait for no reader
    public long deletableBefore(Partition partition, long expiredEnd, LongSupplier overdueEnd, Task again) {
        if (!partition.log().settings().retentionAge().isDefault()) {
            return holds.deletableBefore(partition, expiredEnd, again);
        }
        long end = Math.min(expiredEnd, overdueEnd.getAsLong());
        if (end < expiredEnd) end = Math.max(end, readerHolds.deletableBefore(partition, expiredEnd, again));
        return end <= partition.log().earliestOffset() ? end : holds.deletableBefore(partition, end, again);
    }

    /// Who is asked first, where nobody has set the retention.
    public void readerHolds(RetentionHolds holds) {
        this.readerHolds = holds;
    }

    /// Who is asked before retention deletes records.
    public void holds(RetentionHolds holds) {
        this.holds = holds;
    }

    /// As [#scrubbing(Suspicions)].
    public Suspicions scrubbing() {
        return scrubbing;
    }

    /// Who looks for rot; before anything is read.
    public void scrubbing(Suspicions scrubbing) {
        this.scrubbing = scrubbing;
    }

    /// Who writes the start of a log into its checkpoint when it has risen, and then tells the partition.
    public void starts(Consumer<Partition> starts) {
        this.starts = starts;
    }

    void startRose(Partition partition) {
        starts.accept(partition);
    }

    Tier tierOf(Partition partition) {
        return tiers.apply(partition);
    }

    /// Who knows the remote tier of each partition; before anything is read.
    public void tiers(Function<Partition, Tier> tiers) {
        this.tiers = tiers;
    }

    /// The end of the metadata that [#image] is made of.
    public long imageEnd() {
        return imageEnd;
    }

    public void image(ClusterImage image, long imageEnd) {
        this.image = image;
        this.imageEnd = imageEnd;
    }

    /// @return null if this shard has no such partition
    public Partition partition(Uuid topicId, int index) {
        Partition held = held(topicId, index);
        if (held == null) absent.asked(topicId, index);
        return held;
    }

    /// @return null if this shard has no such partition
    public Partition partition(String topic, int index) {
        Partition held = at(byName.get(topic), index);
        TopicImage known = held == null ? image.topic(topic) : null;
        if (known != null) absent.asked(known.id(), index);
        return held;
    }

    /// As [#partition(Uuid, int)], without telling anybody.
    public Partition held(Uuid topicId, int index) {
        return at(byId.get(topicId), index);
    }

    /// Whether it belongs here, and its directory is offline since before it was opened.
    public boolean isUnreadable(Uuid topicId, int index) {
        return unreadable.contains(new Unreadable(topicId, index));
    }

    public void unreadable(Uuid topicId, int index) {
        unreadable.add(new Unreadable(topicId, index));
    }

    /// It was opened, or belongs here no more.
    public void readable(Uuid topicId, int index) {
        if (!unreadable.isEmpty()) unreadable.remove(new Unreadable(topicId, index));
    }

    public void whenAbsent(Absent absent) {
        this.absent = absent;
    }

    private static Partition at(Partition[] partitions, int index) {
        return partitions == null || index < 0 || index >= partitions.length ? null : partitions[index];
    }

    /// All partitions of this shard, by topic name and number.
    public Iterable<Partition> partitions() {
        var all = new ArrayList<Partition>();
        for (Partition[] each : byName.values()) {
            for (Partition partition : each) if (partition != null) all.add(partition);
        }
        return all;
    }

    public void add(Partition partition) {
        TopicPartition name = partition.name();
        Partition[] grown = put(byId.get(partition.topicId()), name.partition(), partition);
        byName.put(name.topic(), grown);
        byId.put(partition.topicId(), grown);
        readable(partition.topicId(), name.partition());
    }

    private static Partition[] put(Partition[] into, int index, Partition partition) {
        int length = into == null ? 0 : into.length;
        Partition[] grown = index < length ? into : new Partition[index + 1];
        if (grown != into && into != null) System.arraycopy(into, 0, grown, 0, length);
        assert grown[index] == null : partition;
        grown[index] = partition;
        return grown;
    }

    public void remove(Partition partition) {
        Partition[] of = byId.get(partition.topicId());
        if (of == null || at(of, partition.name().partition()) != partition) return;
        of[partition.name().partition()] = null;
        for (Partition each : of) if (each != null) return;
        byId.remove(partition.topicId());
        if (byName.get(partition.name().topic()) == of) byName.remove(partition.name().topic());
    }

    void gathered(Partition partition) {
        gathered.add(partition);
        if (writeAtTurnEnd) return;
        writeAtTurnEnd = true;
        loop.atTurnEnd(() -> {
            writeAtTurnEnd = false;
            writeGathered();
        });
    }

    /// Told once what was gathered up to now has been written. It runs under a guard of its own, or its bug would
    /// keep the others from being told.
    public void whenWritten(Written who) {
        waiting.add(who);
    }

    /// Writes all appends gathered since the last call, one write a partition, and tells those who
    /// wait for it. Called when buffers that appends borrow are about to go, and at the turn's end.
    public void writeGathered() {
        if (!gathered.isEmpty()) {
            ArrayList<Partition> now = gathered;
            gathered = writing;
            writing = now;
            for (Partition each : now) write(each);
            now.clear();
        }
        if (waiting.isEmpty()) return;
        ArrayList<Written> told = waiting;
        waiting = telling;
        telling = told;
        for (Written each : told) each.written();
        told.clear();
    }

    /// Nothing may escape from here, or the other partitions would later write buffers that were reused meanwhile.
    private void write(Partition partition) {
        try {
            if (!partition.isGone()) partition.write();
        } catch (RuntimeException | Error failure) {
            broken(partition, failure);
        }
    }

    /// The partition's directory failed: it goes offline with all that is in it; or its log is rotten or lacks a
    /// file, which is no fault of others. Anything but a `DiskFault` is a bug, and drops the partition.
    public void broken(Partition partition, Throwable failure) {
        if (!(failure instanceof DiskFault fault)) drop(partition, Containment.Part.PARTITION, failure);
        else if (fault.kind() == DiskFault.Kind.ROTTEN) corrupt(partition, fault);
        else if (fault.kind() != DiskFault.Kind.MISSING || !drops.lostFile(partition, fault.getMessage())) {
            broken(partition.directory(), fault);
        }
    }

    private void corrupt(Partition partition, DiskFault fault) {
        partition.log().losses().checkIndexes();
        scrubbing.noticed(partition, fault);
    }

    /// Takes a replica out of the ISR, and then recovers its log as after a crash.
    ///
    /// @return false if that is not possible at the moment
    public boolean reopen(Partition partition, String why) {
        return drops.reopen(partition, why);
    }

    /// The guard of code that changes a partition. What fails under it goes to [#broken(Partition, Throwable)].
    public Guard guard(Partition partition) {
        return failure -> broken(partition, failure);
    }

    /// Drops the state of a partition after a bug in it, or in the coordinator that lives on it. The partition
    /// [Partition#isGone] when this returns, and what was gathered for it is never written.
    public void drop(Partition partition, Containment.Part part, Throwable bug) {
        boolean wasGone = partition.isGone();
        if (!wasGone) partition.fence(Errors.NOT_LEADER_OR_FOLLOWER);
        containment.report(part, partition.toString(), bug);
        if (!wasGone) drops.drop(partition, bug);
    }

    /// Makes sure that the producers of a partition are in memory, which they are not after half of a truncation.
    ///
    /// @return false if that failed, which has then been reported
    public boolean loadProducers(Partition partition) {
        try {
            if (!partition.log().knowsProducers()) partition.log().producers();
            return true;
        } catch (RuntimeException | Error failure) {
            broken(partition, failure);
            return false;
        }
    }

    public void broken(LogDir directory, RuntimeException failure) {
        if (!(failure instanceof DiskFault)) throw failure;
        brokenDirectories.accept(directory, failure);
    }
}
