package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.MemoryShare;
import moldau.base.Task;
import moldau.broker.connection.Requester;
import moldau.broker.partition.Shards;
import moldau.state.share.Acquisition;
import moldau.state.share.SharePartition.Objection;
import moldau.state.share.SharePartitionKey;
import moldau.state.share.StateBatch;
import moldau.wire.Errors;

/// One ShareFetch in progress. It acquires the available records or, if there are none, waits for some until its
/// deadline.
///
/// Acquired records cannot be put back, so a round visits the partitions' event loops one after the other, each with
/// the remainder of the fetch's limits. During a round, this object belongs to the loop that is visited.
///
/// ```text
///   WAITING ──► READING ──► READING_WOKEN
///    │   ▲─────────┴──────────────┘
///    ▼
///   FINISHED
/// ```
public final class ShareReading {
    /// The limit on one round's [Delivery#effort]. A fetch of many partitions full of waiting records would otherwise
    /// block an event loop for seconds, and keep a piece of each log in memory.
    private static final long EFFORT_MAX = 8 << 20;

    /// A busy queue fills a fetch from its first few partitions, so this many are read in exactly that order. The
    /// others are grouped by event loop, which saves messages between the loops.
    private static final int FRONT_ROWS = 3;
    private static final long MEMORY_RETRY_MS = 50;

    private final Wish wish;
    private final Requester requester;
    private final Loop home;
    private final Clock clock;
    private final MemoryShare memory;
    private final ShareSessions.Step step;
    private final Predicate<SharePartitionKey> mayRead;
    private final Shards shards;
    private final IntFunction<ShareLoop> loops;
    private final Consumer<List<Row>> done;
    /// The partitions that have a row, or were refused one.
    private final Set<SharePartitionKey> seen = new HashSet<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<Visit> visits = new ArrayList<>(1);
    private final Task sleeper = this::woken;
    /// New rows may join the visits from this index on.
    private int firstOpenVisit;
    private long recordsLeft;
    private int bytesLeft;
    private long bytesAhead;
    private long effort;
    private boolean wantsMore;
    private boolean lacksMemory;
    /// The memory charged for the acquired records, until they are in a response.
    private long chargedBytes;

    // The fields from here on are used only on the requester's event loop.
    private Loop.Timer timer;
    /// Null unless a round is scheduled because there was no memory for a response.
    private Loop.Timer memoryRetry;
    private State state = State.WAITING;
    private Ending ending = Ending.ON_RECORDS;

    private enum State {
        /// No round is in progress, so the rows belong to the home loop.
        WAITING,
        /// A round is visiting the partitions' loops.
        READING,
        /// A partition has changed during the round, so another round follows if this one finds nothing.
        READING_WOKEN,
        FINISHED
    }

    /// When the fetch ends. It only ever moves to a later constant.
    private enum Ending {
        /// As soon as it has acquired records or met an error.
        ON_RECORDS,
        /// Its deadline has passed, so it ends after a round that ignores `minBytes`.
        AFTER_DEADLINE,
        /// The member has disconnected, so it ends without a response.
        ABANDONED
    }

    /// @param demand the limits for all partitions together
    /// @param deadlineNanos the latest time for the response
    public record Wish(Acquisition.Demand demand, int minBytes, int maxBytes, long deadlineNanos) {}

    /// One partition of the fetch, and what came of it.
    public static final class Row {
        private final SharePartitionKey key;
        private boolean isNew;
        private HostedShare share;
        private Delivery delivery = Delivery.NOTHING;
        private Objection objection;
        private boolean wasRead;
        /// Whether it has more records than the rest of the fetch had room for.
        private boolean gotTheRest;

        /// @param isNew to the member's session
        private Row(SharePartitionKey key, boolean isNew) {
            this.key = key;
            this.isNew = isNew;
        }

        public SharePartitionKey key() {
            return key;
        }

        public List<StateBatch> acquired() {
            return delivery.acquired();
        }

        public ByteBuffer records() {
            return delivery.records();
        }

        /// @return null if nothing is wrong
        public Objection objection() {
            return objection;
        }

        /// Whether the share partition was read, which is false while its state is loading.
        public boolean wasRead() {
            return wasRead;
        }
    }

    /// Returns the partitions that move to the end of the session's fetch order: the first one, and those that were
    /// served. One that only filled the remainder of the fetch keeps its place, or it could starve.
    public static List<SharePartitionKey> hadTheirTurns(List<Row> rows) {
        return rows.stream().filter(row -> row == rows.getFirst() || !row.acquired().isEmpty() && !row.gotTheRest)
                .map(Row::key).toList();
    }

    private record Visit(Loop loop, SharePartitions partitions, List<Row> rows) {}

    /// @param mayRead is called once for each partition before it is read, on the requester's loop
    /// @param loops returns the services of the event loop with that index
    /// @param done gets the final rows, on the requester's loop
    public ShareReading(
            Wish wish, ShareSessions.Step step, Predicate<SharePartitionKey> mayRead, Requester requester,
            Shards shards, IntFunction<ShareLoop> loops, Consumer<List<Row>> done) {
        this.step = step;
        this.mayRead = mayRead;
        this.shards = shards;
        this.loops = loops;
        this.wish = wish;
        this.requester = requester;
        this.home = requester.loop();
        this.clock = shards.on(home).clock();
        this.memory = home.memoryShares().responses();
        this.done = done;
        this.recordsLeft = wish.demand().recordsMax();
        addRows(step.fetched());
    }

    private void addRows(List<SharePartitionKey> keys) {
        for (SharePartitionKey key : keys) {
            if (!seen.add(key) || !mayRead.test(key)) continue;
            var row = new Row(key, step.added().contains(key));
            Loop loop = shards.of(row.key.topicId(), row.key.partition()).loop();
            Visit visit = visits.stream().skip(firstOpenVisit).filter(it -> it.loop == loop).findFirst().orElse(null);
            if (visit == null) {
                visit = new Visit(loop, loops.apply(loop.index()).partitions(), new ArrayList<>());
                visits.add(visit);
            }
            visit.rows.add(row);
            rows.add(row);
            if (rows.size() <= FRONT_ROWS) firstOpenVisit = visits.size() - 1;
        }
    }

    public void start() {
        round();
        if (state != State.FINISHED) timer = home.at(wish.deadlineNanos(), requester.task(this::timeUp));
    }

    private void enter(State next) {
        assert switch (next) {
            case READING, FINISHED -> state == State.WAITING;
            case READING_WOKEN -> state == State.READING;
            case WAITING -> state == State.READING || state == State.READING_WOKEN;
        } : state + " cannot become " + next;
        state = next;
    }

    private void round() {
        addRows(step.rotation().listen(sleeper, clock.nowMs()));
        enter(State.READING);
        wantsMore = false;
        lacksMemory = false;
        bytesLeft = wish.maxBytes();
        bytesAhead = 0;
        effort = 0;
        visit(0, ending == Ending.AFTER_DEADLINE || wish.minBytes() <= 1);
    }

    /// @param takes whether to take records, or only to see if there are enough
    private void visit(int index, boolean takes) {
        if (index == visits.size()) {
            if (!takes && bytesAhead >= wish.minBytes()) visit(0, true);
            else requester.back(() -> back(takes));
            return;
        }
        Visit visit = visits.get(index);
        ShareLoop.on(visit.loop, () -> {
            for (Row row : visit.rows) {
                try {
                    readPartition(visit.partitions, row, takes);
                } catch (RuntimeException | Error bug) {
                    failed(row, bug);
                }
            }
            requester.run(() -> visit(index + 1, takes));
        });
    }

    /// Records may have been locked and not read. They are free again when their share partition has ended.
    private void failed(Row row, Throwable bug) {
        row.objection = new Objection(Errors.NOT_LEADER_OR_FOLLOWER, null);
        (row.share != null ? row.share : requester).failed(bug);
    }

    private void readPartition(SharePartitions partitions, Row row, boolean takes) {
        if (row.share != null) row.share.leave(sleeper);
        short error = partitions.check(row.key);
        row.objection = error != Errors.NONE ? new Objection(error, null)
                : row.share == null ? null : row.share.loadFailure();
        if (row.objection != null) return;
        row.share = partitions.open(row.key, wish.demand().member(), row.isNew);
        row.isNew = false;
        row.wasRead = row.share.isLoaded();
        if (!takes) {
            bytesAhead += row.share.bytesAhead();
        } else if (effort >= EFFORT_MAX) {
            wantsMore = true;
        } else if (recordsLeft > 0) {
            take(row);
        }
        if (recordsLeft == wish.demand().recordsMax()) row.share.sleep(sleeper);
        row.share.markQuietIfDrained(wish.demand().member(), step.rotation());
    }

    /// Memory is asked for before anything is locked, so that records which do not fit stay free for other members.
    private void take(Row row) {
        int portion = memory.portionBytes();
        if (portion == 0) {
            lacksMemory = true;
            return;
        }
        bytesLeft = Math.min(bytesLeft, portion);
        Acquisition.Demand all = wish.demand();
        boolean isFirst = recordsLeft == all.recordsMax();
        var rest = new Acquisition.Demand(all.member(), recordsLeft, all.isExact(), all.lotSize(), !isFirst);
        row.delivery = row.share.take(rest, Math.max(0, bytesLeft), isFirst);
        row.gotTheRest = !isFirst && row.delivery.count() > 0 && row.share.hasWork();
        int bytes = row.delivery.records().remaining();
        if (bytes > 0) memory.charge(bytes);
        chargedBytes += bytes;
        bytesLeft -= bytes;
        effort += row.delivery.effort();
        recordsLeft = row.delivery.isAlone() ? 0 : recordsLeft - row.delivery.count();
        wantsMore |= row.delivery.isCutShort();
        if (row.delivery.error() != Errors.NONE) row.objection = new Objection(row.delivery.error(), null);
    }

    private void back(boolean took) {
        boolean wasWoken = state == State.READING_WOKEN;
        enter(State.WAITING);
        boolean isTimeUp = ending == Ending.AFTER_DEADLINE;
        boolean hasNothingToRead = rows.isEmpty() && step.rotation().size() <= seen.size();
        boolean hasAnswer = hasNothingToRead || recordsLeft < wish.demand().recordsMax()
                || rows.stream().anyMatch(row -> row.objection != null);
        if (hasAnswer || ending == Ending.ABANDONED || isTimeUp && took) finish();
        else if (wasWoken || wantsMore || isTimeUp) home.insist(requester.task(this::onWakeup));
        else if (lacksMemory) retryLater();
    }

    private void retryLater() {
        if (memoryRetry != null) return;
        memoryRetry = home.at(clock.nanosIn(MEMORY_RETRY_MS), requester.task(() -> {
            memoryRetry = null;
            onWakeup();
        }));
    }

    /// Schedules another round. It is deferred, because this may be called on any loop, and during an append.
    private void woken() {
        home.insist(requester.task(this::onWakeup));
    }

    private void onWakeup() {
        if (state == State.WAITING) round();
        else if (state == State.READING) enter(State.READING_WOKEN);
    }

    private void timeUp() {
        if (ending == Ending.ON_RECORDS) ending = Ending.AFTER_DEADLINE;
        onWakeup();
    }

    /// The member has gone.
    public void abandon() {
        ending = Ending.ABANDONED;
        if (state == State.FINISHED) releaseMemory();
        else if (state == State.WAITING) finish();
    }

    /// Releases the charge for the records, because the response is charged for them instead. Called after `done` has
    /// run.
    public void releaseMemory() {
        if (chargedBytes > 0) memory.release(chargedBytes);
        chargedBytes = 0;
    }

    private void finish() {
        enter(State.FINISHED);
        step.rotation().stopListening(sleeper);
        if (timer != null) timer.cancel();
        boolean releases = ending == Ending.ABANDONED;
        for (Visit visit : visits) {
            ShareLoop.on(visit.loop, () -> {
                for (Row row : visit.rows) {
                    if (row.share != null) row.share.leave(sleeper);
                    if (releases && !row.acquired().isEmpty()) visit.partitions.release(row.key,
                            wish.demand().member());
                }
            });
        }
        if (releases) releaseMemory();
        else done.accept(rows);
    }
}
