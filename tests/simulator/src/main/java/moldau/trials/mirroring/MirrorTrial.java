package moldau.trials.mirroring;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import moldau.base.sim.Chance;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.trials.past.ClusterPast;
import moldau.trials.past.LogPast;
import moldau.trials.past.PastRecord;
import moldau.trials.past.PastTrait;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;
import moldau.wire.mirror.TopicMirror;

/// One seed: site `west` is written to and mirrored by site `east`, while both suffer faults.
///
/// 1. West has records, and has deleted some, before the mirror is created.
/// 2. In some seeds one of the [MirrorTraps] happens.
/// 3. East is promoted or fails over. Its producers have been trying to write all along.
/// 4. In some seeds west then mirrors east as a failback, and is promoted in turn.
public final class MirrorTrial {
    private static final long SECOND = SiteAdmin.SECOND;
    private static final List<TopicPartition> PARTITIONS = MirrorAudit.PARTITIONS;
    private static final Map<String, String> EVENTS = Map.of("segment.ms", "3000");
    private static final Map<String, String> TABLE =
            Map.of("cleanup.policy", "compact", "segment.ms", "2000", "min.cleanable.dirty.ratio", "0.1");

    private final Universe universe;
    private final Chance chance;
    private final Map<String, Integer> reached = new TreeMap<>();
    private final Map<TopicPartition, Long> inheritedStarts = new TreeMap<>();
    /// The topics of which east had copied nothing at its failover, although west had long been electing their leaders.
    /// East's own leader epochs then lie below those of west, so no failback can tell where the logs diverge.
    private final Set<String> uncopiedOldTopics = new TreeSet<>();
    private final SiteAdmin west;
    private final SiteAdmin east;
    private final SiteFaults faults;

    /// @param invariant the one that broke; empty if all held
    /// @param reached how often each notable state was seen
    /// @param cause null if all held
    public record Outcome(
            String invariant, Throwable cause, long nanos, long fingerprint, Map<String, Integer> reached) {}

    private MirrorTrial(long seed) {
        this.universe = new Universe(seed, Weather.CALM);
        universe.turnBudget().enforce();
        this.chance = new Chance(seed, "story", 0);
        this.west = new SiteAdmin(universe, new Site(universe, "west"));
        this.east = new SiteAdmin(universe, new Site(universe, "east"));
        this.faults = new SiteFaults(universe, List.of(west.site, east.site), this::saw);
    }

    public static Outcome run(long seed) {
        return run(seed, _ -> { });
    }

    /// @param observer is shown the universe before anything happens in it
    public static Outcome run(long seed, Consumer<Universe> observer) {
        var trial = new MirrorTrial(seed);
        observer.accept(trial.universe);
        return run(trial);
    }

    /// As [#run(long)], where west has run for years. In some seeds east has too.
    public static Outcome runWithPast(long seed) {
        var trial = new MirrorTrial(seed);
        Site source = trial.west.site;
        ClusterPast past = source.age();
        List<LogPast> events = past.add("events", 2, source.brokers, EVENTS,
                Set.of(PastTrait.OLD_FORMATS, PastTrait.TRANSACTIONS), PastRecord.Author.UNIQUE).logs();
        for (int i = 0; i < events.size(); i++) {
            trial.inheritedStarts.put(PARTITIONS.get(i), events.get(i).startOffset());
        }
        past.add(MirrorAudit.TABLE, 1, source.brokers, TABLE,
                Set.of(PastTrait.OLD_FORMATS, PastTrait.TRANSACTIONS, PastTrait.COMPACTED, PastTrait.KEPT_FOR_YEARS),
                PastRecord.Author.UNIQUE);
        if (trial.chance.below(3) == 0) trial.east.site.age();
        return run(trial);
    }

    private static Outcome run(MirrorTrial trial) {
        Throwable cause = null;
        try {
            trial.tell();
        } catch (BrokenPromise | AssertionError broken) {
            cause = broken;
            while (cause.getCause() != null) cause = cause.getCause();
        }
        String invariant = cause == null ? "" : cause instanceof BrokenPromise it ? it.invariant : "code";
        return new Outcome(invariant, cause, trial.universe.nowNanos(), trial.universe.fingerprint(), trial.reached);
    }

    private void saw(String state) {
        reached.merge(state, 1, Integer::sum);
    }

    private void tell() {
        for (Site site : List.of(west.site, east.site)) {
            IntStream.rangeClosed(1, site.brokers).forEach(id -> universe.after(id, () -> site.start(id)));
        }
        west.create("events", 2, EVENTS);
        west.create(MirrorAudit.TABLE, 1, TABLE);
        List<SiteWriter> old = writers(west);
        universe.run(chance.below(3 * SECOND));
        deleteSome(PARTITIONS.getFirst(), west);
        east.until("all brokers run", () -> east.site.image().brokers().size() == east.site.brokers);
        boolean isLossless = chance.below(2) == 0;
        // Producers that start before the mirror have the same ids as those of the source.
        List<SiteWriter> early = !isLossless && chance.below(3) > 0 ? writers(east) : List.of();
        east.until("the early writers have ids", () -> early.stream().allMatch(SiteWriter::hasId));
        faults.happenFor(30 * SECOND);
        east.createMirror(west.site, Map.of(MirrorDefinition.STILL_MS, "" + chance.below(2_000),
                MirrorDefinition.THROTTLE, chance.below(3) == 0 ? "2000" : "0"));
        var audit = new MirrorAudit(west, east);
        east.until("the topics exist", () -> PARTITIONS.stream().allMatch(each -> east.site.leader(each) != null));
        for (int i = 2 + chance.below(5); i > 0; i--) {
            universe.run(chance.below(2 * SECOND));
            audit.whileMirroring(old.getFirst());
        }
        deleteSome(PARTITIONS.get(1), east);
        trap();
        List<SiteWriter> fresh = isLossless ? promote(audit, old, east) : failOver(old, early);
        universe.run(2 * SECOND);
        end(east, fresh);
        audit.afterwards(isLossless, fresh);
        if (chance.below(2) == 0) failBack(fresh);
    }

    /// Deletes records at west, and at most those that `holder` has.
    private void deleteSome(TopicPartition partition, SiteAdmin holder) {
        long end = holder.offset(partition, -1, false);
        long from = Math.min(end, inheritedStarts.getOrDefault(partition, 0L));
        west.deleteRecords(partition, from + chance.below(1 + end - from));
    }

    private List<SiteWriter> writers(SiteAdmin at) {
        return List.of(new SiteWriter(universe, at.site, false, PARTITIONS),
                new SiteWriter(universe, at.site, true, PARTITIONS));
    }

    private static void end(SiteAdmin at, List<SiteWriter> writers) {
        writers.forEach(SiteWriter::quiet);
        at.until("the writers have ended", () -> writers.stream().allMatch(SiteWriter::isDone));
    }

    private void trap() {
        var traps = new MirrorTraps(west, east);
        switch (chance.below(8)) {
            case 0 -> traps.recordsAreDeleted();
            case 1 -> traps.topicIsCreatedAgain();
            case 2 -> traps.tombstoneIsCompactedAway();
            default -> {
                return;
            }
        }
        saw("a trap stopped a partition");
    }

    /// @return the writers at east
    private List<SiteWriter> promote(MirrorAudit audit, List<SiteWriter> old, SiteAdmin target) {
        end(west, old);
        finish(target, MirrorPhase.PROMOTING);
        audit.groupHasMoved(old.getFirst());
        saw("a promotion");
        return writers(target);
    }

    /// West goes on writing meanwhile, so the two sites diverge.
    private List<SiteWriter> failOver(List<SiteWriter> old, List<SiteWriter> early) {
        List<SiteWriter> fresh = early.isEmpty() ? writers(east) : early;
        universe.run(chance.below(2 * SECOND));
        for (TopicPartition each : PARTITIONS) {
            boolean isFarBehind = west.site.leaderEpoch(each) - east.site.leaderEpoch(each) >= TopicMirror.EPOCH_GAP;
            if (isFarBehind) uncopiedOldTopics.add(each.topic());
        }
        finish(east, MirrorPhase.CLOSING);
        old.forEach(SiteWriter::abandon);
        saw("a failover");
        return fresh;
    }

    private void finish(SiteAdmin target, MirrorPhase phase) {
        faults.happenFor(10 * SECOND);
        faults.ambush(target.site);
        target.move(phase);
        target.until("the mirror is promoted", () -> {
            MirrorReport report = target.report();
            report.partitions().stream().filter(each -> each.state() == MirrorProgress.State.STOPPED)
                    .forEach(each -> remedy(target, each));
            if (target == west) report.notes().forEach(this::deleteIfNotContinued);
            return target.site.mirror().phase() == MirrorPhase.PROMOTED;
        });
    }

    /// Does what an operator would about a stopped partition. Only a failback and the traps give cause for one.
    private void remedy(SiteAdmin target, MirrorProgress stopped) {
        BrokenPromise.unless(target == west || stopped.topic().equals("trap"), "I79", () -> "stopped: " + stopped);
        if (target.site.image().topic(stopped.topic()) == null) return;
        if (stopped.remedy().startsWith(MirrorProgress.CUT)) {
            saw("a failback truncated a log");
            target.tryToAlter(ConfigResource.topic(stopped.topic()),
                    Map.of(TopicMirror.ACCEPTED, stopped.partition() + ":" + stopped.remedy()));
        } else {
            saw("a topic was copied again");
            target.delete(stopped.topic());
        }
    }

    /// Does what the note says about a topic that the failback has reason to refuse.
    private void deleteIfNotContinued(MirrorReport.Note note) {
        for (String topic : List.copyOf(uncopiedOldTopics)) {
            if (!note.text().startsWith("topic " + topic + " exists here already, and has changed too much")) continue;
            saw("a failback refused an old topic that was never copied");
            uncopiedOldTopics.remove(topic);
            west.delete(topic);
        }
    }

    private void failBack(List<SiteWriter> fresh) {
        west.createMirror(east.site, Map.of(MirrorDefinition.FAILBACK, "true", MirrorDefinition.STILL_MS, "500",
                MirrorDefinition.TOPICS, "events|table"));
        finish(west, MirrorPhase.PROMOTING);
        var audit = new MirrorAudit(east, west);
        audit.groupHasMoved(fresh.getFirst());
        audit.afterwards(true, List.of());
        saw("a failback");
    }
}
