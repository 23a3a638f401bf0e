package moldau.server;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Containment;
import moldau.base.os.JobGuard;
import moldau.base.os.LongTurnWatch;
import moldau.base.os.LongTurnWatch.LongTurn;
import moldau.base.os.OsWorld;
import moldau.base.os.Periodic;
import moldau.broker.logging.Seldom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs what has held one of a node's event loops, whose partitions and connections have all waited meanwhile.
final class LongTurnLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LongTurnLog.class);
    private static final int FRAMES_MAX = 12;

    private final Seldom logged;
    private final Periodic looks;

    LongTurnLog(OsWorld world, Containment containment) {
        this.logged = new Seldom(world.clock());
        var watches = new ArrayList<LongTurnWatch>();
        watches.add(new LongTurnWatch(world.loops().controller(), this::log));
        for (int i = 0; i < world.loops().count(); i++) {
            watches.add(new LongTurnWatch(world.loops().data(i), this::log));
        }
        this.looks = new Periodic(new JobGuard("long-turns", containment), () -> LongTurnWatch.INTERVAL_MS,
                () -> watches.forEach(LongTurnWatch::look));
    }

    LongTurnLog start() {
        looks.start();
        return this;
    }

    /// A machine that is short of CPU has long turns anywhere, so each loop gets one line a minute for each doubling of
    /// their length, and only one that seems stuck gets a warning.
    private void log(LongTurn turn) {
        if (!logged.isDue(turn.loop() + turn.isOver() + Long.highestOneBit(turn.heldMs()))) return;
        if (turn.isOver()) {
            LOG.info("The event loop {} was held for at least {} ms, and its other requests waited. It was in {}",
                    turn.loop(), turn.heldMs(), place(turn.stack()));
        } else {
            LOG.warn("The event loop {} has been held for {} ms, and its other requests are waiting. It is in {}",
                    turn.loop(), turn.heldMs(), place(turn.stack()));
        }
    }

    /// The innermost call, and those outside the JDK that led to it. A plug-in's are among them.
    private static String place(List<StackTraceElement> stack) {
        return Stream.concat(stack.stream().limit(1), stack.stream().skip(1).filter(it -> it.getModuleName() == null))
                .limit(FRAMES_MAX).map(LongTurnLog::call).collect(Collectors.joining(" < "));
    }

    private static String call(StackTraceElement frame) {
        return frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "." + frame.getMethodName();
    }

    @Override
    public void close() {
        looks.close();
    }
}
