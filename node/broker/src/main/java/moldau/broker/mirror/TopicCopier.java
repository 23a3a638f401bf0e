package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import moldau.base.Clock;
import moldau.base.settings.Settings;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.config.TopicDefaults;
import moldau.log.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.FittedTopics;
import moldau.wire.Errors;
import moldau.wire.inventory.DefaultRetention;
import moldau.wire.inventory.SafeReplication;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeLogDirsRequest;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;

/// Creates the topics of a mirror, and lets their partition counts and settings follow the source.
final class TopicCopier {
    private static final int AT_ONCE = 100;
    private static final int STARTS_CHARS_MAX = 30_000;

    private final TargetCluster target;
    private final Clock clock;
    private final Settings node;
    /// The settings that each topic has at the source and not here, as of the last time that they were read.
    private final Map<String, List<String>> uncopied = new TreeMap<>();

    /// @param node this broker's own settings
    TopicCopier(TargetCluster target, Clock clock, Settings node) {
        this.target = target;
        this.clock = clock;
        this.node = node;
    }

    /// Returns the topics of the source that belong to the mirror, whether or not they exist here.
    List<SourceCluster.Topic> wanted(MirrorDefinition mirror, SourceCluster source) {
        var choice = new TopicChoice(mirror, target);
        return source.topics().stream().filter(each -> choice.wants(each.offer())).toList();
    }

    /// @param withSettings whether the settings of the topics that are mirrored already are compared too
    CompletableFuture<Void> copy(
            MirrorDefinition mirror, SourceCluster source, boolean withSettings, MirrorNotes notes) {
        var described = new ArrayList<SourceCluster.Topic>();
        var grown = new ArrayList<SourceCluster.Topic>();
        var choice = new TopicChoice(mirror, target);
        for (SourceCluster.Topic each : source.topics()) {
            choice.note(each.offer(), notes);
            if (!choice.wants(each.offer()) || choice.isReplaced(each.offer())) continue;
            boolean isMirrored = target.mirrorOf(each.name()) != null;
            if (!isMirrored || withSettings) described.add(each);
            if (isMirrored && target.image().topic(each.name()).partitionCount() < each.leaders().size()) {
                grown.add(each);
            }
        }
        return LoopFutures.each(grown, AT_ONCE, each -> LoopFutures.noting(grow(each), notes::problem))
                .thenCompose(_ -> LoopFutures.inChunks(
                        described, SourceCluster.DESCRIBED_AT_ONCE, chunk -> describe(mirror, source, chunk, notes)))
                .thenRun(() -> noteSettings(source, notes));
    }

    private void noteSettings(SourceCluster source, MirrorNotes notes) {
        uncopied.keySet().removeIf(topic -> source.topic(topic) == null);
        SourceSettings.note(uncopied, notes);
    }

    /// Names the topics that the source hides from the mirror.
    CompletableFuture<Void> findHidden(MirrorDefinition mirror, SourceCluster source, MirrorNotes notes) {
        var hidden = new HiddenTopics(mirror, new TopicChoice(mirror, target), notes);
        var all = DescribeLogDirsRequest.DEFAULT.withTopics(null);
        return LoopFutures.each(source.brokers(), AT_ONCE, broker -> LoopFutures.noting(
                source.ask(broker, all, DescribeLogDirsResponse.class).thenAccept(it -> hidden.add(it.results())),
                _ -> hidden.unanswered())).thenCompose(_ -> {
                    List<String> suspects = hidden.suspects(source.topicNames());
                    return suspects.isEmpty() ? LoopFutures.done()
                            : source.askAny(SourceCluster.about(suspects), MetadataResponse.class)
                                    .thenAccept(hidden::note);
                });
    }

    private CompletableFuture<Void> describe(
            MirrorDefinition mirror, SourceCluster source, List<SourceCluster.Topic> topics, MirrorNotes notes) {
        var request = DescribeConfigsRequest.DEFAULT.withResources(topics.stream()
                .map(each -> new DescribeConfigsRequest.Resource(ConfigResource.TOPIC, each.name(), null)).toList());
        var byName = new TreeMap<String, SourceCluster.Topic>();
        for (SourceCluster.Topic each : topics) byName.put(each.name(), each);
        return source.askAny(request, DescribeConfigsResponse.class).thenCompose(answer -> LoopFutures.each(
                answer.results(), AT_ONCE, result -> LoopFutures.noting(LoopFutures.done().thenCompose(_ -> {
                    MirrorFailure.check(result.errorCode(), "the source's settings of " + result.resourceName());
                    SourceCluster.Topic topic = byName.get(result.resourceName());
                    return topic == null ? LoopFutures.done() : follow(mirror, source, topic, result.configs());
                }), notes::problem)));
    }

    private SourceSettings.Here here() {
        boolean isSet = TopicDefaults.hasRetention(node) || setsRetention(ConfigResource.ALL_BROKERS)
                || target.brokers().stream().map(ConfigResource::broker).anyMatch(this::setsRetention);
        return new SourceSettings.Here(TierStoreSettings.place(node) != TierStoreSettings.Place.NOWHERE, !isSet);
    }

    private boolean setsRetention(ConfigResource brokers) {
        return DefaultRetention.OF_NODES.stream().anyMatch(target.image().config(brokers)::has);
    }

    private CompletableFuture<Void> follow(MirrorDefinition mirror, SourceCluster source, SourceCluster.Topic topic,
            List<DescribeConfigsResponse.Config> described) {
        source.mayRunMoldau = SourceSettings.areOfMoldau(described);
        var theirs = new SourceSettings(topic.name(), described, here());
        Map<String, String> changes = theirs.changes(target);
        uncopied.put(topic.name(), theirs.uncopied(target, changes));
        if (target.image().topic(topic.name()) == null) return create(mirror, source, topic, changes);
        TopicMirror here = target.mirrorOf(topic.name());
        if (here == null) return failBack(mirror, topic, theirs.all());
        return changes.isEmpty() || here.isClosing() ? LoopFutures.done()
                : target.alter(ConfigResource.topic(topic.name()), changes);
    }

    private static Map<String, String> marks(String mirror, String sourceId) {
        return new TreeMap<>(Map.of(TopicMirror.NAME, mirror, TopicMirror.SOURCE_ID, sourceId));
    }

    /// Notes where the source's partitions start and end, so that leaders know which deletions are a loss.
    private CompletableFuture<Void> create(
            MirrorDefinition mirror, SourceCluster source, SourceCluster.Topic topic, Map<String, String> settings) {
        List<TopicPartition> partitions = IntStream.range(0, topic.leaders().size())
                .mapToObj(i -> new TopicPartition(topic.name(), i)).toList();
        var problems = new ArrayList<String>();
        var starts = source.offsets(partitions, SourceCluster.EARLIEST, problems::add);
        var ends = source.offsets(partitions, SourceCluster.LATEST, problems::add);
        return starts.thenCombine(ends, (first, last) -> ranges(partitions, first, last)).thenCompose(ranges -> {
            if (!problems.isEmpty()) throw new MirrorFailure(problems.getFirst());
            settings.putAll(marks(mirror.name(), topic.id()));
            settings.put(TopicMirror.SINCE_MS, Long.toString(clock.wallMs()));
            if (!ranges.isEmpty()) settings.put(TopicMirror.STARTS, ranges);
            var wish = CreateTopicsRequest.Topic.DEFAULT.withName(topic.name()).withNumPartitions(partitions.size())
                    .withReplicationFactor(replicas(topic)).withConfigs(settings.entrySet().stream()
                            .map(each -> new CreateTopicsRequest.Config(each.getKey(), each.getValue())).toList());
            return target.sendToController(
                    CreateTopicsRequest.DEFAULT.withTopics(List.of(wish)), CreateTopicsResponse.class);
        }).thenAccept(answer -> {
            var result = answer.topics().getFirst();
            if (result.errorCode() == Errors.NONE) return;
            throw new MirrorFailure(
                    MirrorFailure.text(result.errorCode(), "cannot create " + topic.name(), result.errorMessage()));
        });
    }

    /// Returns the value of [TopicMirror#STARTS]; empty for a topic that has never had a record.
    private static String ranges(
            List<TopicPartition> partitions, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        List<TopicPartition> used = partitions.stream().filter(each -> ends.getOrDefault(each, 0L) > 0).toList();
        if (used.isEmpty()) return "";
        var text = new StringBuilder();
        for (TopicPartition each : partitions) {
            if (text.length() < STARTS_CHARS_MAX) text.append(starts.getOrDefault(each, 0L)).append(',');
        }
        for (TopicPartition each : used) {
            if (text.length() >= STARTS_CHARS_MAX) break;
            text.append(each.partition()).append(':').append(ends.get(each)).append(',');
        }
        return text.toString();
    }

    /// @return -1 for the controller's default
    private short replicas(SourceCluster.Topic topic) {
        return SafeReplication.askedForCopy(topic.offer().replicas(), target.image().brokers().size(),
                FittedTopics.defaultReplicas(target.image()));
    }

    private CompletableFuture<Void> grow(SourceCluster.Topic topic) {
        var request = CreatePartitionsRequest.DEFAULT.withTimeoutMs(SourceCluster.ANSWER_MS).withIsMirror(true)
                .withTopics(List.of(new CreatePartitionsRequest.Topic(topic.name(), topic.leaders().size(), null)));
        return target.sendToController(request, CreatePartitionsResponse.class)
                .thenAccept(answer -> MirrorFailure.check(
                        answer.results().getFirst().errorCode(), "cannot add partitions to " + topic.name()));
    }

    private CompletableFuture<Void> failBack(
            MirrorDefinition mirror, SourceCluster.Topic topic, Map<String, String> theirs) {
        String obstacle = new TopicChoice(mirror, target).whyNotContinued(topic.name(), theirs);
        if (!obstacle.isEmpty()) throw new MirrorFailure(obstacle);
        int epoch = TopicMirror.firstOwnEpoch(theirs.get(TopicMirror.PROMOTED_AT));
        Map<String, String> changes = failbackChanges(mirror.name(), topic.id(), epoch);
        if (target.setting(topic.name(), TopicMirror.MOVED_TO) != null) changes.put(TopicMirror.MOVED_TO, null);
        return target.alter(ConfigResource.topic(topic.name()), changes);
    }

    /// The topic has been behind since the failover, and the source may have compacted tombstones away meanwhile. So
    /// it gets no [TopicMirror#SINCE_MS], and its leaders go by the age of their newest record.
    ///
    /// @param epoch the first leader epoch of the source's own records
    /// @return a null value removes the setting
    static Map<String, String> failbackChanges(String mirror, String sourceId, int epoch) {
        assert epoch >= 0 : epoch;
        Map<String, String> changes = marks(mirror, sourceId);
        changes.put(TopicMirror.SINCE_MS, null);
        changes.put(TopicMirror.EPOCH_MIN, Integer.toString(epoch + 1));
        changes.put(TopicMirror.PROMOTED_AT, null);
        return changes;
    }
}
