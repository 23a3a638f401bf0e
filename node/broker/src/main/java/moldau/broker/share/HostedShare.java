package moldau.broker.share;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import moldau.base.Clock;
import moldau.base.Containment;
import moldau.base.Loop;
import moldau.base.Printable;
import moldau.base.Task;
import moldau.base.fault.DiskFault;
import moldau.broker.config.ShareGroupConfigs;
import moldau.broker.connection.Requester;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Watch;
import moldau.log.Log;
import moldau.state.Machine;
import moldau.state.cluster.Features;
import moldau.state.share.Acknowledgement;
import moldau.state.share.Acquisition;
import moldau.state.share.DeliveryRules;
import moldau.state.share.QueueLimit;
import moldau.state.share.QueueMemory;
import moldau.state.share.RecordTraits;
import moldau.state.share.SharePartition;
import moldau.state.share.SharePartition.Objection;
import moldau.state.share.SharePartitionKey;
import moldau.state.share.ShareProgress;
import moldau.state.share.ShareStateRequest;
import moldau.state.share.ShareStateResult;
import moldau.state.share.StateBatch;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One share partition on a partition that we lead, in one leader epoch. On the partition's loop.
///
/// ```text
///   read from the coordinator ──► no start yet: find it, write it ──► serve ──► end
/// ```
///
/// One state write is in flight at a time, and later changes go with the next. The share partition is unloaded when the
/// leadership ends, a write fails, or it is idle. The next fetch then loads it from the coordinator again.
///
/// A leader is not notified when a group is deleted or its offsets are reset. It learns that from a rejected write.
final class HostedShare implements Requester {
    static final Objection NOTHING_HELD = new Objection(Errors.INVALID_RECORD_STATE,
            "The member holds no record of this partition: its locks have expired, or the leader has changed.");

    private static final Logger LOG = LoggerFactory.getLogger(HostedShare.class);
    private static final long IDLE_MS = 60_000;
    /// The idle timeout of a share partition that is expensive to reload. A worker that connects only occasionally
    /// might never wait for the reload.
    private static final long COSTLY_IDLE_MS = 25 * 3_600_000;
    private static final int DEAD_LETTERS_AT_ONCE = 500;
    /// So many waiting records are read again without a noticeable pause.
    private static final int CHEAP_RECORDS = 10_000;
    /// How often a share coordinator that has no room is asked whether it has some again.
    private static final long ROOM_CHECK_MS = 10_000;

    private final SharePartitionKey key;
    private final Partition partition;
    private final Shard shard;
    private final Context context;
    private final int leaderEpoch;
    private final Watch watch;
    private final QueueMemory.Account memory;
    private final Excerpts excerpts;
    /// The fetches that wait for records. Each is woken once.
    private final Set<Task> sleepers = new LinkedHashSet<>();
    /// The sessions that skip this partition until its log grows, by member.
    private final Map<String, ShareRotation> quietIn = new LinkedHashMap<>();
    private List<Consumer<Objection>> unwritten = new ArrayList<>();
    /// The new members that get no records until a state write is confirmed: the next write, or the one in flight.
    private Set<String> newcomers = new HashSet<>();
    private Set<String> newcomersOfWrite = Set.of();
    /// Whether to write even if nothing has changed.
    private boolean isInDoubt;
    /// Null while loading.
    private SharePartition machine;
    private List<SharePartition.Delay> formerDelays;
    private int stateEpoch;
    private boolean isWriting;
    private boolean isSendingLetters;
    private boolean isEnded;
    /// As the group's setting was when the machine's index entries were made.
    private boolean entriesCommittedOnly;
    private Objection loadFailure;
    /// The limit that was last reported to [QueueRoom]; null for none.
    private QueueLimit limit;
    private long usedMs;
    private long writtenMs;
    private Loop.Timer timer;
    private long timerMs = Machine.NEVER;

    /// @param forget is called when a share partition has been unloaded
    record Context(
            ShareGroupConfigs configs, ShareStates states, DeadLetterSender deadLetters, QueueRoom room,
            Seldom troubles, Consumer<SharePartitionKey> forget) {}

    /// @param delays the pending delays of the instance that this one replaces
    HostedShare(SharePartitionKey key, Partition partition, Context context, List<SharePartition.Delay> delays) {
        this.formerDelays = delays;
        this.key = key;
        this.partition = partition;
        this.shard = partition.shard();
        this.context = context;
        this.leaderEpoch = partition.leaderEpoch();
        this.memory = context.room().memory().open();
        this.excerpts = new Excerpts(context.room().memory().open());
        this.watch = partition.watch(() -> run(this::news));
        this.usedMs = shard.clock().nowMs();
    }

    @Override
    public Loop loop() {
        return shard.loop();
    }

    /// It only reads the log, so a bug ends this share partition and leaves the partition alone.
    @Override
    public void failed(Throwable bug) {
        shard.containment().report(Containment.Part.PARTITION, partition + " of share group " + key.group(), bug);
        ShareLoop.on(loop(), () -> end(Errors.NOT_LEADER_OR_FOLLOWER));
    }

    void load() {
        load(ShareProgress.UNKNOWN);
    }

    /// A power cut or an unclean election can take the last records of the log and leave their state. The records that
    /// get those offsets must not count as finished. So each leader tells the coordinator once how far its log has the
    /// records that `stored` can speak of.
    ///
    /// @return [ShareProgress#UNKNOWN] if there is nothing to tell
    private long firstLostOffset(ShareStateResult stored) {
        Log log = partition.log();
        // A mirror begins no epochs of its own, and copies lost records again.
        if (stored.progressEpoch() >= leaderEpoch || partition.copiesFromSource()) return ShareProgress.UNKNOWN;
        return stored.progressEpoch() < 0 ? log.endOffset() : log.endOfEpoch(stored.progressEpoch()).endOffset();
    }

    private void load(long lostFrom) {
        context.states().ask(new ShareStateRequest.Read(key, leaderEpoch, lostFrom), this, stored -> {
            if (isEnded) return;
            stateEpoch = stored.stateEpoch();
            if (stored.isRefusal()) cannotLoad(stored);
            else if (lostFrom < 0 && firstLostOffset(stored) >= 0) load(firstLostOffset(stored));
            else if (stored.progress().start() >= 0) serve(stored.progress(), stored.roomBytes());
            else FirstOffset.find(partition, terms().offsetReset(), this, this::begin);
        });
    }

    /// Persists the group's start offset before anything is delivered. Otherwise `latest` would be resolved again after
    /// a restart, and skip the records produced in between.
    private void begin(long start) {
        if (isEnded) return;
        if (start < 0) {
            cannotLoad(ShareStateResult.refusal(Errors.NOT_LEADER_OR_FOLLOWER, null));
            return;
        }
        ShareProgress progress = ShareProgress.startingAt(start);
        context.states().ask(new ShareStateRequest.Write(key, stateEpoch, leaderEpoch, progress), this, written -> {
            if (isEnded) return;
            if (written.isRefusal()) cannotLoad(written);
            else serve(progress, written.roomBytes());
        });
    }

    private void serve(ShareProgress stored, int roomBytes) {
        machine = new SharePartition(stored, roomBytes, memory);
        DeliveryRules rules = terms().rules();
        machine.resume(rules.scheduling().backoffs(stored, shard.clock().nowMs(), shard.clock().wallMs()), rules);
        machine.resume(formerDelays, rules);
        formerDelays = List.of();
        shard.witness().saw("servesShare", machine, key.partition(), leaderEpoch);
        shard.witness().saw("loadedShare", new ObservedShare(key, machine, () -> isEnded), stateEpoch, leaderEpoch);
        changed();
    }

    /// Ends a failed load. Members cannot handle an unavailable share coordinator, so for that they get no records and
    /// no error.
    private void cannotLoad(ShareStateResult refusal) {
        if (!ShareStates.isUnavailable(refusal.error())) loadFailure = objection(refusal);
        end(Errors.NONE);
    }

    private static Objection objection(ShareStateResult refusal) {
        short error = switch (refusal.error()) {
            case Errors.FENCED_LEADER_EPOCH, Errors.FENCED_STATE_EPOCH, Errors.NOT_LEADER_OR_FOLLOWER ->
                    Errors.NOT_LEADER_OR_FOLLOWER;
            case Errors.GROUP_ID_NOT_FOUND, Errors.UNKNOWN_TOPIC_OR_PARTITION -> refusal.error();
            default -> ShareStates.isUnavailable(refusal.error())
                    ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.UNKNOWN_SERVER_ERROR;
        };
        return new Objection(error, refusal.why() != null ? refusal.why() : Errors.message(refusal.error()));
    }

    /// Returns the error for members if the load has failed, otherwise null.
    Objection loadFailure() {
        return loadFailure;
    }

    boolean isLoaded() {
        return machine != null;
    }

    /// Whether no fetch waits, no write is in flight, and no member holds a record.
    boolean isIdle() {
        return machine != null && sleepers.isEmpty() && !isWriting && machine.isAtRest();
    }

    /// Whether unloading is cheap. It loses the index of waiting records, which must be read again before later ones
    /// are delivered. In remote storage, each of them may cost a download.
    boolean isCheapToReadAgain() {
        boolean downloads = terms().rules().scheduling().readsRecords() && partition.isRemote(machine.start());
        return machine.unfinishedCount() <= (downloads ? 0 : CHEAP_RECORDS);
    }

    /// Makes a new member wait until the coordinator has accepted a write, which proves that the group was not
    /// recreated or reset.
    void admit(String member) {
        if (machine == null) return;
        newcomers.add(member);
        isInDoubt = true;
        flush();
    }

    List<SharePartition.Delay> delays() {
        return machine.delays();
    }

    /// Roughly how many bytes there are from the first record that a member could get.
    long bytesAhead() {
        if (!hasWork()) return 0;
        long next = machine.nextOffset(terms().rules());
        long indexed = machine.dueUpcomingBytes(terms().rules());
        if (next == SharePartition.NOTHING) return indexed;
        try {
            return indexed + partition.log().bytesFrom(Math.max(next, partition.log().earliestOffset()));
        } catch (DiskFault fault) {
            shard.broken(partition, fault);
            return 0;
        }
    }

    /// Passes over what retention or DeleteRecords has deleted. That may free keys, or room in a full partition.
    private void forgetDeleted() {
        long earliest = partition.log().earliestOffset();
        if (earliest <= machine.start()) return;
        boolean hadChanged = machine.hasChanged();
        machine.skip(machine.start(), earliest - 1);
        // The caller may be within an append, from where nothing can be written.
        if (!hadChanged && machine.hasChanged()) shard.loop().insist(task(this::flush));
    }

    boolean hasWork() {
        if (machine == null || isEnded) return false;
        forgetDeleted();
        ShareGroupConfigs.Terms terms = terms();
        if (terms.committedOnly() && !shard.loadProducers(partition)) return false;
        if (terms.committedOnly() != entriesCommittedOnly) machine.dropUpcoming();
        entriesCommittedOnly = terms.committedOnly();
        if (machine.dueUpcomingBytes(terms.rules()) > 0) return true;
        long next = machine.nextOffset(terms.rules());
        return next != SharePartition.NOTHING && next < partition.visibleEnd(terms.committedOnly());
    }

    /// @param isFirst nothing was found for the answer yet, so one batch may exceed `bytesMax`
    Delivery take(Acquisition.Demand demand, int bytesMax, boolean isFirst) {
        usedMs = shard.clock().nowMs();
        boolean isNewcomer = newcomers.contains(demand.member()) || newcomersOfWrite.contains(demand.member());
        if (isNewcomer || !hasWork()) return Delivery.NOTHING;
        ShareGroupConfigs.Terms terms = terms();
        var acquisition = new Acquisition(
                machine, terms.rules(), demand, partition.visibleEnd(terms.committedOnly()), usedMs);
        assert quietIn.isEmpty() || partition.hasNewsPending() : "I101: a share session skips records of " + key;
        var traits = new TraitsReader(terms.rules().scheduling(), shard.clock().wallMs(),
                terms.rules().keepsDeadLetters(), this::warnOfInvalidTime);
        var reader = new DeliveryReader(partition, acquisition, terms.committedOnly(), traits, excerpts);
        Delivery delivery = reader.read(bytesMax, isFirst);
        context.room().countRead(reader.logBytes());
        if (!delivery.acquired().isEmpty()) shard.writeGate().locksRecords(partition);
        for (StateBatch each : delivery.acquired()) shard.witness().saw("delivered", key, each.first(), each.last());
        flush();
        return delivery.count() == 0 && acquisition.hasMoved() && hasWork() ? delivery.cutShort() : delivery;
    }

    private void warnOfInvalidTime(RecordTraits job) {
        if (!context.troubles().isDue(key.group())) return;
        LOG.warn("Share group {} {} offset {} of {}: its header {} is not a time within ten years, such as"
                + " 1767225600000 (milliseconds, and not seconds) or 2026-01-01T00:00:00Z",
                Printable.escape(key.group()), job.isExpired() ? "gives up" : "does not delay", job.offset(), partition,
                Printable.escape(terms().rules().scheduling().notBeforeHeader()));
    }

    void acknowledge(String member, List<Acknowledgement> said, Consumer<Objection> answer) {
        usedMs = shard.clock().nowMs();
        Objection objection = machine == null
                ? NOTHING_HELD : machine.acknowledge(member, said, terms().rules(), usedMs);
        if (objection != null || !machine.hasChanged() && !isWriting) {
            answer.accept(objection);
            return;
        }
        unwritten.add(answer);
        changed();
    }

    void release(String member) {
        if (quietIn.remove(member) instanceof ShareRotation rotation) rotation.wake(key);
        if (machine == null) return;
        machine.releaseAll(member, terms().rules(), shard.clock().nowMs());
        changed();
    }

    /// Runs `sleeper` once there may be something to take, or this has ended.
    void sleep(Task sleeper) {
        if (isEnded) sleeper.run();
        else sleepers.add(sleeper);
    }

    void leave(Task sleeper) {
        sleepers.remove(sleeper);
    }

    /// Lets the member's next fetches skip this partition, if only an append can give them anything.
    void markQuietIfDrained(String member, ShareRotation rotation) {
        if (!isDrained() || !rotation.markQuiet(key)) return;
        quietIn.put(member, rotation);
        usedMs = shard.clock().nowMs();
    }

    private boolean isDrained() {
        return machine != null && !isEnded && machine.start() >= partition.log().endOffset();
    }

    private void wakeSessions() {
        for (ShareRotation each : quietIn.values()) each.wake(key);
        quietIn.clear();
    }

    /// The log or the settings have changed.
    void news() {
        if (isEnded) return;
        if (!quietIn.isEmpty() && !isDrained()) wakeSessions();
        if (partition.leaderEpoch() != leaderEpoch) {
            end(partition.isGone() ? partition.goneError() : Errors.NOT_LEADER_OR_FOLLOWER);
        } else if (!sleepers.isEmpty() && hasWork()) {
            wake();
        }
    }

    private void wake() {
        List<Task> woken = List.copyOf(sleepers);
        sleepers.clear();
        woken.forEach(Task::run);
    }

    private void changed() {
        flush();
        news();
    }

    private void flush() {
        if (isEnded) return;
        setTimer();
        report(machine.limit(terms().rules()));
        if (isWriting) return;
        // Dead letters are chosen now and sent after the write, so that their records are durably marked as given up.
        List<StateBatch> dead = isSendingLetters ? List.of() : machine.nextDeadLetters(DEAD_LETTERS_AT_ONCE);
        List<Consumer<Objection>> waiting = unwritten;
        unwritten = new ArrayList<>();
        if (!machine.hasChanged() && !isInDoubt) {
            sendLetters(dead);
            for (Consumer<Objection> each : waiting) each.accept(null);
            return;
        }
        isWriting = true;
        isInDoubt = false;
        newcomersOfWrite = newcomers;
        newcomers = new HashSet<>();
        ShareProgress change = machine.takeChange();
        if (terms().rules().scheduling().backoffMs() > 0) change = change.releasedAt(shard.clock().wallMs());
        if (shard.image().feature(Features.SHARE) < Features.SHARE_DEAD_LETTERS) change = change.withoutArchiving();
        var write = new ShareStateRequest.Write(key, stateEpoch, leaderEpoch, change);
        context.states().ask(write, this, written -> {
            isWriting = false;
            writtenMs = shard.clock().nowMs();
            newcomersOfWrite = Set.of();
            Objection objection = written.isRefusal() ? objection(written) : null;
            if (objection != null) cannotWrite(written, objection);
            else if (!isEnded) machine.written(written.roomBytes());
            sendLetters(dead);
            for (Consumer<Objection> each : waiting) each.accept(objection);
            changed();
        });
    }

    private void cannotWrite(ShareStateResult refusal, Objection objection) {
        boolean isUnexpected = objection.error() == Errors.UNKNOWN_SERVER_ERROR;
        if (isUnexpected && context.troubles().isDue("unwritten " + key.group())) {
            LOG.error("The share coordinator does not store the progress of share group {} in {}, so acknowledged"
                    + " records will be delivered again: {}", Printable.escape(key.group()), partition,
                    objection.why());
        }
        end(objection.error());
    }

    /// @param now the limit that holds records back; null for none
    private void report(QueueLimit now) {
        if (now == limit) return;
        limit = now;
        if (now == null) {
            context.room().ended(key);
            return;
        }
        var shortage = new QueueRoom.Shortage(key.group(), partition.toString(), now);
        context.room().began(key, shortage);
        if (!context.troubles().isDue(now + " " + key.group())) return;
        LOG.warn("Share group {} holds back records of {} until earlier ones are finished. {}",
                Printable.escape(key.group()), partition, shortage.advice());
    }

    private void sendLetters(List<StateBatch> dead) {
        if (dead.isEmpty() || isEnded) return;
        isSendingLetters = true;
        context.deadLetters().send(partition, key.group(), terms(), dead, this, last -> {
            isSendingLetters = false;
            if (isEnded) return;
            // A record between these ranges may have been given up meanwhile, and has no letter yet.
            for (StateBatch each : dead) {
                if (each.first() <= last) machine.archived(each.first(), Math.min(each.last(), last));
            }
            changed();
        });
    }

    private void setTimer() {
        long wantedMs = Math.min(machine.nextDeadlineMs(), shard.clock().nowMs() + IDLE_MS);
        if (wantedMs >= timerMs) return;
        if (timer != null) timer.cancel();
        timerMs = wantedMs;
        // The clock's milliseconds are rounded down, so one more is never early.
        timer = shard.loop().at(Clock.nanosPast(wantedMs), task(this::tick));
    }

    private void tick() {
        timerMs = Machine.NEVER;
        long nowMs = shard.clock().nowMs();
        machine.expire(terms().rules(), nowMs);
        forgetDeleted();
        if (!hasWork() && machine.isAtRest()) excerpts.forget();
        boolean isUnused = nowMs - usedMs >= IDLE_MS;
        // Pending dead letters would keep this loaded forever, so a write checks whether the group still exists.
        isInDoubt |= isUnused && isSendingLetters;
        isInDoubt |= limit == QueueLimit.STATE_SIZE && nowMs - writtenMs >= ROOM_CHECK_MS;
        boolean isWorthKeeping = !isCheapToReadAgain() && nowMs - usedMs < COSTLY_IDLE_MS;
        // If its group is gone, a refused write frees the memory.
        isInDoubt |= isUnused && isWorthKeeping && nowMs - writtenMs >= IDLE_MS;
        if (isUnused && isIdle() && delays().isEmpty() && !isWorthKeeping) end(Errors.NONE);
        else changed();
    }

    /// @param error for acknowledgements that have not been sent to the coordinator
    void end(short error) {
        if (isEnded) return;
        assert error != Errors.NONE || unwritten.isEmpty() : key;
        isEnded = true;
        watch.leave();
        memory.close();
        excerpts.forget();
        report(null);
        if (timer != null) timer.cancel();
        context.forget().accept(key);
        for (Consumer<Objection> each : unwritten) each.accept(new Objection(error, null));
        unwritten.clear();
        wakeSessions();
        wake();
    }

    DescribeClusterResponse.QueuePartition describe() {
        String name = partition.name().toString();
        return new DescribeClusterResponse.QueuePartition(partition.name().topic(), key.partition(),
                machine.finishedCount(), machine.lockedCount(), machine.firstOwner(),
                machine.isAtLockLimit(terms().rules()),
                limit == null ? "" : new QueueRoom.Shortage(key.group(), name, limit).advice());
    }

    private ShareGroupConfigs.Terms terms() {
        return context.configs().terms(key.group());
    }
}
