package moldau.tables;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import moldau.base.os.OsClock;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.Wait;
import moldau.registry.rest.RegistryClient;
import moldau.tables.parquet.WorkFolder;
import moldau.tables.place.TablePlace;
import moldau.tables.round.Round;
import moldau.tables.round.TableStop;

/// Keeps several tables, one round at a time, so that memory and local disk do not grow with their number.
public final class TableWriter {
    /// In [#catchUp], a table is given up after it has been stuck for this long.
    private static final long STUCK_MS_MAX = 60_000;
    private static final long TARGETS_MS_MIN = 1_000;
    private static final long TARGETS_MS_MAX = 30_000;
    private static final Comparator<TableKeeper> BY_DUE_TIME = Comparator.comparingLong(TableKeeper::dueMs);

    private final List<TableKeeper> keepers = new CopyOnWriteArrayList<>();
    private final Targets targets;
    private final Parts parts;
    private final Listener listener;

    /// What the rounds of all tables use.
    public record Parts(TableCluster cluster, RegistryClient registry, TablePlace place, WorkFolder work,
            WriterSettings settings, BooleanSupplier isStopping) {}

    /// @param report null until the table has been loaded
    /// @param stop null unless the table waits for a person
    /// @param failure null unless the latest round has failed, and will be retried
    public record Health(TableTarget target, TableReport report, TableStop stop, Throwable failure) {}

    public interface Listener {
        /// A round has ended.
        ///
        /// @param round null if it has failed, or met a stop
        void changed(Health before, Health now, Round round);

        /// Something has failed that does not hold up the records.
        ///
        /// @param target null if it concerns no single table
        void warn(TableTarget target, String what, Throwable why);

        /// Something begins that may take long.
        void note(TableTarget target, String what);
    }

    /// Names the topics. It is asked again from time to time, because a pattern may match others then.
    public interface Targets {
        List<TableTarget> now();
    }

    public TableWriter(Targets targets, Parts parts, Listener listener) {
        this.targets = targets;
        this.parts = parts;
        this.listener = listener;
        follow(targets.now());
    }

    /// Any thread may call this.
    public List<Health> health() {
        return keepers.stream().map(TableKeeper::health).toList();
    }

    /// Runs until the process is asked to stop.
    public void run() {
        long intervalMs = parts.settings().intervalMs();
        long everyMs = intervalMs < 0 ? TARGETS_MS_MAX : Math.clamp(intervalMs, TARGETS_MS_MIN, TARGETS_MS_MAX);
        long targetsAtMs = OsClock.CLOCK.nowMs() + everyMs;
        while (true) {
            TableKeeper next = keepers.stream().min(BY_DUE_TIME).orElse(null);
            if (!await(next == null ? targetsAtMs : Math.min(next.dueMs(), targetsAtMs))) return;
            if (OsClock.CLOCK.nowMs() >= targetsAtMs) {
                followTargets();
                targetsAtMs = OsClock.CLOCK.nowMs() + everyMs;
            } else {
                next.runRound();
            }
        }
    }

    /// Runs until each table has caught up, has stopped, or is stuck. Returns whether all have caught up and are in
    /// order.
    public boolean catchUp() {
        var open = new ArrayList<>(keepers);
        while (!open.isEmpty()) {
            TableKeeper next = Collections.min(open, BY_DUE_TIME);
            if (!await(next.dueMs())) return false;
            next.runRound();
            if (next.hasCaughtUp() || next.health().stop() != null || next.stuckForMs() >= STUCK_MS_MAX) {
                open.remove(next);
            }
        }
        return keepers.stream().allMatch(each -> each.hasCaughtUp() && each.health().stop() == null
                && !each.hasFailedToTidy());
    }

    /// Returns false if the process is to stop.
    private boolean await(long timeMs) {
        Wait.inRealTime().until(() -> parts.isStopping.getAsBoolean() || OsClock.CLOCK.nowMs() >= timeMs);
        return !parts.isStopping.getAsBoolean();
    }

    private void followTargets() {
        try {
            follow(targets.now());
        } catch (Refused | Unreachable e) {
            listener.warn(null, "cannot look for new topics", e);
        }
    }

    private void follow(List<TableTarget> wanted) {
        Set<String> topics = wanted.stream().map(TableTarget::topic).collect(Collectors.toCollection(HashSet::new));
        keepers.removeIf(each -> !topics.contains(each.target().topic()));
        for (TableKeeper each : keepers) topics.remove(each.target().topic());
        for (TableTarget each : wanted) {
            if (topics.contains(each.topic())) keepers.add(new TableKeeper(each, parts, listener));
        }
    }
}
