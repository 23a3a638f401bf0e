package moldau.streams.engine.run;

import static moldau.streams.KafkaStreams.State.CREATED;
import static moldau.streams.KafkaStreams.State.ERROR;
import static moldau.streams.KafkaStreams.State.NOT_RUNNING;
import static moldau.streams.KafkaStreams.State.PENDING_ERROR;
import static moldau.streams.KafkaStreams.State.PENDING_SHUTDOWN;
import static moldau.streams.KafkaStreams.State.REBALANCING;
import static moldau.streams.KafkaStreams.State.RUNNING;

import java.util.Map;
import java.util.Set;
import moldau.streams.KafkaStreams;
import moldau.streams.KafkaStreams.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The states of an instance, one after the other, and who is told of them.
final class Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);
    private static final Map<State, Set<State>> NEXT = Map.of(
            CREATED, Set.of(REBALANCING, PENDING_SHUTDOWN),
            REBALANCING, Set.of(RUNNING, PENDING_SHUTDOWN, PENDING_ERROR),
            RUNNING, Set.of(REBALANCING, PENDING_SHUTDOWN, PENDING_ERROR),
            PENDING_SHUTDOWN, Set.of(NOT_RUNNING),
            PENDING_ERROR, Set.of(ERROR),
            NOT_RUNNING, Set.of(),
            ERROR, Set.of());

    private final String name;
    private State state = CREATED;
    private KafkaStreams.StateListener listener;

    Lifecycle(String name) {
        this.name = name;
    }

    synchronized State state() {
        return state;
    }

    synchronized void listener(KafkaStreams.StateListener listener) {
        if (state != CREATED) {
            throw new IllegalStateException("Listeners are set before start(); the state is " + state);
        }
        this.listener = listener;
    }

    /// Goes there if that is possible from here.
    ///
    /// @return whether it is the state now, and was not before
    boolean go(State next) {
        State before;
        KafkaStreams.StateListener told;
        synchronized (this) {
            if (!NEXT.get(state).contains(next)) return false;
            before = state;
            state = next;
            told = listener;
            notifyAll();
        }
        LOG.info("{} goes from {} to {}", name, before, next);
        if (told == null) return true;
        try {
            told.onChange(next, before);
        } catch (RuntimeException failure) {
            LOG.error("The state listener failed at {}", next, failure);
        }
        return true;
    }

    synchronized boolean isOver() {
        return state == NOT_RUNNING || state == ERROR;
    }

    /// Whether it works, or is about to.
    synchronized boolean isAlive() {
        return state == REBALANCING || state == RUNNING;
    }

    /// Waits until nothing runs any more.
    ///
    /// @return false if that takes longer
    synchronized boolean awaitEnd(long timeoutMs) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutMs * 1_000_000;
        while (!isOver()) {
            long leftMs = timeoutMs == Long.MAX_VALUE ? 60_000 : (deadline - System.nanoTime()) / 1_000_000;
            if (leftMs <= 0) return false;
            wait(leftMs);
        }
        return true;
    }
}
