package moldau.cli.mirror;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import moldau.broker.mirror.TopicChoice;
import moldau.cli.mirror.RecordComparison.Result;
import moldau.cli.mirror.RecordComparison.Verdict;
import moldau.cli.options.Arguments;
import moldau.cli.session.RegistryOption;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.MirrorStatus;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.TopicMirror;

/// The one comparison of a mirror with its source, which `verify` and `promote` both make: the records of every topic,
/// and the [MirrorPlan] for all the rest.
final class MirrorComparison {
    static final String SCHEMAS_FROM = "--schemas-from";
    static final String SCHEMAS_FROM_HELP = "the source's schema registry; its login is read from the source's file";

    private final Terminal terminal;
    private final Arguments given;
    private final ClusterAdmin source;
    private final ClusterAdmin target;
    private final RecordComparison records;
    /// The URL of the source's schema registry from `--schemas-from`, or null.
    private final String registry;
    /// The topics that other mirrors have promoted, as far as that is known. See [ClusterTopics#promotions].
    private Map<String, String> promotedBefore = Map.of();

    record Outcome(List<Result> records, PlanFindings rest) {
        /// Returns the results with one of these verdicts.
        List<Result> with(Verdict... verdicts) {
            return records.stream().filter(each -> List.of(verdicts).contains(each.verdict())).toList();
        }

        /// Whether there was no partition, or none of the source's records has arrived yet.
        boolean hasComparedNothing() {
            return records.isEmpty() || records.stream().anyMatch(Result::isUnbegun)
                    && records.stream().allMatch(each -> each.offsets().equals(Result.NO_OFFSETS));
        }

        String summary() {
            int others = records.size() - with(Verdict.EQUAL).size();
            if (others == 0 && hasComparedNothing()) {
                return "no records were compared, because "
                        + (records.isEmpty() ? "the mirror has no topic" : "none has been copied yet");
            }
            return others == 0 ? "both clusters agree in all " + records.size() + " partitions"
                    : others + " of " + records.size() + " partitions differ, or could not be compared";
        }
    }

    /// @param readsRecords false to compare only where the logs end
    MirrorComparison(Terminal terminal, ClusterAdmin source, ClusterAdmin target, Arguments given,
            boolean readsRecords) {
        this.terminal = terminal;
        this.given = given;
        this.source = source;
        this.target = target;
        this.records = new RecordComparison(source, target, readsRecords);
        this.registry = given.has(SCHEMAS_FROM) ? given.get(SCHEMAS_FROM, "") : null;
    }

    Outcome everything(MirrorStatus status) {
        MirrorDefinition mirror = status.definition();
        var local = new ClusterTopics(target);
        SortedSet<String> topics = topics(status, local);
        List<Result> results = records.compare(local, topics, Set.of());
        PlanFindings rest = MirrorPlan.of(source, target, mirror, local,
                RegistryOption.at(terminal, given, registry == null ? status.registry() : registry));
        rest.expectAllTopics();
        if (!mirror.phase().isOver()) rest.addOfBrokers(status.notes());
        // Lag does not count as a difference, but a partition that the mirror's user may not read will never catch up.
        for (MirrorProgress each : status.partitions()) {
            if (each.reason().contains("AUTHORIZATION_FAILED")) rest.notes.problem(each.name() + ": " + each.reason());
        }
        return new Outcome(results, rest);
    }

    /// Compares only the records of some topics.
    ///
    /// @return null if one of them is not the mirror's
    Outcome only(MirrorStatus status, List<String> topics) {
        var local = new ClusterTopics(target);
        if (!topics(status, local).containsAll(topics)) return null;
        return new Outcome(
                records.compare(local, new TreeSet<>(topics), Set.of()), new PlanFindings(status.definition()));
    }

    /// Compares the records that are copied so far, while a difference can still be mended. A stopped partition is left
    /// for later: the promotion waits for it, and it may be about to be truncated.
    Outcome beforePromotion(MirrorStatus status) {
        var local = new ClusterTopics(target);
        promotedBefore = local.promotions();
        // The brokers may just be finishing a promotion whose command was interrupted.
        status.topics().forEach(promotedBefore::remove);
        var skipped = new HashSet<String>();
        status.stopped().forEach(each -> skipped.add(each.name()));
        status.unknown().forEach(each -> skipped.add(each.toString()));
        return new Outcome(
                records.compare(local, topics(status, local), skipped), new PlanFindings(status.definition()));
    }

    /// Returns the topics that the mirror copies, or has copied until its promotion.
    SortedSet<String> topics(MirrorStatus status) {
        return topics(status, new ClusterTopics(target));
    }

    private SortedSet<String> topics(MirrorStatus status, ClusterTopics local) {
        MirrorDefinition mirror = status.definition();
        var topics = new TreeSet<>(local.names());
        topics.removeIf(each -> !mirror.name().equals(local.setting(each, TopicMirror.NAME)));
        if (!mirror.phase().isOver()) return topics;
        var choice = new TopicChoice(mirror, local);
        for (MetadataResponse.Topic each : source.topics().list()) {
            String name = each.name();
            String promotedAt = local.setting(name, TopicMirror.PROMOTED_AT);
            boolean isFromThere = choice.selects(name) && (each.topicId().isZero()
                    || each.topicId().toString().equals(local.setting(name, TopicMirror.SOURCE_ID)));
            if (isFromThere && promotedAt != null && !promotedAt.equals(promotedBefore.get(name))) topics.add(name);
        }
        for (String each : topics) local.countAsMirrored(each, mirror.name());
        return topics;
    }
}
