package moldau.broker.replica;

import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import moldau.base.Task;
import moldau.broker.config.ReplicationSettings;
import moldau.log.Gap;
import moldau.log.Log;
import moldau.log.Losses;
import moldau.wire.message.FetchResponse;

/// The state machine that ends the gaps of one log, from the first to the last. It waits for nothing and knows no
/// network: its effects go to the log's [Gap]s and to a [Host]. `GapFillTest` has its transcripts.
///
/// ```text
///   RESTING ──► LOOKING ──► ASKING ──► RESTING      a round has brought nothing, and has a Verdict
///                ▲ ▲ │       │  │
///                │ │ ▼       │  ▼
///                │ FLUSHING ◄┘ READING_PRODUCERS    before the first batches are taken
///                └──────────────┘
/// ```
///
/// A round is a [ReplicaWalk] for the first missing offset. It begins anew with each broker that has sent some records.
/// A round that brings nothing ends with one of the [Verdict]s. Records are given up only in [#giveUp].
final class GapFill {
    /// A follower that has just started serves only up to an old high watermark, until it hears from its leader.
    static final int ROUNDS_BEFORE_GIVING_UP = 5;
    /// A disk can be full for just a moment, as during a compaction.
    static final int ROUNDS_WITHOUT_ROOM = 15;
    /// A complete replica may be about to join the ISR. It never will if it needs records from this one's gap.
    static final int ROUNDS_FOR_COMPLETE_REPLICA = 60;

    enum State {
        /// Between two rounds.
        RESTING,
        /// It goes on in the next turn, so that no turn closes more than one of the log's gaps.
        LOOKING,
        ASKING,
        READING_PRODUCERS,
        FLUSHING
    }

    /// Whose batches the log takes.
    private enum Sources {
        /// A compacted log takes none, because replicas are compacted at different times.
        UNCOMPACTED,
        /// There is no complete replica to copy, so even a compacted log is pieced together.
        ANY
    }

    /// What follows a round that has brought nothing. [#verdict] has the conditions.
    private enum Verdict {
        /// Another round may find more, or a broker that has not answered may have the records.
        WAIT_FOR_REPLICAS,
        /// Another replica has the records, but the disk has no [RefillRoom].
        WAIT_FOR_ROOM,
        /// As above, for so long or with readers blocked that the round counts against the records.
        RUN_OUT_OF_ROOM,
        /// The leader has no room, and makes way for a complete replica.
        RESIGN,
        /// The log is compacted and an in-sync replica is complete, so this one resigns and makes a [FreshCopy].
        COPY_AGAIN,
        /// The log is compacted, and no replica is complete.
        PIECE_TOGETHER,
        GIVE_UP_ONLY_REPLICA,
        GIVE_UP_NOBODY_HAS,
        GIVE_UP_NOBODY_SENT,
        GIVE_UP_NO_ROOM
    }

    interface Host extends RepairHost {
        long nowMs();

        /// `moldau.repair.wait.ms` as of now.
        long waitMs();

        boolean isLeader();

        /// Sets room aside for all that is missing, in place of the earlier claim.
        boolean claimRoom();

        /// The log directory, as a message names it.
        String directory();

        boolean mayResign();

        /// Takes this replica out of the ISR.
        void resign();

        void inNextTurn(Task task);

        /// @param then is told false if the read has failed
        void readProducers(Gap gap, Consumer<Boolean> then);

        /// Makes what a gap has got back durable.
        void flush(Gap gap, Task then);

        void gapClosed();

        void roundEnded();

        /// The operator should hear what [GapFill#describe] says.
        void warn();

        /// The operator should hear that deleted keys may come back.
        void warnOfPieces(Set<Integer> brokers);
    }

    private final Host host;
    private final Log log;
    private final Losses losses;
    /// The brokers that have had a gap too. If theirs is gone, they may merely have given it up.
    private final Set<Integer> damaged = new TreeSet<>();
    private final Set<Integer> knownBehind = new TreeSet<>();
    private State state = State.RESTING;
    private Sources sources = Sources.UNCOMPACTED;
    private GapPatience patience;
    /// The missing records below it are given up, and their gaps are closed one in each turn.
    private long givenUpEnd;
    private String obstacle = "it is asking the other replicas for them";

    GapFill(Host host) {
        this.host = host;
        this.log = host.log();
        this.losses = log.losses();
        this.patience = GapPatience.since(host.nowMs());
    }

    State state() {
        return state;
    }

    boolean isOver() {
        return host.isGone() || losses.firstGap() == null;
    }

    boolean blocksReaders() {
        return losses.blocksReaders(host.isLeader());
    }

    /// Says what is missing, and why it still is. The fill must not be over.
    String describe() {
        long offset = losses.firstGap().offset();
        return "lacks offsets " + offset + " to " + (losses.resumesAt(offset) - 1) + ", and " + obstacle;
    }

    void claimRoom() {
        losses.waitsForRoom(!host.claimRoom());
        if (!losses.waitsForRoom()) patience = patience.withCrampedRounds(0);
    }

    void beginRound() {
        assert state == State.RESTING : state;
        lookAgain();
    }

    /// A step has thrown, or could not be done.
    void endRound() {
        if (state == State.RESTING) return;
        state = State.RESTING;
        host.roundEnded();
    }

    void diskFull() {
        if (!isOver()) waitBecause("its disk is full");
    }

    private void lookAgain() {
        state = State.LOOKING;
        host.inNextTurn(this::look);
    }

    private void look() {
        if (gapToFill() instanceof Gap gap) ask(gap, survey(gap), ReplicaWalk.from(gap.offset(), host));
    }

    /// @return null if no gap needs records now; the machine has moved on then
    private Gap gapToFill() {
        if (isOver() || host.image() == null) {
            endRound();
            return null;
        }
        Gap gap = losses.firstGap();
        gap.skipTo(givenUpEnd);
        if (!gap.isFilled()) return gap;
        finish(gap);
        return null;
    }

    private GapSurvey survey(Gap gap) {
        claimRoom();
        return new GapSurvey(gap.offset(), gap.endOffset(), losses.resumesAt(gap.offset()));
    }

    private void ask(Gap gap, GapSurvey survey, ReplicaWalk walk) {
        state = State.ASKING;
        if (walk.isOver()) conclude(survey);
        else walk.ask(host, takesRecords() ? ReplicaWalk.PORTION : 1, row -> answered(gap, survey, walk, row));
    }

    private void answered(Gap gap, GapSurvey survey, ReplicaWalk walk, FetchResponse.Partition row) {
        assert state == State.ASKING : state;
        if (isOver() || host.image() == null || !gap.isOpen()) {
            lookAgain();
        } else if (ReplicaReader.hasRecords(row) && takesRecords() && !gap.knowsProducers()) {
            readProducers(gap);
        } else if (take(walk.broker(), row, gap, survey)) {
            obstacle = "it is fetching them from broker " + walk.broker();
            goOn(survey(gap), ReplicaWalk.from(gap.offset(), host).preferring(walk.broker()));
        } else {
            goOn(survey, walk.nextBroker());
        }
    }

    /// The survey no longer counts if the first missing offset is another one by now.
    private void goOn(GapSurvey survey, ReplicaWalk walk) {
        if (!(gapToFill() instanceof Gap gap)) return;
        if (gap.offset() == survey.offset) ask(gap, survey, walk);
        else ask(gap, survey(gap), ReplicaWalk.from(gap.offset(), host));
    }

    private void readProducers(Gap gap) {
        state = State.READING_PRODUCERS;
        host.readProducers(gap, mayGoOn -> {
            if (mayGoOn) lookAgain();
            else endRound();
        });
    }

    private boolean takesRecords() {
        return !losses.waitsForRoom() && (sources == Sources.ANY || !losses.hasGapInCompactedLog());
    }

    /// @return whether the gap has become smaller; otherwise the survey has the reason
    private boolean take(int broker, FetchResponse.Partition row, Gap gap, GapSurvey survey) {
        if (row.logState().hasGap()) damaged.add(broker);
        if (!ReplicaReader.hasRecords(row)) {
            survey.sentNothing(broker, row, host.image());
        } else if (damaged.contains(broker) && firstOffset(row) >= gap.endOffset()) {
            survey.lacksUpTo(firstOffset(row));
        } else if (!takesRecords() || !inheritPurges(row, gap)) {
            survey.holds(broker, row);
        } else if (gap.append(row.records())) {
            return true;
        } else {
            survey.sentNothing(broker, row, host.image());
        }
        return false;
    }

    private static long firstOffset(FetchResponse.Partition row) {
        ByteBuffer records = row.records();
        return records.remaining() < Long.BYTES ? -1 : records.getLong(records.position());
    }

    /// Batches from below the other replica's purges may lack the tombstones and markers of earlier records here. With
    /// this note the log counts as compacted.
    ///
    /// @return whether it still takes the batches
    private boolean inheritPurges(FetchResponse.Partition row, Gap gap) {
        long purgedEnd = Math.min(row.logState().purgedEnd(), gap.endOffset());
        return purgedEnd <= gap.offset() || log.purges().inherit(purgedEnd) && takesRecords();
    }

    private void conclude(GapSurvey survey) {
        if (knownBehind.addAll(survey.behind)) patience = patience.withoutClearRounds();
        patience = patience.afterRound(survey, !losses.waitsForRoom(), host.waitMs(), host.nowMs());
        if (!survey.holders.isEmpty() && losses.waitsForRoom()) {
            waitBecause("fetching " + losses.missingBytes() + " bytes again would leave too little room in "
                    + host.directory() + ". Free more space, or lower the topic's retention");
        }
        act(verdict(survey), survey);
        if (givenUpEnd > survey.offset) lookAgain();
        else endRound();
    }

    /// The first line whose condition holds decides.
    private Verdict verdict(GapSurvey survey) {
        if (survey.holders.isEmpty()) {
            if (host.image().replicas().size() == 1) return Verdict.GIVE_UP_ONLY_REPLICA;
            if (patience.clearRounds() < ROUNDS_BEFORE_GIVING_UP) return Verdict.WAIT_FOR_REPLICAS;
            return survey.unsure.isEmpty() ? Verdict.GIVE_UP_NOBODY_HAS : Verdict.GIVE_UP_NOBODY_SENT;
        }
        boolean mayMakeWay = hasCompleteSource(survey) && host.mayResign();
        if (losses.waitsForRoom()) {
            if (!blocksReaders() && patience.crampedMs() < host.waitMs()) return Verdict.WAIT_FOR_ROOM;
            if (blocksReaders() && host.isLeader() && mayMakeWay) return Verdict.RESIGN;
            boolean isLastRound = patience.crampedRounds() + 1 >= ROUNDS_WITHOUT_ROOM;
            return isLastRound && mayStartLater(survey) ? Verdict.GIVE_UP_NO_ROOM : Verdict.RUN_OUT_OF_ROOM;
        }
        if (mayMakeWay) return Verdict.COPY_AGAIN;
        int rounds = damaged.containsAll(survey.complete) ? ROUNDS_BEFORE_GIVING_UP : ROUNDS_FOR_COMPLETE_REPLICA;
        if (patience.clearRounds() >= rounds && sources != Sources.ANY) return Verdict.PIECE_TOGETHER;
        return Verdict.WAIT_FOR_REPLICAS;
    }

    private void act(Verdict verdict, GapSurvey survey) {
        switch (verdict) {
            case WAIT_FOR_REPLICAS -> waitForUnsure(survey);
            case WAIT_FOR_ROOM -> { }
            case RUN_OUT_OF_ROOM -> patience = patience.withCrampedRounds(patience.crampedRounds() + 1);
            case RESIGN -> host.resign();
            case COPY_AGAIN -> {
                obstacle = "it will copy the partition again from a complete leader";
                if (host.isLeader() || survey.complete.contains(host.image().leader())) host.resign();
            }
            case PIECE_TOGETHER -> {
                sources = Sources.ANY;
                host.warnOfPieces(survey.holders);
                waitForUnsure(survey);
            }
            case GIVE_UP_ONLY_REPLICA ->
                giveUp(survey, survey.resumesAt, "their segments are missing, and it has no other replica");
            case GIVE_UP_NOBODY_HAS -> giveUp(survey, survey.resumesAt, "no replica has them");
            case GIVE_UP_NOBODY_SENT -> giveUp(survey, survey.resumesAt,
                    "no replica has sent them within " + ReplicationSettings.MOLDAU_REPAIR_WAIT_MS.key());
            case GIVE_UP_NO_ROOM -> giveUp(survey, losses.resumesAt(survey.offset),
                    "their segments were deleted, and the disk has no room for them");
        }
    }

    /// The one transition that loses records for good: those from the survey's offset to `endOffset`.
    private void giveUp(GapSurvey survey, long endOffset, String cause) {
        assert survey.offset == losses.firstGap().offset() : "the survey is of offset " + survey.offset;
        assert endOffset > survey.offset : endOffset;
        assert endOffset <= losses.resumesAt(survey.offset) : "this replica has records before " + endOffset;
        if (survey.holders.isEmpty()) {
            boolean isAlone = host.image().replicas().size() == 1;
            assert endOffset <= survey.resumesAt : "another replica may have offset " + survey.resumesAt;
            assert isAlone || patience.clearRounds() >= ROUNDS_BEFORE_GIVING_UP : patience;
            assert isAlone || survey.unsure.isEmpty() || patience.unsureMs() >= host.waitMs() : survey.unsure;
        } else {
            assert losses.waitsForRoom() : "brokers " + survey.holders + " have the records";
            assert mayStartLater(survey) : "brokers " + survey.holders + " have records that are still needed";
            assert blocksReaders() || patience.crampedMs() >= host.waitMs() : patience;
        }
        // Remote storage serves what lies before the local start offset.
        long remoteEnd = survey.offset == log.startOffset() ? log.tier().copiedEnd() : 0;
        losses.lost(Math.max(survey.offset, remoteEnd), endOffset, cause);
        givenUpEnd = endOffset;
    }

    /// Followers adopt their leader's start offset. That is like retention, unless old records are still current.
    private boolean mayStartLater(GapSurvey survey) {
        return survey.offset == log.startOffset() && !losses.hasGapInCompactedLog();
    }

    private boolean hasCompleteSource(GapSurvey survey) {
        return survey.complete.stream().anyMatch(each -> !damaged.contains(each) && host.image().isr().has(each));
    }

    private void waitForUnsure(GapSurvey survey) {
        if (survey.unsure.isEmpty()) return;
        waitBecause("it waits for a replica that may have them (" + String.join(", ", survey.unsure) + "). To go on"
                + " without that replica, set " + ReplicationSettings.MOLDAU_REPAIR_WAIT_MS.key() + " to 0");
    }

    private void waitBecause(String why) {
        obstacle = why;
        host.warn();
    }

    private void finish(Gap gap) {
        if (gap.isSegmentEmpty()) {
            close(gap);
            return;
        }
        state = State.FLUSHING;
        host.flush(gap, () -> {
            assert state == State.FLUSHING : state;
            if (isOver() || !gap.isOpen()) look();
            else close(gap);
        });
    }

    private void close(Gap gap) {
        gap.close();
        host.gapClosed();
        lookAgain();
    }
}
