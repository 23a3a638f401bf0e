package moldau.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.log.journal.Entry;
import moldau.log.journal.Journal;
import moldau.log.journal.Key;
import moldau.wire.Uuid;

/// One partition's log: batches one after another in segment files, each file named by its first
/// offset, with indexes beside it. The directory's layout is Apache Kafka's.
///
/// ```text
///   startOffset      lastStableOffset   highWatermark    endOffset
///       |                  |                  |              |
///   ....[ committed ......]( open transaction )( not yet on  )  gathered, not yet written
///       [                                      ( all in sync )]
///   [ segment 0 ][ segment 1 ][ active segment ................]
///                      ^ recoveryPoint: below it all is in flushed segments
///                                      ^ durableEnd: below it all is there or in the journal
/// ```
///
/// **Ownership.** Made by [#create] or [#open], which may block, on any thread; then [#use] gives
/// it to a loop, and from there on every method is called on that loop. [Flush], [Removal],
/// [TimeSearch], [LogRead] and [Cleaning] are made without blocking; their `run` blocks and is for `Work`.
///
/// **Appending.** `append…` checks a batch, gives it its offsets in place and gathers it; [#write] writes all that was
/// gathered at the end of the turn. Until then the buffers are borrowed and nothing is acknowledged or readable.
///
/// **Failures.** A full disk is a value. Any other `DiskFault` leaves by exception: the directory
/// is to be taken offline and the log dropped without `close`. After such a fault in an append, a write
/// or a roll, these methods, truncation and `close` throw it again.
public final class Log {
    /// An offset index lacks entries if it passes over so many bytes more than the settings explain.
    public static final int UNINDEXED_BYTES_MAX = 4 << 20;

    private final Disk disk;
    private final TopicPartition partition;
    private Path directory;
    private LogSettings settings;
    private Uuid topicId;
    private Recovered recovered;

    final Segments segments = new Segments();
    final Epochs epochs = new Epochs();
    final Snapshots snapshots;
    private Workbench bench;

    private long startOffset;
    private long highWatermark;
    private int truncations;
    private int committedTruncations;
    /// What was read for the next truncation; null if nothing was.
    TruncationPlan truncationPlan;
    final Tip tip;
    private final Reader reader;

    private final KnownProducers producers = new KnownProducers(this);
    private final Durable durable;
    final LogCompaction compaction;
    private final Health health = new Health(this);
    private final LogTier tier = new LogTier(this);
    private final Losses losses = new Losses(this);
    final SetAsideFiles setAside = new SetAsideFiles(this);
    private final Purges purges = new Purges(this);
    private final EpochNote epochNote = new EpochNote(this);
    private final ResumePoints resumePoints = new ResumePoints(this);
    private final AgedRoll agedRoll = new AgedRoll(this);
    private final SpareFiles spareFiles = new SpareFiles(this);

    Log(Disk disk, TopicPartition partition, Path directory, LogSettings settings) {
        this.disk = disk;
        this.partition = partition;
        this.directory = directory;
        this.settings = settings;
        this.snapshots = new Snapshots(directory);
        this.tip = new Tip(this);
        this.reader = new Reader(this);
        this.durable = new Durable(this, disk);
        this.compaction = new LogCompaction(this, durable);
    }

    /// Makes an empty log and its directory, starting at offset 0; if the directory is there
    /// already it is opened as after an unclean stop. Nothing is synced: the first [#flush] does
    /// that. A crash before leaves a directory that [#open] accepts or finds empty.
    ///
    /// @throws moldau.base.fault.DiskFault if the directory cannot be made
    public static Log create(Disk disk, TopicPartition partition, Uuid topicId, LogSettings settings, long nowMs) {
        return Creation.create(disk, partition, topicId, settings, nowMs);
    }

    /// What `partition.metadata` of a log in use says, whoever uses it; null if there is none. Blocks.
    public static Uuid topicIdOf(Disk disk, TopicPartition partition) {
        return PartitionMetadata.read(SmallFile.text(disk, PartitionMetadata.path(LogName.live(partition))));
    }

    /// Opens what is there, recovering as `hints` demand. Blocks, perhaps for long.
    ///
    /// @throws moldau.base.fault.DiskFault if the directory is missing or cannot be read
    public static Log open(Disk disk, TopicPartition partition, LogSettings settings, OpeningHints hints) {
        Workbench bench = new Workbench(disk, Opening.FILES_MAX);
        try {
            return new Opening(bench, partition, settings, hints, Opening.Stakes.REPLICATED).run();
        } finally {
            bench.close();
        }
    }

    /// Begins empty, in a directory that was just made.
    void created(Uuid topicId, Segment first, long nowMs) {
        durable.created(nowMs);
        topicId(topicId);
        segments.add(first);
    }

    /// What [Opening] found out.
    void opened(Uuid topicId, long startOffset, long endOffset, long highWatermark) {
        this.topicId = topicId;
        this.startOffset = startOffset;
        this.tip.moveTo(endOffset, 0);
        this.highWatermark = Math.clamp(highWatermark, startOffset, endOffset);
    }

    void recovered(Recovered recovered) {
        this.recovered = recovered;
    }

    /// What opening it took; null for a log that was just created.
    public Recovered recovered() {
        return recovered;
    }

    Durable durable() {
        return durable;
    }

    /// Gives the log to the loop that `bench` belongs to.
    public void use(Workbench bench) {
        assert bench.disk == disk : bench.disk.dir();
        this.bench = bench;
        tip.moveTo(tip.endOffset(), segments.active().size(bench));
    }

    public TopicPartition partition() {
        return partition;
    }

    /// The log's directory below the log directory.
    public Path directory() {
        return directory;
    }

    /// From `partition.metadata`; null if the file is missing or torn, see [#topicId(Uuid)].
    public Uuid topicId() {
        return topicId;
    }

    /// Writes `partition.metadata`. Only where [#topicId()] is null.
    public void topicId(Uuid id) {
        assert topicId == null : topicId;
        try (Disk.File file = disk.open(PartitionMetadata.path(directory), Disk.Mode.CREATE)) {
            file.write(0, StandardCharsets.UTF_8.encode(PartitionMetadata.encode(id)));
        }
        topicId = id;
        durable.metadataWritten();
    }

    public LogSettings settings() {
        return settings;
    }

    /// New settings count from the next append on.
    public void settings(LogSettings settings) {
        this.settings = settings;
        if (!settings.tiering().isOn()) tier.copiedEnd(0);
    }

    /// First offset that may be read here; rises by [#raiseStart] and retention.
    public long startOffset() {
        return startOffset;
    }

    /// First offset that clients may ask for. Below [#startOffset] the records are in the remote tier only.
    public long earliestOffset() {
        return settings.tiering().isOn() ? tier.deletedBefore : startOffset;
    }

    /// What concerns the remote tier.
    public LogTier tier() {
        return tier;
    }

    /// Offset after the last batch written: the next one's, unless some are gathered.
    public long endOffset() {
        return tip.endOffset();
    }

    public long highWatermark() {
        return highWatermark;
    }

    /// Moves the high watermark to `offset`, within `[startOffset, endOffset]`; up or, for a new leadership, down.
    ///
    /// @return the high watermark now
    public long highWatermark(long offset) {
        highWatermark = Math.clamp(offset, startOffset, tip.endOffset());
        producers.committed(highWatermark);
        return highWatermark;
    }

    /// First offset that readers of committed data may not see (KIP-98). Never before the start, which
    /// retention and DeleteRecords move past the beginning of an open transaction.
    public long lastStableOffset() {
        return producers.isAny() ? producers.lastStableOffset() : highWatermark;
    }

    /// All below is in flushed segments, so a recovery need not read it. Moved by [#flushed].
    public long recoveryPoint() {
        return durable.recoveryPoint();
    }

    /// A power failure takes nothing below it. Moved by [#flushed] and [#journaled].
    public long durableEnd() {
        return durable.end();
    }

    /// Bytes of all segments.
    public long sizeBytes() {
        long size = tip.written();
        for (int i = 0; i < segments.count() - 1; i++) size += segments.get(i).size(bench);
        return size;
    }

    public long activeBaseOffset() {
        return segments.active().baseOffset;
    }

    public int segmentCount() {
        return segments.count();
    }

    /// The number of segments from the one that holds `offset` to the active one.
    public int segmentsFrom(long offset) {
        return segments.count() - segments.indexOf(offset);
    }

    /// What is known of producers here. Owned by this log.
    public Producers producers() {
        return producers.all();
    }

    /// False after [#shortenTowards], until the truncation or a [#producersRead] has ended. Meanwhile [#producers] and
    /// appends may block, and no record is stable.
    public boolean knowsProducers() {
        return !producers.isUnknown();
    }

    /// @return null if the log [#knowsProducers]
    public LogRead producersRead() {
        return producers.read();
    }

    /// How many producers are known.
    public int producerCount() {
        return producers.count();
    }

    /// Forgets producers that wrote nothing for `expirationMs`.
    ///
    /// @return false if they are more than one turn of an event loop can afford; the next call goes on with the rest
    public boolean expireProducers(long nowMs, long expirationMs) {
        return producers.expire(nowMs, expirationMs);
    }

    KnownProducers knownProducers() {
        return producers;
    }

    Workbench bench() {
        return bench;
    }

    /// Appends as leader of `leaderEpoch`: checks, assigns offsets and epoch in place, gathers.
    ///
    /// The buffer holds exactly one batch, of the quorum's own one or more. It is patched, and
    /// borrowed, with its position and limit, until [#write], which moves the position.
    ///
    /// Not looked into: the checksum and the records. What depends on them (keys of compacted topics, each
    /// record's timestamp, another codec) the caller does before.
    ///
    /// @param nowMs wall clock
    public Appended appendAsLeader(ByteBuffer batches, int leaderEpoch, Origin origin, long nowMs) {
        tip.throwIfFailed();
        if (tip.isLost()) return Appended.Refused.DISK_FULL;
        try {
            Appended refused = Admission.check(bench.batches.over(batches), settings, origin, nowMs);
            if (refused != null) return refused;
            return tip.lead(batches, leaderEpoch, origin, nowMs);
        } catch (DiskFault fault) {
            throw tip.failed(fault);
        } catch (Malformed bad) {
            return new Appended.Invalid(Appended.Invalid.Kind.CORRUPT, bad.getMessage());
        }
    }

    /// Appends what a leader's log has from [#endOffset] on, offsets and epochs as they are.
    /// Batches below the end are passed over; one cut off at the buffer's end is left. The buffer's
    /// bytes are borrowed until [#write].
    ///
    /// @param epochMax the leader's epoch: a batch of a later one is damaged, as no checksum covers its epoch
    /// @return [Appended.At] for what was taken, which may be no batch at all
    public Appended appendAsFollower(ByteBuffer batches, int epochMax, long nowMs) {
        tip.throwIfFailed();
        if (tip.isLost()) return Appended.Refused.DISK_FULL;
        try {
            return tip.follow(batches, epochMax, nowMs);
        } catch (DiskFault fault) {
            throw tip.failed(fault);
        } catch (Malformed bad) {
            return new Appended.Invalid(Appended.Invalid.Kind.CORRUPT, bad.getMessage());
        }
    }

    /// Writes what was gathered since the last call.
    ///
    /// @return false if the disk is full: then none of the [Appended.At] given since the last call
    ///         with a `lastOffset` of [#endOffset] or above has happened
    public boolean write() {
        tip.throwIfFailed();
        try {
            return tip.write();
        } catch (DiskFault fault) {
            throw tip.failed(fault);
        }
    }

    /// Bytes of whole batches from the one holding `offset` on, the last perhaps cut off.
    ///
    /// @param offset within `[startOffset, endOffset]`, which the caller has checked
    /// @param maxBytes 0 or more
    /// @param wholeFirst give the first batch whole even if it is larger (KIP-74); else nothing then
    /// @param upTo no batch at or above this offset is given
    /// @return null if there is nothing; released by whoever sends it
    /// @throws DiskFault of kind ROTTEN if the batch cannot be found, or is part of the [Health#damage]
    public Disk.Slice read(long offset, int maxBytes, boolean wholeFirst, long upTo) {
        return reader.read(offset, maxBytes, wholeFirst, upTo);
    }

    /// The bytes that a [#read] would touch, found without touching them; null if it would begin in the `newestBytes`.
    public Disk.Slice vicinity(long offset, int maxBytes, int newestBytes) {
        return reader.vicinity(offset, maxBytes, newestBytes);
    }

    /// A job that loads the page which the next append goes into; null if that is in the page cache.
    public Work.Job endLoad() {
        return reader.endLoad();
    }

    /// The offset index that [#vicinity] would search, found without reading it; null if it would search none.
    public Disk.Slice indexOfVicinity(long offset, int newestBytes) {
        return reader.indexOfVicinity(offset, newestBytes);
    }

    /// What has to be read so that a [#read] finds `offset` without a long walk; null if nothing. It is null whenever
    /// the [#vicinity] has less than [#UNINDEXED_BYTES_MAX].
    public LogRead indexRead(long offset) {
        return IndexRepair.around(this, offset);
    }

    /// Whether a [#read] for a client can be afforded now: its slice keeps a file open until it is sent.
    public boolean hasFilesToSpare() {
        return disk.hasFilesToSpare();
    }

    /// Bytes between the batch of `offset` and the end, roughly: tells warm reads from cold ones.
    public long bytesFrom(long offset) {
        return reader.bytesFrom(offset);
    }

    /// The first record whose timestamp is `timestampMs` or later, below `upTo`.
    public TimeSearch searchTime(long timestampMs, long upTo) {
        return TimeSearch.first(this, bench, timestampMs, Math.min(upTo, tip.endOffset()));
    }

    /// The record with the largest timestamp below `upTo`, the first of equals.
    public TimeSearch searchMaxTimestamp(long upTo) {
        return TimeSearch.largest(this, bench, Math.min(upTo, tip.endOffset()));
    }

    /// Notes that `epoch` begins at the end of the log: a new leader does this before any append.
    public void beginEpoch(int epoch) {
        assert tip.isIdle();
        if (epoch > epochs.latest()) epochs.begin(epoch, tip.endOffset());
    }

    /// The largest timestamp in the last segment that has one; -1 if there is none.
    public long newestTimestamp() {
        long newest = -1;
        for (int i = segments.count() - 1; i >= 0 && newest < 0; i--) newest = segments.get(i).maxTimestamp(bench);
        return newest;
    }

    /// The newest epoch known; -1 if none.
    public int latestEpoch() {
        return epochs.latest();
    }

    /// The epoch of the batch at `offset`, or that an append at the end would follow; -1 if
    /// unknown.
    public int epochAt(long offset) {
        return epochs.at(offset);
    }

    /// @param epoch as asked by OffsetForLeaderEpoch
    public EpochEnd endOfEpoch(int epoch) {
        return epochs.endOf(epoch, tip.endOffset());
    }

    /// Transactions aborted that overlap `[offset, upTo)`, in order of their markers.
    public List<AbortedTransaction> abortedTransactions(long offset, long upTo) {
        return reader.abortedTransactions(offset, upTo);
    }

    /// As above, without many that `read`, which begins with the batch of `offset`, does not reach.
    public List<AbortedTransaction> abortedTransactions(long offset, long upTo, Disk.Slice read) {
        return reader.abortedTransactions(offset, upTo, read);
    }

    /// As [#abortedTransactions(long, long)], for a long range: the result's `get` blocks, and is for `Work`.
    public Supplier<List<AbortedTransaction>> abortedTransactionsLater(long offset, long upTo) {
        losses.requireComplete(offset, endOffset());
        return new AbortsView(this, Math.max(0, segments.floor(offset)), segments.count(), offset, upTo);
    }

    /// Closes the active segment if it has batches and begins one at the end of the log.
    ///
    /// Not after a cut until it [#isSettled]: the new segment could survive a power failure that
    /// brings back what was cut off before it, two histories in one log.
    ///
    /// @return false if that is so or the disk is full; the active segment goes on then
    public boolean roll(long nowMs) {
        tip.throwIfFailed();
        try {
            return tip.isSettled() && tip.rollTo(tip.nextOffset(), nowMs);
        } catch (DiskFault fault) {
            throw tip.failed(fault);
        }
    }

    /// Applies retention by time, size and start offset. The active segment is closed only if all of it may go, or if
    /// it is older than `max.compaction.lag.ms`. It blocks if the log has many segments.
    ///
    /// @return files to be deleted later, or null
    public Removal removeOld(long nowMs) {
        return removeOld(nowMs, end -> end);
    }

    /// As above. `deletable` is told the offset before which records have expired, and says before which they may go.
    public Removal removeOld(long nowMs, LongUnaryOperator deletable) {
        return Retention.applyAll(this, nowMs, deletable);
    }

    /// As much of [#removeOld] as one turn of an event loop can afford.
    public Retention.Slice removeSomeOld(long nowMs, LongUnaryOperator deletable) {
        return new Retention(this, deletable).apply(nowMs);
    }

    /// The offset before which [#removeSomeOld] finds records that have outlasted their retention twice, or that go for
    /// another reason than their age.
    public long overdueEnd(long nowMs) {
        return new Retention(this, end -> end).overdueEnd(nowMs);
    }

    /// Whether [#removeSomeOld] may close the active segment now.
    public boolean isRolledByRetention(long nowMs) {
        return new Retention(this, end -> end).rolls(nowMs);
    }

    /// Records below `offset` are deleted, here and in the tier.
    void startAt(long offset) {
        assert offset >= tier.deletedBefore : "the start falls from " + tier.deletedBefore + " to " + offset;
        tier.deletedBefore = offset;
        epochs.truncateStart(offset);
        startHereAt(Math.max(startOffset, offset));
    }

    /// Records below `offset` are not on this disk any more.
    void startHereAt(long offset) {
        assert offset >= startOffset : "the local start falls from " + startOffset + " to " + offset;
        startOffset = offset;
        highWatermark = Math.max(highWatermark, offset);
        durable.startAt(segments.first().baseOffset);
    }

    /// Where the last cleaning ended; 0 if there was none. Nothing below has to be looked at for keys
    /// that come again. Of this log only, not of another of its name.
    public long cleanEnd() {
        return compaction.cleanEnd();
    }

    /// What a checkpoint may say of [#cleanEnd]. A power cut can undo a cleaning until its renames are synced.
    public long syncedCleanEnd() {
        return compaction.syncedCleanEnd();
    }

    /// The log's directory was synced after the latest [#cleaned].
    public void cleaningSynced(Cleaning cleaning) {
        compaction.synced(cleaning);
    }

    /// What has to be read so that [#cleaning] and [#dirtRatio] do not block; null if nothing.
    public LogRead dirtRead() {
        return Dirt.read(this);
    }

    /// Whether the next [#flush] writes a snapshot of the producers, which compaction may be waiting for.
    public boolean awaitsSnapshot() {
        return snapshots.hasUntried();
    }

    /// Whether the journal may have entries of a closed segment, which keep compaction from it until the next [#flush].
    public boolean hasJournaledClosedSegment() {
        return durable.journaling().firstWithEntries() < activeBaseOffset();
    }

    /// What compaction would do now; null if it does not pay or may not be (see [Dirt]).
    public Cleaning cleaning(Cleaning.Limits limits, long nowMs) {
        Dirt dirt = Dirt.of(this, bench, nowMs);
        return dirt == null ? null : new Cleaning(this, dirt, limits, nowMs);
    }

    /// Share of bytes that [#cleaning] would look at for the first time; 0 if it would do nothing.
    public double dirtRatio(long nowMs) {
        Dirt dirt = Dirt.of(this, bench, nowMs);
        return dirt == null ? 0 : dirt.ratio();
    }

    /// Puts the groups that a cleaning has rewritten so far in place of their segments.
    ///
    /// @return files to be deleted later; if the log changed meanwhile those of the cleaning itself
    public Removal cleaned(Cleaning cleaning) {
        return new Removal(disk, compaction.finish(cleaning, bench), settings.fileDeleteDelayMs());
    }

    /// Whether it holds what was written to it.
    public Health health() {
        return health;
    }

    public Losses losses() {
        return losses;
    }

    public Purges purges() {
        return purges;
    }

    public AgedRoll agedRoll() {
        return agedRoll;
    }

    public SpareFiles spareFiles() {
        return spareFiles;
    }

    public ResumePoints resumePoints() {
        return resumePoints;
    }

    public EpochNote epochNote() {
        return epochNote;
    }

    /// Raises the start to `offset`, at most [#highWatermark]: DeleteRecords, or the leader's
    /// start. Segments below go with the next [#removeOld].
    public void raiseStart(long offset) {
        assert offset <= highWatermark : offset;
        losses.giveUpBefore(offset);
        if (offset > tier.deletedBefore) startAt(offset);
    }

    /// Drops a few segments, if a truncation to `offset` would take more than one turn of an event loop can afford.
    ///
    /// @param offset -1 before [#truncateFully]
    /// @return files to be deleted later; null if the truncation can take the rest
    public Removal shortenTowards(long offset) {
        int before = segments.count();
        List<Path> files = new Truncation(this).towards(offset);
        return segments.count() == before ? null : new Removal(disk, files, settings.fileDeleteDelayMs());
    }

    /// What has to be read so that [#truncateTo] does not block; null if nothing.
    public LogRead truncationRead(long offset) {
        return new Truncation(this).read(offset);
    }

    /// Cuts all from `offset` on. Nothing gathered may be pending. Without a [#truncationRead] before, it reads what
    /// producers wrote since the last snapshot that is left.
    ///
    /// @return files to be deleted later, or null
    public Removal truncateTo(long offset, long nowMs) {
        List<Path> files = new Truncation(this).to(offset, nowMs);
        return files.isEmpty() ? null : new Removal(disk, files, settings.fileDeleteDelayMs());
    }

    /// Drops everything and starts anew at `offset`.
    ///
    /// @return files to be deleted later
    public Removal truncateFully(long offset, long nowMs) {
        List<Path> files = new Truncation(this).fully(offset, nowMs);
        return new Removal(disk, files, settings.fileDeleteDelayMs());
    }

    /// How often records below the high watermark were truncated since the log was opened, as they are after an unclean
    /// election. State that was built from such records has to be built again.
    public int committedTruncations() {
        return committedTruncations;
    }

    /// How often it was truncated at all.
    int truncations() {
        return truncations;
    }

    /// All from `end` on was cut off, at `position` of the active segment.
    void endsAt(long end, int position) {
        if (end < highWatermark()) committedTruncations++;
        tip.moveTo(end, position);
        tip.cut();
        cut(Math.min(startOffset, end), end);
        snapshots.truncateTo(disk, end);
        durable.directoryChanged();
        producers.areUnknown();
        losses.givenUp.forgetFrom(end);
    }

    /// Everything was dropped.
    void beginsAt(long offset) {
        committedTruncations++;
        tip.moveTo(offset, 0);
        cut(offset, offset);
        producers.areGone();
        losses.givenUp.forgetFrom(0);
    }

    private void cut(long start, long end) {
        truncations++;
        truncationPlan = null;
        health.revised();
        startOffset = start;
        tier.cutTo(start);
        highWatermark = Math.clamp(highWatermark, start, end);
        compaction.truncateTo(end);
        purges.limitToLogEnd();
        durable.cutTo(end);
    }

    /// False from a cut ([#truncateTo], or the rest of a write for which the disk had no room) until a
    /// [#flush] made after it is done. A follower flushes before it goes on fetching.
    public boolean isSettled() {
        return tip.isSettled();
    }

    /// While a checkpoint file still has an offset that was cut, no flush makes the log [settled][#isSettled].
    public void awaitsCheckpoints(boolean awaits) {
        tip.awaitsCheckpoints = awaits;
    }

    /// Whether `flush.messages`, `flush.ms`, a segment just closed or a cut ask for a flush.
    public boolean wantsFlush(long nowMs) {
        return durable.wantsFlush(nowMs);
    }

    /// Whether the last flush has found the disk too full to move the [#recoveryPoint].
    public boolean isFlushOwed() {
        return durable.isFlushOwed();
    }

    /// What has to be synced for all that is written to be on the platter; null if nothing.
    public Flush flush() {
        return durable.flush(null);
    }

    /// As [#flush()], and afterwards `journal` can take the next appends.
    public Flush flush(Journal journal) {
        return durable.flush(journal::newKey);
    }

    /// How many bytes the journal would have to take for all that is written to be durable; -1 if that needs a
    /// [#flush].
    public int bytesForJournal(long nowMs) {
        return durable.bytesForJournal(nowMs);
    }

    /// Captures the last bytes, in place of a [#flush]. Only one of the two is under way at a time.
    ///
    /// @param bytes what [#bytesForJournal] has just returned
    public Entry journalEntry(int bytes) {
        return durable.entry(bytes);
    }

    /// Tells that the journal is done with `entry`: moves [#durableEnd].
    ///
    /// @return false if the entry does not count, and a [#flush] has to take its place
    public boolean journaled(Entry entry) {
        return durable.journaled(entry);
    }

    /// Whether the journal may have entries of this log. Nothing can be truncated or repaired then, because a replay
    /// would undo it.
    public boolean isJournaled() {
        return durable.journaling().hasEntries();
    }

    /// Makes the next [#flush] void all entries that the journal has of this log.
    public void leaveJournal() {
        durable.journaling().giveUp();
    }

    /// Tells that `flush.run` went well: moves [#recoveryPoint], unless the log was cut or renamed meanwhile.
    ///
    /// @return offset before which all is on the platter; above [#recoveryPoint] if a recovery has to read it
    public long flushed(Flush flush, long nowMs) {
        return durable.flushed(flush, nowMs);
    }

    /// Ends a life in good order. After the returned flush ran (it also writes what indexes and
    /// producers gathered), or at once if it is null, the directory opens without recovery. No
    /// other method may be called after.
    ///
    /// The flush may throw a `DiskFault` of kind FULL: then there must be no mark of a clean stop.
    public Flush close() {
        assert tip.isIdle();
        closeFiles(bench);
        tip.throwIfFailed();
        return durable.lastFlush();
    }

    /// Closes the files of a log whose disk has failed, and writes nothing. No other method may be called after.
    public void abandon() {
        durable.lease().end();
        if (bench != null) closeFiles(bench);
    }

    void closeFiles(Workbench bench) {
        for (int i = 0; i < segments.count(); i++) segments.get(i).closeFiles(bench);
    }

    /// Renames the directory to be deleted (`<topic>-<p>.<uuid32>-delete`). No other method may be called after.
    ///
    /// @param unique names the deletion, or the first number from it on that is not in use
    public Removal delete(Uuid unique) {
        Path renamed = rename(LogName.unused(disk, partition, LogName.Kind.DELETE, unique));
        durable.journaling().all().forEach(Key::cover);
        return new Removal(disk, List.of(renamed), settings.fileDeleteDelayMs());
    }

    /// Renames the directory of a replica that the metadata does not place here. No other method may be called after.
    public void stray(Uuid unique) {
        rename(LogName.unused(disk, partition, LogName.Kind.STRAY, unique));
    }

    /// Goes on under another name, new in the same directory; the next [#flush] makes it last. One that is
    /// under way does not count. Gives the name back.
    public Path rename(Path renamed) {
        health.revised();
        if (bench != null) closeFiles(bench);
        durable.lease().endByRenaming(directory, renamed);
        for (int i = 0; i < segments.count(); i++) segments.get(i).movedTo(renamed);
        snapshots.movedTo(renamed);
        durable.renamed();
        return directory = renamed;
    }

    /// Holds in every state between calls. Reads nothing.
    void checkInvariants() {
        long endOffset = tip.endOffset();
        assert tier.deletedBefore <= startOffset : tier.deletedBefore + " > " + startOffset;
        assert startOffset <= highWatermark : startOffset + " > " + highWatermark;
        assert highWatermark <= endOffset : highWatermark + " > " + endOffset;
        assert durableEnd() <= endOffset : durableEnd() + " > " + endOffset;
        assert endOffset <= tip.nextOffset() : endOffset + " > " + tip.nextOffset();
        assert segments.first().baseOffset <= startOffset : startOffset;
        assert segments.active().baseOffset <= endOffset : endOffset;
        epochs.checkInvariants();
        producers.checkInvariants();
    }
}
