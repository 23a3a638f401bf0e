package moldau.broker.controller;

import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import moldau.base.Clock;
import moldau.base.Containment;
import moldau.base.Loop;
import moldau.base.fault.Uncontainable;
import moldau.broker.connection.Asker;
import moldau.broker.failover.Failovers;
import moldau.state.Machine;
import moldau.state.Refusal;
import moldau.state.Runtime;
import moldau.state.cluster.Controller;
import moldau.state.cluster.Problem;
import moldau.state.cluster.Vetting;
import moldau.wire.Errors;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.record.MetadataRecord;

/// The controller machine while this node leads the quorum: asked, ticked, told of commits. A new one
/// is made for each leadership. On the controller's loop.
public final class ActiveController {
    private final Loop loop;
    private final Clock clock;
    private final Runtime<MetadataRecord> runtime;
    private final Questions questions;
    private final Vettings vettings;
    private final LongSupplier nextOffset;
    private Loop.Timer timer;
    private long timerMs = Machine.NEVER;
    private boolean ended;

    /// @param runtime replayed up to the end of the log
    /// @param nextOffset where the next record will go
    public ActiveController(
            Loop loop, Clock clock, Controller controller, Runtime<MetadataRecord> runtime,
            QuorumView quorum, VoterRequests voters, Vettings vettings, LongSupplier nextOffset,
            Containment containment, Failovers failovers) {
        this.loop = loop;
        this.clock = clock;
        this.runtime = runtime;
        this.questions = new Questions(runtime, controller, quorum, voters, vettings, clock, containment, failovers);
        this.vettings = vettings;
        this.nextOffset = nextOffset;
    }

    /// Takes up its duties. The first tick comes before any question: it begins an empty log.
    public void start() {
        runtime.activate(nextOffset.getAsLong(), clock.nowMs());
        runtime.tick(clock.nowMs());
        setTimer();
    }

    public void ask(Asker asker, Request question, int version, Consumer<Response> reply) {
        Consumer<Map<Vetting.Change, Problem>> decide = verdicts -> {
            if (ended) {
                reply.accept(Unanswered.any(question, Errors.NOT_CONTROLLER));
                return;
            }
            try {
                questions.ask(asker, question, vettings.of(asker, question, version, verdicts), clock.nowMs(),
                        nextOffset.getAsLong(), reply);
                setTimer();
            } catch (RuntimeException | Error bug) {
                throw new Uncontainable("the controller's state may differ from the metadata log", bug);
            }
        };
        Set<Vetting.Change> changes;
        try {
            changes = questions.rehearse(asker, question);
        } catch (RuntimeException | Error bug) {
            reply.accept(questions.failed(question, bug));
            return;
        }
        if (changes.isEmpty()) decide.accept(Map.of());
        else vettings.judge(changes, decide);
    }

    /// The log is committed up to `endOffset`.
    public void committed(long endOffset) {
        runtime.committed(endOffset);
        setTimer();
    }

    /// Leadership is gone.
    public void end() {
        ended = true;
        if (timer != null) timer.cancel();
        runtime.fail(Refusal.NOT_LEADER);
    }

    private void setTimer() {
        long wantedMs = runtime.nextDeadlineMs();
        if (wantedMs == timerMs || ended) return;
        if (timer != null) timer.cancel();
        timer = null;
        timerMs = wantedMs;
        if (wantedMs == Machine.NEVER) return;
        timer = loop.at(Clock.nanosPast(wantedMs), this::tick);
    }

    private void tick() {
        timer = null;
        timerMs = Machine.NEVER;
        if (ended) return;
        runtime.tick(clock.nowMs());
        setTimer();
    }
}
