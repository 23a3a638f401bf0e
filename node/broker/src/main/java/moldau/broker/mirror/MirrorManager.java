package moldau.broker.mirror;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.base.Guard;
import moldau.base.settings.Settings;
import moldau.broker.config.AccessSettings;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Shard;
import moldau.state.cluster.ConfigResource;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorReport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically copies everything of one mirror but its records, and drives its promotion. It stores nothing but the
/// source's cluster id: every round compares the two clusters again, so another broker can take over at any moment.
///
/// A round looks at the source's topics, and begins each [CopyStep] that is due. It does not wait for them, so a slow
/// step holds up only itself.
final class MirrorManager {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorManager.class);
    private static final long ROUND_MS = 3_000;
    private static final long PROMOTION_ROUND_MS = 500;
    private static final String SOURCE = "source";
    private static final String SOURCE_ID = "source id";
    private static final String PROMOTION = "promotion";

    private final Shard shard;
    private final Guard guard;
    private final MirrorBoard board;
    private final TargetCluster target;
    private final Function<MirrorDefinition, SourceCluster> connector;
    private final TopicCopier topics;
    private final GroupCopier groups;
    private final AccessCopier access;
    private final Promotion promotion;
    private final TopicRelease release;
    private final Seldom logged;
    private final Map<CopyStep, StepSchedule> schedules = new EnumMap<>(CopyStep.class);
    /// From the last run of each step.
    private final Map<String, MirrorNotes> notes = new TreeMap<>();
    private MirrorDefinition last;
    private SourceCluster source;
    /// What the source had when its ACLs and quotas were last read.
    private Set<String> sourceTopicIds = Set.of();
    private long dueMs = Long.MIN_VALUE;
    private long settingsDueMs = Long.MIN_VALUE;
    private boolean isBusy;
    private boolean isClosed;

    /// @param connector gives null if the mirror's settings cannot be used
    MirrorManager(Shard shard, Guard guard, Settings node, MirrorBoard board, TargetCluster target,
            Function<MirrorDefinition, SourceCluster> connector) {
        this.board = board;
        this.target = target;
        this.shard = shard;
        this.guard = guard;
        this.connector = connector;
        this.topics = new TopicCopier(target, shard.clock(), node);
        this.groups = new GroupCopier(target, shard.clock());
        this.access = new AccessCopier(target, node.get(AccessSettings.AUTHORIZER_CLASS_NAME));
        this.promotion = new Promotion(target, groups, shard.clock());
        this.release = new TopicRelease(target, groups, shard.clock());
        this.logged = new Seldom(shard.clock());
        for (CopyStep each : CopyStep.needed()) schedules.put(each, new StepSchedule(shard.clock(), each.pauseMs()));
    }

    void tick(MirrorDefinition mirror) {
        if (isBusy || mirror.equals(last) && shard.clock().nowMs() < dueMs) return;
        boolean isChanged = !mirror.equals(last);
        if (isChanged) {
            if (last == null || last.phase() != mirror.phase()) {
                LOG.info("Mirror {} from {} is {}", mirror.name(), mirror.sourceText(), mirror.phase());
            }
            settingsDueMs = Long.MIN_VALUE;
            if (!mirror.phase().isOver() && mirror.phase() != MirrorPhase.PROMOTING) notes.remove(PROMOTION);
        }
        last = mirror;
        isBusy = true;
        LoopFutures.finish(LoopFutures.done().thenCompose(_ -> round(mirror, isChanged)).thenRun(() -> {
            boolean hurries = mirror.phase() == MirrorPhase.PROMOTING || mirror.phase() == MirrorPhase.CLOSING;
            dueMs = shard.clock().nowMs() + (hurries ? PROMOTION_ROUND_MS : ROUND_MS);
            isBusy = false;
            if (isClosed) close();
        }), shard.loop(), bug -> {
            isBusy = false;
            if (isClosed) close();
            guard.failed(bug);
        });
    }

    private CompletableFuture<Void> round(MirrorDefinition mirror, boolean isChanged) {
        if (source != null && !(mirror.phase().copies() && source.serves(mirror))) disconnect();
        if (mirror.phase().isOver()) {
            // The notes on what was not copied are kept, because a promotion can finish before its command first polls
            // the status.
            notes.forEach((name, said) -> {
                if (!name.equals(PROMOTION)) said.keepMissing();
            });
            return step(PROMOTION, said -> release.advance(mirror, said));
        }
        if (source == null && mirror.phase().copies()) source = connector.apply(mirror);
        if (source == null) return LoopFutures.done();
        return step(SOURCE, this::refresh).thenCompose(_ -> noteSourceId(mirror))
                .thenCompose(_ -> beginSteps(mirror, isChanged));
    }

    private CompletableFuture<Void> beginSteps(MirrorDefinition mirror, boolean isChanged) {
        boolean isPromoting = mirror.phase() == MirrorPhase.PROMOTING;
        CompletableFuture<Void> created = begin(CopyStep.TOPICS, mirror);
        // The topics decide which groups, ACLs and schemas belong to a new or changed mirror.
        return (isChanged || isPromoting ? created : LoopFutures.done()).thenCompose(_ -> {
            for (CopyStep each : schedules.keySet()) if (each != CopyStep.TOPICS) begin(each, mirror);
            if (!isPromoting) return LoopFutures.done();
            // A promotion commits offsets itself, and no older ones may follow.
            return schedules.get(CopyStep.GROUPS).run()
                    .thenCompose(_ -> step(PROMOTION, said -> promote(mirror, said)));
        });
    }

    /// Begins a step if it is due, and returns its last run.
    private CompletableFuture<Void> begin(CopyStep what, MirrorDefinition mirror) {
        StepSchedule schedule = schedules.get(what);
        // Coordinators can be asked although the one broker that was asked for the topics has not answered.
        boolean knowsSource = !isUnfinished(SOURCE)
                || what == CopyStep.GROUPS && source.whyReplaced() == null && !source.brokers().isEmpty();
        if (knowsSource && schedule.isDue(mirror)) {
            schedule.begin(mirror, () -> step(what.word(), said -> copy(what, mirror, said))
                    .thenApply(_ -> !isUnfinished(what.word())));
            LoopFutures.finish(schedule.run(), shard.loop(), guard);
        }
        return schedule.run();
    }

    private CompletableFuture<Void> refresh(MirrorNotes said) {
        return LoopFutures.noting(source.refresh(null), why -> {
            String replaced = source.whyReplaced();
            // The other steps do not run then, and their problems would stay on display.
            if (replaced != null) notes.values().forEach(MirrorNotes::keepMissing);
            said.problem(replaced == null ? why : replaced);
        });
    }

    private CompletableFuture<Void> noteSourceId(MirrorDefinition mirror) {
        boolean isNew = mirror.sourceClusterId().isEmpty() && !source.clusterId().isEmpty();
        String key = MirrorDefinition.key(mirror.name(), MirrorDefinition.SOURCE_CLUSTER_ID);
        return step(SOURCE_ID, _ -> isNew
                ? target.alter(ConfigResource.ALL_BROKERS, Map.of(key, source.clusterId())) : LoopFutures.done());
    }

    private CompletableFuture<Void> copy(CopyStep what, MirrorDefinition mirror, MirrorNotes said) {
        return switch (what) {
            case TOPICS -> copyTopics(mirror, said);
            case GROUPS -> groups.copy(mirror, source, said);
            case ACCESS -> copyAccess(mirror, said);
            case SCHEMAS -> what.copiesFor(mirror) ? importSchemas(mirror) : LoopFutures.done();
        };
    }

    private CompletableFuture<Void> copyTopics(MirrorDefinition mirror, MirrorNotes said) {
        boolean withSettings = shard.clock().nowMs() >= settingsDueMs || mirror.phase() == MirrorPhase.PROMOTING;
        if (withSettings) settingsDueMs = shard.clock().nowMs() + CopyStep.SELDOM_MS;
        return topics.copy(mirror, source, withSettings, said);
    }

    /// A source can be rebuilt with its old cluster id, which containers have by default. It then has none of its
    /// topics any more, so ACLs and quotas are compared only right after a look at the topics.
    private CompletableFuture<Void> copyAccess(MirrorDefinition mirror, MirrorNotes said) {
        Set<String> ids = source.topics().stream().map(SourceCluster.Topic::id).collect(Collectors.toSet());
        if (!sourceTopicIds.isEmpty() && Collections.disjoint(sourceTopicIds, ids)) access.forgetSeen();
        sourceTopicIds = ids;
        return CompletableFuture.allOf(access.copy(mirror, source, said), groups.checkRights(mirror, source, said),
                topics.findHidden(mirror, source, said));
    }

    private CompletableFuture<Void> importSchemas(MirrorDefinition mirror) {
        List<String> coming = new TopicChoice(mirror, target).coming(source.topicNames());
        return board.importSchemas(
                mirror.registry(), AccessScope.of(mirror, target, coming, List.of())::follows, shard.loop());
    }

    private CompletableFuture<Void> promote(MirrorDefinition mirror, MirrorNotes said) {
        schedules.forEach((what, schedule) -> {
            boolean isUnseen = what == CopyStep.TOPICS && isUnfinished(SOURCE);
            if (isUnseen || !schedule.isLevel(mirror)) said.waiting("not all " + what.things + " are copied");
        });
        if (!mirror.acceptsLeftOut() && notes.values().stream().anyMatch(MirrorNotes::hasLeftOut)) {
            said.waiting("something is left out. Remove the cause, or promote with --accept-left-out");
        }
        return promotion.advance(mirror, source, topics.wanted(mirror, source), said);
    }

    private CompletableFuture<Void> step(String name, Function<MirrorNotes, CompletableFuture<Void>> work) {
        if (isClosed) return LoopFutures.done();
        var said = new MirrorNotes();
        return LoopFutures.noting(work.apply(said), said::problem).thenRun(() -> {
            // The earlier notes on what was not copied are kept. They matter most when the source is down, and cannot
            // be recomputed then.
            if (isUnfinished(SOURCE) && said.holdsUp() && notes.containsKey(name)) said.addMissing(notes.get(name));
            notes.put(name, said);
            for (MirrorReport.Note each : said.of(last.name())) {
                if (isClosed || each.kind() != MirrorReport.Kind.PROBLEM || !logged.isDue(each.text())) continue;
                LOG.warn("Mirror {} has a problem, and tries again: {}", each.mirror(), each.text());
            }
        });
    }

    private boolean isUnfinished(String step) {
        return notes.containsKey(step) && notes.get(step).holdsUp();
    }

    List<MirrorReport.Note> notes(String mirror) {
        return notes.values().stream().flatMap(each -> each.of(mirror).stream()).distinct().toList();
    }

    List<MirrorReport.Step> steps(MirrorDefinition mirror) {
        if (mirror.phase().isOver()) return List.of();
        return schedules.keySet().stream().filter(each -> each.copiesFor(mirror))
                .map(each -> new MirrorReport.Step(mirror.name(), each.word(), schedules.get(each).lagMs())).toList();
    }

    /// Whether a round that asks the source is holding up a failover. Each of its many requests may wait for a source
    /// that is gone, so a new manager takes over. What this one still sends is as harmless as any late request.
    boolean holdsUp(MirrorDefinition mirror) {
        return isBusy && mirror.phase().isOver() && !last.phase().isOver();
    }

    /// Whether the mirror has got another source. What the former one had, and this one lacks, has not been revoked,
    /// so a new manager takes over, which has seen nothing.
    boolean hasOtherSource(MirrorDefinition mirror) {
        return last != null && !last.sourceClusterId().equals(mirror.sourceClusterId())
                && !(last.sourceClusterId().isEmpty() && source != null && source.serves(mirror));
    }

    void close() {
        isClosed = true;
        if (source != null && !isBusy) disconnect();
    }

    /// A step that is under way would connect again, so the connections are closed when all have ended.
    private void disconnect() {
        SourceCluster former = source;
        source = null;
        CompletableFuture.allOf(schedules.values().stream().map(StepSchedule::run).toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> former.close());
    }
}
