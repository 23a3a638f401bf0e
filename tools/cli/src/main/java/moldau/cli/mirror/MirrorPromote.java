package moldau.cli.mirror;

import static moldau.cli.mirror.MirrorCommand.say;

import java.util.ArrayList;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.mirror.RecordComparison.Verdict;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.status.MirrorStatus;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.TopicMirror;

/// `moldau mirror promote`.
///
/// 1. It compares the records that are copied so far, and refuses if they differ.
/// 2. The brokers wait until both clusters have the same topics, ends, group offsets, ACLs and schemas.
/// 3. It completes the [MirrorComparison] that `verify` makes, and succeeds only if that agrees.
///
/// Only the brokers have the mirror's credentials. The command reports anything that it may not read, and relies on
/// step 2 for it.
final class MirrorPromote {
    static final String ACCEPT_LEFT_OUT = "--accept-left-out";

    private static final String SOURCE_CONFIG = "--source-config";
    private static final String SKIP_RECORDS = "--skip-records";

    private final Terminal terminal;
    private final Arguments given;
    private final ClusterAdmin admin;
    private final String name;
    private final long stillMs;
    private final long timeoutMs;

    private MirrorPromote(Terminal terminal, Arguments given, ClusterAdmin admin, String name) {
        this.terminal = terminal;
        this.given = given;
        this.admin = admin;
        this.name = name;
        this.stillMs = given.has("--still") ? given.durationMs("--still") : MirrorDefinition.STILL_MS_DEFAULT;
        this.timeoutMs = given.has("--timeout") ? given.durationMs("--timeout") : MirrorSwitch.TIMEOUT_MS;
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau mirror promote NAME [--dry-run]")
                .value("--still", "duration", "how long the source must stand still (default: 5s)")
                .flag(ACCEPT_LEFT_OUT, "promote although the status lists something as left out")
                .flag(SourceFence.OPTION, "fail unless the source can refuse the topics' producers, as Moldau does")
                .flag(SourceFence.LEAVE_OPEN, "let a source that runs Moldau go on accepting the topics' producers")
                .flag(SKIP_RECORDS, "compare only where the logs end, and do not read the records")
                .value(SOURCE_CONFIG, "file", "a properties file with the source's TLS and SASL settings")
                .value(MirrorComparison.SCHEMAS_FROM, "url", MirrorComparison.SCHEMAS_FROM_HELP)
                .value("--timeout", "duration", "wait for the brokers only so long, and keep mirroring (default: 10m)")
                .flag(MirrorCommand.DRY_RUN, "compare the clusters, and only list the changes"), words);
        if (given == null) return Exit.OK;
        given.exclude(SourceFence.OPTION, SourceFence.LEAVE_OPEN);
        String name = given.onlyWord("the name of a mirror");
        return Session.run(
                terminal, given, null, cluster -> new MirrorPromote(terminal, given, cluster.admin(), name).run());
    }

    private int run() {
        MirrorStatus status = MirrorCommand.status(admin, name);
        try (ClusterAdmin source = connect(status.definition())) {
            MirrorComparison comparison = source == null ? null
                    : new MirrorComparison(terminal, source, admin, given, !given.has(SKIP_RECORDS));
            SourceFence fence = source == null ? null : fence(source, status, comparison);
            if (given.has(MirrorCommand.DRY_RUN)) return dryRun(source, status, comparison, fence != null);
            if (!status.definition().phase().isOver() && comparison != null) {
                MirrorComparison.Outcome outcome = comparison.beforePromotion(status);
                // Read the status again, because the comparison may have taken hours.
                status = MirrorCommand.status(admin, name);
                if (!status.definition().phase().isOver()) refuseDifferences(status.definition(), outcome);
            }
            status = fence == null ? promote(status) : promoteBehind(fence, comparison, status);
            say(terminal, fence == null ? MirrorSwitch.SOURCE_IS_WRITABLE
                    : "The source refuses their producers, while they have " + TopicMirror.MOVED_TO + " there.");
            if (comparison == null) requireLevelEnd(status.definition());
            else confirm(status.definition(), comparison.everything(status));
            return Exit.OK;
        }
    }

    private MirrorStatus promote(MirrorStatus status) {
        if (!status.definition().phase().isOver()) begin(status.definition());
        return MirrorSwitch.await(terminal, admin, status, timeoutMs);
    }

    /// @return null if the source is to stay open, or cannot refuse producers
    private SourceFence fence(ClusterAdmin source, MirrorStatus status, MirrorComparison comparison) {
        // The source of a mirror that has ended may have been opened again on purpose.
        boolean isWanted = given.has(SourceFence.OPTION)
                || !given.has(SourceFence.LEAVE_OPEN) && !status.definition().phase().isOver();
        if (!isWanted) return null;
        List<String> topics = toFence(status, comparison);
        var fence = new SourceFence(source, admin);
        if (!given.has(SourceFence.OPTION) && !fence.isKnownTo(topics)) return null;
        fence.check(topics);
        return fence;
    }

    /// The applications that stay at the source still register schemas, and the two registries' ids keep apart.
    private List<String> toFence(MirrorStatus status, MirrorComparison comparison) {
        return comparison.topics(status).stream()
                .filter(each -> given.has(SourceFence.OPTION) || !each.equals(ConditionalBatch.TOPIC)).toList();
    }

    /// Blocks the source's producers and then promotes, so that the brokers copy every record that the source has
    /// acknowledged.
    private MirrorStatus promoteBehind(SourceFence fence, MirrorComparison comparison, MirrorStatus status) {
        try {
            fence.raise(toFence(status, comparison));
            MirrorStatus promoted = promote(status);
            // The mirror may have gained topics meanwhile.
            fence.raise(toFence(promoted, comparison));
            return promoted;
        } catch (Failure | Refused | Unreachable e) {
            MirrorPhase phase = MirrorCommand.status(admin, name).definition().phase();
            if (phase == MirrorPhase.RUNNING || phase == MirrorPhase.PAUSED) fence.lift();
            throw e;
        }
    }

    /// @return null if only the brokers can reach the source
    private ClusterAdmin connect(MirrorDefinition mirror) {
        boolean needsSource = given.has(MirrorCommand.DRY_RUN) || given.has(SourceFence.OPTION);
        String why = "add " + SOURCE_CONFIG + " with the settings for the source";
        try {
            boolean isOpen = !mirror.client().containsKey(SourceOptions.PROTOCOL) && !mirror.hasCredentialsFile();
            if (given.has(SOURCE_CONFIG) || isOpen) {
                return SourceOptions.open(admin, mirror, SourceOptions.client(given, SOURCE_CONFIG));
            }
        } catch (Failure unreachable) {
            if (given.has(SOURCE_CONFIG) || needsSource) throw unreachable;
            why = unreachable.getMessage();
        }
        if (needsSource) throw given.grammar().misused("cannot read the source: " + why);
        if (!given.has(SourceFence.LEAVE_OPEN) && !mirror.phase().isOver()) {
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "cannot read the source, to compare it and to make it"
                    + " refuse producers: " + why)
                    .hint("if its producers are stopped", "add " + SourceFence.LEAVE_OPEN);
        }
        say(terminal, "not compared: the records: " + why);
        return null;
    }

    private int dryRun(ClusterAdmin source, MirrorStatus status, MirrorComparison comparison, boolean fences) {
        MirrorComparison.Outcome outcome = comparison.everything(status);
        if (!status.definition().phase().isOver()) new SourceReadiness(source, outcome.rest()).check();
        var changes = new ArrayList<>(outcome.rest().changes());
        for (MirrorProgress each : status.partitions()) {
            if (each.lag() > 0) changes.add("copy the last " + each.lag() + " offsets of " + each.name());
            if (each.state() != MirrorProgress.State.WAITING) continue;
            outcome.rest().notes.waiting(each.name() + ": " + each.reason());
        }
        if (fences) {
            toFence(status, comparison).forEach(each -> changes.add("refuse the source's producers of " + each));
        }
        // The logs have grown during the comparison.
        MirrorStatus after = MirrorCommand.status(admin, name);
        changes.addAll(ReleasePlan.of(admin, after));
        MirrorCommand.printDryRun(terminal, changes);
        print(outcome);
        MirrorListing.printStopped(terminal, name, after.stopped());
        boolean isStuck = StuckPartitions.report(terminal, admin, after, _ -> true);
        boolean isKnown = outcome.with(Verdict.NOT_COMPARED, Verdict.DENIED).isEmpty() && !outcome.rest().hasUnknown();
        boolean isHeldUp = isStuck || !after.stopped().isEmpty() || outcome.rest().hasProblem();
        return isKnown && !outcome.hasComparedNothing() && agrees(outcome) && !isHeldUp ? Exit.OK : Exit.FAILED;
    }

    private void refuseDifferences(MirrorDefinition mirror, MirrorComparison.Outcome outcome) {
        List<RecordComparison.Result> different = outcome.with(Verdict.OTHER_RECORDS);
        if (different.isEmpty()) return;
        for (var each : different) say(terminal, each.name() + ": " + each.text());
        // Cancel a promotion that an interrupted command has started, or the brokers would complete it.
        if (mirror.phase() == MirrorPhase.PROMOTING) MirrorStatus.move(admin, mirror, MirrorPhase.RUNNING);
        throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "the records differ, so nothing was promoted")
                .hint("to copy a topic again", "moldau topic delete TOPIC")
                .hint("to accept the difference", "add " + SKIP_RECORDS);
    }

    private void begin(MirrorDefinition mirror) {
        try {
            admin.configs().alter(AdminConfigs.BROKER, "", List.of(
                    set(MirrorDefinition.STILL_MS, Long.toString(stillMs)),
                    set(MirrorDefinition.ACCEPTS_LEFT_OUT, given.has(ACCEPT_LEFT_OUT) ? "true" : null),
                    set(MirrorDefinition.STATE, mirror.next(MirrorPhase.PROMOTING))));
        } catch (Refused moved) {
            // The brokers may just have completed a promotion that an interrupted command started.
            boolean wasBegun = mirror.phase() == MirrorPhase.PROMOTING;
            if (wasBegun && MirrorCommand.status(admin, name).definition().phase().isOver()) return;
            throw moved;
        }
        say(terminal, "promoting " + name + ". If you interrupt this command, the brokers go on. To cancel:"
                + " moldau mirror resume " + name);
    }

    /// @param value null removes the field
    private ConfigOp set(String field, String value) {
        return new ConfigOp(
                MirrorDefinition.key(name, field), value == null ? ConfigOp.DELETE : ConfigOp.SET, value);
    }

    /// Fails unless the brokers verified equal log end offsets when the mirror ended, which they do not in a failover.
    /// This command relies on that check for records that it cannot read itself.
    private void requireLevelEnd(MirrorDefinition mirror) {
        if (!mirror.hasEndedLevel()) {
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "mirror '" + name + "' has ended without a comparison"
                    + " on record, as in a failover, so this cluster may lack records")
                    .hint("to compare", "moldau mirror verify " + name + " --command-config FILE");
        }
        say(terminal, "the brokers have compared where the logs end");
    }

    private void confirm(MirrorDefinition mirror, MirrorComparison.Outcome outcome) {
        print(outcome);
        String promoted = "mirror '" + name + "' is promoted, but ";
        if (!agrees(outcome)) {
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, promoted + "this cluster differs from the source")
                    .hint("first", "stop whatever still uses the source")
                    .hint("to begin again", "delete the mirror and its topics here, as after a rehearsal");
        }
        // Promotion needs no Read permission, so denied reads count as a failure only if --source-config was given.
        boolean isUnread = !outcome.with(Verdict.NOT_COMPARED).isEmpty()
                || given.has(SOURCE_CONFIG) && !outcome.with(Verdict.DENIED).isEmpty();
        if (isUnread && !given.has(ACCEPT_LEFT_OUT)) {
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, promoted + "some records could not be compared")
                    .hint("to compare again", "moldau mirror verify " + name);
        }
        boolean reliesOnBrokers = !outcome.with(Verdict.NOT_COMPARED, Verdict.DENIED).isEmpty()
                || outcome.hasComparedNothing() && !mirror.hasEndedLevel();
        if (reliesOnBrokers) requireLevelEnd(mirror);
    }

    private boolean agrees(MirrorComparison.Outcome outcome) {
        return outcome.with(Verdict.OTHER_ENDS, Verdict.OTHER_RECORDS).isEmpty()
                && (!outcome.rest().hasLeftOut() || given.has(ACCEPT_LEFT_OUT));
    }

    private void print(MirrorComparison.Outcome outcome) {
        for (var each : outcome.records()) {
            if (each.verdict() != Verdict.EQUAL) say(terminal, each.name() + ": " + each.text());
        }
        boolean isByEnds = given.has(SKIP_RECORDS) && !outcome.hasComparedNothing();
        say(terminal, outcome.summary() + (isByEnds ? ", by their ends only" : ""));
        for (String each : outcome.rest().lines()) say(terminal, each);
    }
}
