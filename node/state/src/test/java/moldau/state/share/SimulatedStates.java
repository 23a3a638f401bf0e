package moldau.state.share;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import moldau.state.FakeLog;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.state.Runtime;
import moldau.wire.Errors;
import moldau.wire.WireWriter;

/// A share coordinator behind a bad network: questions and answers are late, lost and repeated, commits lag, other
/// nodes take over with what was committed, and the log is cut where the coordinator says that it can be.
final class SimulatedStates {
    private final SplittableRandom random;
    private final FakeLog<ShareStateRecord> log = new FakeLog<>();
    private final List<Runnable> network = new ArrayList<>();
    private final List<Runnable> stragglers = new ArrayList<>();
    private ShareCoordinator machine;
    private Runtime<ShareStateRecord> runtime;
    private long start;
    private long committed;
    private long nowMs;
    boolean isHealthy;

    SimulatedStates(SplittableRandom random) {
        this.random = random;
        takeOver();
    }

    /// @param answer is called once, with a refusal if something was lost
    void ask(ShareStateRequest question, Consumer<ShareStateResult> answer) {
        Runnable lost = () -> answer.accept(ShareStateResult.refusal(Errors.COORDINATOR_NOT_AVAILABLE, null));
        if (fails(8)) (random.nextBoolean() ? network : stragglers).add(() -> arrive(question, _ -> {}));
        if (fails(12)) network.add(lost);
        else network.add(() -> arrive(question, it -> network.add(fails(12) ? lost : () -> answer.accept(it))));
    }

    private boolean fails(int oneIn) {
        return !isHealthy && random.nextInt(oneIn) == 0;
    }

    private void arrive(ShareStateRequest question, Consumer<ShareStateResult> answer) {
        runtime.ask(nowMs, new Reply<ShareStateResult>() {
            @Override
            public void answer(ShareStateResult it) {
                answer.accept(it);
            }

            @Override
            public void refused(Refusal why) {
                answer.accept(ShareStateResult.refusal(Errors.NOT_COORDINATOR, null));
            }
        }, _ -> machine.ask(question, nowMs));
    }

    void step(long now) {
        nowMs = now;
        runtime.tick(nowMs);
        if (!network.isEmpty()) network.remove(random.nextInt(network.size())).run();
        if (!stragglers.isEmpty() && fails(20)) stragglers.remove(random.nextInt(stragglers.size())).run();
        if (!fails(2)) {
            committed = log.endOffset();
            runtime.committed(committed);
            start = Math.max(start, machine.neededFrom());
        }
        if (fails(60)) {
            runtime.fail(Refusal.NOT_LEADER);
            log.records.subList((int) random.nextLong(committed, log.endOffset() + 1), log.records.size()).clear();
            takeOver();
        }
    }

    /// Replays the log from its bytes.
    void takeOver() {
        machine = new ShareCoordinator(new ShareCoordinator.Pace(4, 3_000), _ -> 2, () -> 1 << 20);
        runtime = new Runtime<>(machine, log, 5_000);
        for (long at = start; at < log.endOffset(); at++) {
            ShareStateRecord record = log.records.get((int) at);
            var key = new WireWriter().begin();
            var value = new WireWriter().begin();
            record.writeKey(key);
            boolean hasValue = record.writeValue(value);
            runtime.replay(ShareStateRecord.read(key.contiguous(), hasValue ? value.contiguous() : null), at);
        }
        runtime.activate(log.endOffset(), nowMs);
        runtime.committed(committed);
    }

    ShareProgress stored(SharePartitionKey key) {
        return machine.ask(new ShareStateRequest.Summarize(key), nowMs).answer().progress();
    }
}
