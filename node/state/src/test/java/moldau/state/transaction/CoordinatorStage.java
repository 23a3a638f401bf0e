package moldau.state.transaction;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.state.Decision;
import moldau.state.FakeLog;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.state.Runtime;
import moldau.wire.record.TransactionLogValue;

/// A transaction coordinator on a log in memory, which fails over and loses what was not committed. It checks
/// that transactional ids take the allowed steps only (I39).
final class CoordinatorStage {
    static final int TIMEOUT_MS = 10_000;
    private static final long START_WALL_MS = 1_700_000_000_000L;
    private static final Map<TransactionState, Set<TransactionState>> STEPS = new EnumMap<>(Map.of(
            TransactionState.EMPTY, EnumSet.of(
                    TransactionState.EMPTY, TransactionState.ONGOING, TransactionState.PREPARE_ABORT),
            TransactionState.ONGOING, EnumSet.of(
                    TransactionState.ONGOING, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT),
            TransactionState.PREPARE_COMMIT, EnumSet.of(TransactionState.COMPLETE_COMMIT),
            TransactionState.PREPARE_ABORT, EnumSet.of(TransactionState.COMPLETE_ABORT),
            TransactionState.COMPLETE_COMMIT, EnumSet.of(
                    TransactionState.EMPTY, TransactionState.ONGOING, TransactionState.PREPARE_ABORT),
            TransactionState.COMPLETE_ABORT, EnumSet.of(
                    TransactionState.EMPTY, TransactionState.ONGOING, TransactionState.PREPARE_ABORT)));

    final FakeLog<TransactionRecord> log = new FakeLog<>();
    TransactionCoordinator coordinator;
    private Runtime<TransactionRecord> runtime;
    boolean commitsByItself = true;
    long committedEnd;
    int epoch;
    private long nowMs = 1_000;
    private long lastProducerId = 100;

    CoordinatorStage() {
        log.onAppend = () -> {
            checkSteps();
            if (commitsByItself) commitUpTo(log.endOffset());
        };
        restart();
    }

    private void restart() {
        epoch++;
        coordinator = new TransactionCoordinator(TransactionLimits.DEFAULT);
        runtime = new Runtime<>(coordinator, log, 5_000);
        for (int i = 0; i < log.records.size(); i++) runtime.replay(log.records.get(i), i);
        coordinator.calendar(nowMs, wallMs());
        runtime.activate(log.endOffset(), nowMs);
        commitUpTo(committedEnd);
        coordinator.checkInvariants();
    }

    private long wallMs() {
        return START_WALL_MS + nowMs;
    }

    /// Replicas have caught up.
    void commitUpTo(long endOffset) {
        committedEnd = Math.max(committedEnd, endOffset);
        runtime.committed(committedEnd);
    }

    /// Another node leads, which has what is committed and perhaps some of the rest.
    void failOver(long endOffset) {
        assert endOffset >= committedEnd;
        runtime.fail(Refusal.NOT_LEADER);
        log.records.subList((int) endOffset, log.records.size()).clear();
        restart();
    }

    void pass(long ms) {
        long untilMs = nowMs + ms;
        while (runtime.nextDeadlineMs() <= untilMs) {
            nowMs = Math.max(nowMs, runtime.nextDeadlineMs());
            runtime.tick(nowMs);
            coordinator.checkInvariants();
        }
        nowMs = untilMs;
    }

    long freshProducerId() {
        return ++lastProducerId;
    }

    /// @param answer gets null where there is none
    <A> void ask(Supplier<Decision<TransactionRecord, A>> question, Consumer<A> answer) {
        coordinator.calendar(nowMs, wallMs());
        runtime.ask(nowMs, new Reply<A>() {
            @Override
            public void answer(A it) {
                answer.accept(it);
            }

            @Override
            public void refused(Refusal why) {
                answer.accept(null);
            }
        }, _ -> question.get());
        coordinator.checkInvariants();
    }

    /// Transactions whose end is decided for good.
    List<Prepared> decided() {
        var decided = new ArrayList<Prepared>();
        for (Prepared each : coordinator.prepared()) if (each.offset() < committedEnd) decided.add(each);
        return decided;
    }

    private void checkSteps() {
        var last = new HashMap<String, TransactionLogValue>();
        for (TransactionRecord each : log.records) {
            TransactionLogValue next = each.value();
            TransactionLogValue before = next == null ? last.remove(each.transactionalId())
                    : last.put(each.transactionalId(), next);
            if (before == null || next == null) continue;
            assertTrue(STEPS.get(TransactionalIds.state(before)).contains(TransactionalIds.state(next)),
                    () -> before + " -> " + next);
            assertTrue(next.producerId() != before.producerId() || next.producerEpoch() >= before.producerEpoch(),
                    () -> "an epoch goes back: " + before + " -> " + next);
        }
    }
}
