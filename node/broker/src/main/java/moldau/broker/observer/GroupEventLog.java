package moldau.broker.observer;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.Printable;
import moldau.base.Task;
import moldau.wire.message.DescribeClusterResponse.Event;
import moldau.wire.observer.EventText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the events of the groups of one event loop. If the same thing keeps happening to a client, it is logged a few
/// times in a minute, and one more line at the end of that minute counts the rest.
public final class GroupEventLog {

    static final int REPEATS_MAX = 20;
    static final int SUBJECTS_MAX = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(GroupEventLog.class);
    private static final long PERIOD_MS = 60_000;

    private record Subject(String group, String change, String clientId, String host) {}

    private final Consumer<String> lines;
    private final Consumer<Task> afterPeriod;
    /// How often each subject has occurred in this period, by its hash. A collision only begins a summary early.
    private final Map<Integer, Integer> counts = new HashMap<>();
    /// The latest event of each subject that is no longer logged.
    private final Map<Subject, Event> withheld = new LinkedHashMap<>();

    public GroupEventLog(ObserverSwitch state, Loop loop, Clock clock) {
        this(line -> LOG.info("{}", line), task -> schedule(state.task(task), loop, clock));
    }

    GroupEventLog(Consumer<String> lines, Consumer<Task> afterPeriod) {
        this.lines = lines;
        this.afterPeriod = afterPeriod;
    }

    private static void schedule(Task summary, Loop loop, Clock clock) {
        loop.at(clock.nanosIn(PERIOD_MS), summary);
    }

    void write(String group, Event event) {
        if (counts.isEmpty()) afterPeriod.accept(this::summarize);
        var subject = new Subject(group, event.change(), event.clientId(), event.host());
        boolean isCounted = counts.size() < SUBJECTS_MAX || counts.containsKey(subject.hashCode());
        if (isCounted && counts.merge(subject.hashCode(), 1, Integer::sum) > REPEATS_MAX) {
            withheld.merge(subject, event, (before, now) -> now.withRepeats(before.repeats() + 1));
        } else {
            lines.accept("Group " + Printable.escape(group) + ": " + EventText.of(event));
        }
    }

    private void summarize() {
        withheld.forEach((subject, last) -> lines.accept("Group " + Printable.escape(subject.group) + ": "
                + (last.repeats() + 1) + " more like this in the last minute: " + EventText.of(last.withRepeats(0))));
        withheld.clear();
        counts.clear();
    }
}
