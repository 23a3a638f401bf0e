package moldau.broker.partition;

import java.nio.ByteBuffer;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Task;
import moldau.broker.config.TopicTuning;
import moldau.log.Appended;
import moldau.log.Log;
import moldau.log.Origin;
import moldau.log.Removal;
import moldau.log.Retention;
import moldau.log.TopicPartition;
import moldau.replication.isr.Copy;
import moldau.replication.isr.Durability;
import moldau.replication.isr.Following;
import moldau.replication.isr.Leading;
import moldau.replication.isr.Replicas;
import moldau.replication.leader.LedPartition;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.Ids;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Rules;
import moldau.wire.mirror.TopicMirror;

/// One partition as this broker holds it: its log, whether we lead or follow, and who waits for it.
/// Lives on the loop of its [Shard]; every method is called there.
///
/// ```text
///               lead                        follow
///   leading ◄────────── neither: no leader ────────► following
///      └──────── a newer epoch, another leader ──────────┘
/// ```
public final class Partition implements LedPartition {
    public static final String RESTORING = "The topic takes no records until `moldau restore` has finished it.";

    private final TopicPartition name;
    private final Uuid topicId;
    private final Shard shard;
    private LogDir directory;
    private Log log;
    private final Syncing syncing;
    private final Copy replica = new PartitionCopy(this);
    private Rules rules;
    /// Null until the settings are known.
    private Durability durability;
    private final Waiters waiters = new Waiters();
    /// DeleteRecords waits for the starts of the followers' logs.
    private final Waiters startWaiters = new Waiters();
    private final Watchers watchers = new Watchers();
    private final RecentWrites recentWrites = new RecentWrites();
    private final ResentMarkers resentMarkers = new ResentMarkers();
    private Leading leading;
    private Following following;
    private int epoch = -1;
    private int inheritedEpoch = -1;
    private boolean isInheritedIntact;
    private Task onSynced;
    private CommitListener commitListener;
    private boolean allowsUncleanElection;
    private boolean leadingThrottled;
    private boolean followingThrottled;
    private Ids adding = Ids.NONE;
    private boolean isBeingAdded;
    private boolean gathered;
    /// The start that a crash would bring back while a higher one is on its way into the checkpoint.
    private long checkpointedStart = Long.MAX_VALUE;
    /// None while it is here.
    private short goneError = Errors.NONE;
    /// To another directory; null for none.
    private FutureReplica move;
    /// Null unless the topic is mirrored. It is current only while this broker leads.
    private TopicMirror mirror;
    private boolean isRestoring;
    private String movedTo = "";

    public Partition(TopicPartition name, Uuid topicId, LogDir directory, Log log, Rules rules, Shard shard) {
        this.name = name;
        this.topicId = topicId;
        this.directory = directory;
        this.log = log;
        this.shard = shard;
        this.rules = rules;
        this.syncing = new Syncing(this, shard);
    }

    public TopicPartition name() {
        return name;
    }

    @Override
    public int index() {
        return name.partition();
    }

    @Override
    public Uuid topicId() {
        return topicId;
    }

    public LogDir directory() {
        return directory;
    }

    /// Where the controller is to know this replica: where it lies, or will lie in a moment.
    public LogDir toldDirectory() {
        return move != null && move.isTold() ? move.logDir() : directory;
    }

    /// The copy that is made in another directory; null if there is none.
    public Log copy() {
        return move == null ? null : move.log();
    }

    /// Where [#copy] is.
    public LogDir copyDirectory() {
        return move.logDir();
    }

    public FutureReplica move() {
        return move;
    }

    public void move(FutureReplica move) {
        this.move = move;
    }

    /// The copy has taken the log's place.
    public void moved(Log copy, LogDir directory) {
        this.log = copy;
        this.directory = directory;
        if (log.epochNote().awaitsFlush()) syncing.appended();
        changed();
    }

    public Shard shard() {
        return shard;
    }

    public Log log() {
        return log;
    }

    /// What the topic asks of the batches clients write to it.
    public Rules rules() {
        return rules;
    }

    /// The topic's settings are these, or changed.
    ///
    /// @param broker this one
    public void tune(TopicTuning of, int broker) {
        rules = of.rules();
        log.settings(of.log());
        if (copy() != null) copy().settings(of.log());
        durability(of.durability());
        allowsUncleanElection = of.allowsUncleanElection();
        leadingThrottled = of.leading().has(name.partition(), broker);
        followingThrottled = of.following().has(name.partition(), broker);
        changed();
    }

    /// What was written before may not be on the platter, and counts only when it is.
    private void durability(Durability now) {
        boolean isNew = durability != null && now != durability;
        durability = now;
        if (!isNew || isGone()) return;
        if (now == Durability.FSYNC) sync();
        if (leading != null && leading.durability(now)) inSyncChanged();
    }

    /// Notes the replicas that a reassignment is adding, so that their traffic is counted by itself.
    public void adding(Ids replicas, int nodeId) {
        adding = replicas;
        isBeingAdded = replicas.has(nodeId);
    }

    public boolean isAdding(int replica) {
        return adding.has(replica);
    }

    /// What followers that are behind read is throttled.
    public boolean isLeadingThrottled() {
        return leadingThrottled;
    }

    /// What we copy while we are behind is throttled.
    public boolean isFollowingThrottled() {
        return followingThrottled;
    }

    @Override
    public boolean isLeader() {
        return leading != null && !isGone();
    }

    /// @return the epoch we lead in; -1 if we do not
    public int leaderEpoch() {
        return isLeader() ? leading.epoch() : -1;
    }

    /// The leader's view; null if we do not lead.
    @Override
    public Leading leading() {
        return leading;
    }

    /// Whom we follow and how; null if we lead, or nobody does.
    public Following following() {
        return following;
    }

    /// The newest leader epoch the metadata told of, whoever leads in it; -1 before.
    public int knownEpoch() {
        return epoch;
    }

    /// The latest leader epoch that the log has records of, has led in, or has agreed with; -1 if there is none.
    public int logEpoch() {
        return Math.max(log.latestEpoch(), log.epochNote().epoch());
    }

    /// Notes that the log's records were written before this process had the replica.
    ///
    /// @param isIntact whether the log was there, and had lost nothing that was flushed
    public void inheritsRecords(boolean isIntact) {
        inheritedEpoch = log.epochAt(log.endOffset() - 1);
        isInheritedIntact = isIntact;
    }

    /// Whether the log has all that the process before has confirmed to a leader or a producer.
    public boolean hasAllConfirmed() {
        return isInheritedIntact && syncing.flushesEveryWrite();
    }

    /// The leader epoch of the last record at [#inheritsRecords]; -1 if there was none.
    public int inheritedEpoch() {
        return inheritedEpoch;
    }

    public ResentMarkers resentMarkers() {
        return resentMarkers;
    }

    /// Takes over as leader. The epoch is noted at the log's end before anything is appended (I3).
    public void lead(Leading next) {
        assert next.epoch() >= logEpoch() : name + " would lead in epoch " + next.epoch() + " after " + logEpoch();
        boolean newEpoch = leading == null || leading.epoch() != next.epoch();
        following = null;
        onSynced = null;
        epoch = next.epoch();
        leading = next;
        if (newEpoch && next.epoch() > log.latestEpoch() && !copiesFromSource()) log.beginEpoch(next.epoch());
        shard.witness().saw("leads", this, log.highWatermark(), epoch);
        moved();
        if (!isFlushed()) syncing.appended();
        watchers.news();
    }

    /// The same leadership, other replicas.
    public void replicas(Replicas replicas, long nowMs) {
        int before = leading.replicas().isr().length;
        if (leading.replicas(replicas, nowMs)) inSyncChanged();
        shard.traffic().inSyncChanged(before, replicas.isr().length);
        changed();
    }

    /// The high watermark moved because other replicas count now.
    public void inSyncChanged() {
        moved();
        watchers.news();
    }

    /// Leads no more: those who wait learn it.
    public void stopLeading() {
        if (leading == null) return;
        leading = null;
        waiters.fail(Errors.NOT_LEADER_OR_FOLLOWER);
        startWaiters.fail(Errors.NOT_LEADER_OR_FOLLOWER);
        watchers.news();
    }

    /// Tells the producers that wait to look for another leader, although this one has not heard of any.
    public void sendProducersAway() {
        waiters.failProducers(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /// Acknowledges the writes with `acks=1` that have waited for the followers.
    public void acknowledgeAlone() {
        waiters.acknowledgeAlone();
    }

    /// Follows in a new epoch; not while we lead.
    ///
    /// @param next null: there is nobody to follow
    public void follow(Following next, int epoch) {
        assert leading == null : name;
        following = next;
        onSynced = null;
        this.epoch = epoch;
        shard.witness().saw("follows", this, log.highWatermark(), epoch);
        // What a killed process left may be in the page cache only, and no append will ask for its sync.
        if (next != null && !isFlushed()) syncing.appended();
        watchers.news();
    }

    /// Runs `task` whenever more of the log is on the platter, as long as we follow in this epoch.
    public void onSynced(Task task) {
        onSynced = task;
    }

    /// Deleted, or its directory is offline: `error` is for whoever waits, and whoever asks from now on.
    public void leave(short error) {
        goneError = error;
        leading = null;
        following = null;
        waiters.fail(error);
        startWaiters.fail(error);
        watchers.news();
    }

    /// From now on nothing is written, committed or read. Unlike [#leave] it calls nobody, so it is safe anywhere.
    public void fence(short error) {
        goneError = error;
    }

    public boolean isGone() {
        return goneError != Errors.NONE;
    }

    /// Why it [#isGone].
    public short goneError() {
        return goneError;
    }

    /// @param listener null: nobody listens any more
    public void commitListener(CommitListener listener) {
        commitListener = listener;
    }

    /// Appends as leader; written, and only then true, with [Shard#writeGathered].
    ///
    /// @param batches borrowed until then
    public Appended append(ByteBuffer batches, Origin origin) {
        if (mirror != null) return new Appended.Invalid(Appended.Invalid.Kind.INVALID_RECORD, mirror.refusal());
        if (isRestoring && origin == Origin.CLIENT) {
            return new Appended.Invalid(Appended.Invalid.Kind.INVALID_RECORD, RESTORING);
        }
        return appendOwn(batches, origin);
    }

    /// As [#append], of a control batch that the broker writes before a mirrored topic becomes writable.
    Appended appendControl(ByteBuffer batch) {
        assert !copiesFromSource() : name;
        return appendOwn(batch, Origin.COORDINATOR);
    }

    /// Appends another cluster's batches as leader, with their offsets, epochs and producers. Their epochs must be
    /// below this leader's, so that its own records can be told from them later.
    ///
    /// @param batches borrowed until [Shard#writeGathered]
    public Appended appendForeign(ByteBuffer batches) {
        assert leading != null : name;
        gather();
        return log.appendAsFollower(batches, leading.epoch() - 1, shard.wallMs());
    }

    /// Appends the batches of a backup as leader, at their offsets. Batches below the end of the log are passed over.
    ///
    /// @param batches have this leader's epoch, and are borrowed until [Shard#writeGathered]
    public Appended appendRestored(ByteBuffer batches) {
        assert leading != null && isRestoring : name;
        gather();
        return log.appendAsFollower(batches, leading.epoch(), shard.wallMs());
    }

    /// Whether `moldau restore` is filling the topic. It is current only while this broker leads.
    public boolean isRestoring() {
        return isRestoring;
    }

    /// The value of [TopicMirror#MOVED_TO]; empty unless the topic has moved. It is current while this broker leads.
    public String movedTo() {
        return movedTo;
    }

    public void movedTo(String cluster) {
        movedTo = cluster == null ? "" : cluster.strip();
    }

    public void restoring(boolean isRestoring) {
        this.isRestoring = isRestoring;
    }

    /// Returns what the topic's settings say about its mirror; null if it has none.
    public TopicMirror mirror() {
        return mirror;
    }

    public void mirror(TopicMirror mirror) {
        this.mirror = mirror;
        changed();
    }

    /// Whether the leader fills the log from another cluster. The log then has that cluster's epochs only.
    public boolean copiesFromSource() {
        return mirror != null && !mirror.isClosing();
    }

    private Appended appendOwn(ByteBuffer batches, Origin origin) {
        assert leading != null : name;
        Appended outcome = log.appendAsLeader(batches, leading.epoch(), origin, shard.wallMs());
        if (outcome instanceof Appended.At) gather();
        return outcome;
    }

    private void gather() {
        if (gathered) return;
        gathered = true;
        shard.gathered(this);
    }

    /// Appends what the leader sent, as it is; written with [Shard#writeGathered].
    ///
    /// @param batches borrowed until then
    public Appended appendCopy(ByteBuffer batches) {
        assert following != null : name;
        shard.traffic().copiedIn(batches.remaining(), isBeingAdded);
        gather(); // even of a refused piece some batches may have been taken
        return log.appendAsFollower(batches, following.epoch(), shard.wallMs());
    }

    /// The leader told its high watermark and the start of its log.
    ///
    /// @param startOffset -1 if the leader's start is not known, or not believed
    public void told(long highWatermark, long startOffset) {
        long before = log.highWatermark();
        long now = Following.highWatermark(before, highWatermark, log.endOffset());
        if (now > before) {
            log.highWatermark(now);
            shard.witness().saw("told", this, now, epoch);
        }
        if (startOffset > log.earliestOffset()) startAt(Math.min(startOffset, log.highWatermark()));
        if (now > before) watchers.news();
    }

    /// A follower fetches from `offset` on: it holds all before.
    public void fetchedBy(Leading.Follower replica, long offset) {
        if (leading.fetched(replica, offset, shard.clock().nowMs())) {
            moved();
            watchers.news();
        }
        if (isReadyToJoin(replica.id())) shard.joins().ready(this, replica.id());
        else if (leading.isOneFetchBehind(replica.id())) shard.joins().nearlyReady(this, replica.id());
        answerStartWaiters();
    }

    /// Whether a follower has all that is committed and nothing that is deleted, so that it may be called in sync.
    public boolean isReadyToJoin(int replica) {
        return leading.isReadyToJoin(replica) && leading.knowsStart(replica, log.earliestOffset());
    }

    /// Of what was gathered a first part may have been written when it did not fit, or when a segment was
    /// full; so whoever counts looks at the log's end even if the rest failed.
    ///
    /// @return false if the disk is full: what is not in the log has not happened
    boolean write() {
        gathered = false;
        long before = log.endOffset();
        boolean written = log.write();
        if (log.endOffset() > before) recentWrites.wrote(before, shard.clock().nowMs());
        if (isGone()) return written;
        if (move != null) move.written();
        shard.witness().saw("appended", this, log.endOffset(), epoch);
        if (leading != null && leading.appended(log.endOffset())) moved();
        syncing.appended();
        watchers.news();
        return written;
    }

    /// Cuts all from `offset` on, durable with the next [#sync].
    ///
    /// @return files to be deleted later, or null
    public Removal truncateTo(long offset) {
        changed();
        Removal removal = log.truncateTo(offset, shard.wallMs());
        if (move != null) move.truncatedTo(offset);
        return removal;
    }

    /// Drops everything and starts anew at `offset`, durably with the next [#sync].
    ///
    /// @return files to be deleted later
    public Removal truncateFully(long offset) {
        changed();
        Removal removal = log.truncateFully(offset, shard.wallMs());
        if (move != null) move.truncatedFully();
        return removal;
    }

    /// As [#truncateFully], behind what the tier has.
    public Removal beginAnew(Tier.Beginning beginning) {
        changed();
        Removal removal = log.truncateFully(beginning.offset(), shard.wallMs());
        log.tier().continueFrom(beginning.past().history(), beginning.past().producers());
        if (move != null) move.truncatedFully();
        return removal;
    }

    /// All before `offset` is on the platter.
    void synced(long offset) {
        if (move != null) move.synced();
        if (leading != null && !log.epochNote().awaitsFlush() && leading.synced(Math.min(offset, log.endOffset()))) {
            moved();
            watchers.news();
        }
        answerStartWaiters();
        if (onSynced != null) onSynced.run();
    }

    /// Syncs what is not on the platter; [#onSynced] hears of it.
    public void sync() {
        syncing.now();
    }

    private void moved() {
        if (isGone()) return;
        long before = log.highWatermark();
        long highWatermark = log.highWatermark(leading.highWatermark());
        if (highWatermark > before) {
            shard.witness().saw("committed", this, highWatermark, leading.replicas().partitionEpoch());
        }
        waiters.reached(highWatermark);
        if (commitListener != null) commitListener.committed(highWatermark);
    }

    /// Tells `waiter` when all before `endOffset` is committed; at once if it is.
    public void whenCommitted(long endOffset, Waiter waiter) {
        if (!isLeader()) waiter.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        else if (log.highWatermark() >= endOffset) waiter.committed();
        else waiters.add(endOffset, waiter);
    }

    /// Those who wait for the high watermark.
    public Waiters waiters() {
        return waiters;
    }

    /// The least start among all replicas that are alive or eligible to lead, or -1 while that is not known.
    public long lowWatermark() {
        return leastStart(confirmedStart());
    }

    /// Whether this replica leads, and all replicas have confirmed that they have nothing before `offset`.
    public boolean allReplicasStartAt(long offset) {
        return leading != null && leading.lowWatermark(confirmedStart(), _ -> true) >= offset;
    }

    /// Whether this replica leads, and no follower that counts for [#lowWatermark] has anything before `offset`.
    public boolean followersStartAt(long offset) {
        return leading != null && leastStart(offset) >= offset;
    }

    /// A fenced replica counts if it is eligible, because it can be elected before it has heard of the new start.
    private long leastStart(long ownStart) {
        PartitionImage image = shard.image().partition(topicId(), name.partition());
        return leading.lowWatermark(ownStart, id -> {
            BrokerImage broker = shard.image().broker(id);
            return broker != null && (!broker.fenced() || image != null && image.elr().has(id));
        });
    }

    /// Tells `waiter` when the [#lowWatermark] has reached `offset`.
    public void whenStartsAt(long offset, Waiter waiter) {
        changed();
        if (leading == null) waiter.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        else if (lowWatermark() >= offset) waiter.committed();
        else startWaiters.add(offset, waiter);
    }

    /// Those that [#whenStartsAt] has yet to tell.
    public Waiters startWaiters() {
        return startWaiters;
    }

    /// Whether `offset` is deleted, but a crash or the election of an in-sync replica would undo that.
    public boolean isBeingDeleted(long offset) {
        return leading != null && offset >= 0 && offset < log.earliestOffset()
                && offset >= leading.lowWatermark(confirmedStart(), leading::waitsFor);
    }

    /// Tells `watcher` of every append, commit and change of leadership until it leaves.
    public Watch watch(News watcher) {
        return watchers.add(watcher);
    }

    /// The log, as the rules of replication see it.
    public Copy replica() {
        return replica;
    }

    boolean allowsUncleanElection() {
        return allowsUncleanElection;
    }

    /// Notes that the leader of this epoch has all of the log. With `moldau.durability=fsync`, the log counts for a
    /// commit again when the note is flushed.
    public void noteAgreed(int leaderEpoch) {
        log.epochNote().raise(leaderEpoch);
        if (log.epochNote().awaitsFlush()) syncing.appended();
        changed();
    }

    /// Whether a power failure would take neither records nor the agreed epoch.
    public boolean isFlushed() {
        return log.durableEnd() >= log.endOffset() && !log.epochNote().awaitsFlush();
    }

    /// Whether the replica counts for a commit only after a flush.
    public boolean owesFlush() {
        return syncing.flushesEveryWrite() && !isFlushed();
    }

    /// The first offset a reader may not see.
    ///
    /// @param committedOnly read_committed
    public long visibleEnd(boolean committedOnly) {
        return committedOnly ? log.lastStableOffset() : log.highWatermark();
    }

    /// As [Log#read].
    public Disk.Slice read(long offset, int bytesMax, boolean wholeFirst, long upTo) {
        return log.read(offset, bytesMax, wholeFirst, upTo);
    }

    /// Applies a slice of retention. The new start is confirmed like any other, because a crash can bring segments back.
    ///
    /// @param again see [RetentionHolds#deletableBefore]
    public Retention.Slice removeSomeOld(Task again) {
        long before = log.earliestOffset();
        var slice = log.removeSomeOld(shard.wallMs(),
                end -> shard.deletableBefore(this, end, () -> log.overdueEnd(shard.wallMs()), again));
        confirmStartAbove(before);
        return slice;
    }

    /// Raises the log's start, and wakes the followers' fetches so that they hear of it.
    public void raiseStart(long offset) {
        startAt(offset);
        watchers.news();
    }

    private void startAt(long offset) {
        long before = log.earliestOffset();
        log.raiseStart(offset);
        if (move != null) move.startRose();
        confirmStartAbove(before);
    }

    private void confirmStartAbove(long before) {
        changed();
        if (log.tier().isStartUnflushed()) syncing.now();
        if (log.earliestOffset() == before || log.settings().tiering().isOn()) return;
        checkpointedStart = Math.min(checkpointedStart, before);
        shard.startRose(this);
    }

    /// `log-start-offset-checkpoint` has this start now.
    public void startCheckpointed(long offset) {
        changed();
        boolean isBehind = offset < log.tier().deletedBefore();
        checkpointedStart = isBehind ? offset : Long.MAX_VALUE;
        // The start may have risen again meanwhile.
        if (isBehind) shard.startRose(this);
        answerStartWaiters();
    }

    /// The start that this replica reports to its leader and to DeleteRecords. A crash does not take it back.
    public long confirmedStart() {
        return Math.min(checkpointedStart, log.tier().confirmedStart());
    }

    private void answerStartWaiters() {
        if (leading != null && !startWaiters.isEmpty()) startWaiters.reached(lowWatermark());
    }

    /// Whether `offset` is one of the partition's that only its [#tier] has.
    public boolean isRemote(long offset) {
        return offset < log.startOffset() && offset >= log.earliestOffset();
    }

    public Tier tier() {
        return shard.tierOf(this);
    }

    /// Readers that found nothing may find something now.
    public void news() {
        watchers.news();
    }

    /// As [News#changed]. Fetches skip quiet partitions, so every change that they depend on must call this or [#news].
    public void changed() {
        watchers.changed();
    }

    /// Whether the partition may have changed in this turn, and its watchers are told only at the end of the turn.
    public boolean hasNewsPending() {
        return gathered || isGone();
    }

    public RecentWrites recentWrites() {
        return recentWrites;
    }

    public Syncing syncing() {
        return syncing;
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
