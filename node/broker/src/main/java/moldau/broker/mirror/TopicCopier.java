package moldau.broker.mirror;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.Clock;
import moldau.base.Printable;
import moldau.broker.config.TopicSettings;
import moldau.log.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;

/// Creates the topics of a mirror, and lets their partition counts and settings follow the source.
final class TopicCopier {
    /// These decide which records a topic has, so they are copied even where they are defaults of the source.
    private static final List<String> ALWAYS = List.of("cleanup.policy", "retention.ms", "retention.bytes",
            "delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms", "max.message.bytes",
            "message.timestamp.type");
    /// These are copied where the topic sets them. All others, such as `min.insync.replicas`, belong to the cluster.
    private static final List<String> IF_SET = List.of("compression.type", "compression.gzip.level",
            "compression.lz4.level", "compression.zstd.level", "segment.bytes", "segment.ms", "segment.jitter.ms",
            "min.cleanable.dirty.ratio", "message.timestamp.before.max.ms", "message.timestamp.after.max.ms",
            "moldau.schema.required");
    /// These are copied when a topic is created, if this cluster has remote storage.
    private static final List<String> TIERED = List.of(
            "remote.storage.enable", "local.retention.ms", "local.retention.bytes", "moldau.remote.compact");
    private static final byte SET_ON_TOPIC = 1;
    private static final int AT_ONCE = 100;
    private static final int STARTS_CHARS_MAX = 30_000;

    private final TargetCluster target;
    private final Clock clock;
    private final boolean hasRemoteStorage;

    TopicCopier(TargetCluster target, Clock clock, boolean hasRemoteStorage) {
        this.target = target;
        this.clock = clock;
        this.hasRemoteStorage = hasRemoteStorage;
    }

    /// Returns the topics of the source that belong to the mirror, whether or not they exist here.
    List<SourceCluster.Topic> wanted(MirrorDefinition mirror, SourceCluster source) {
        Pattern pattern = Pattern.compile(mirror.topics());
        return source.topics().stream().filter(each -> {
            TopicMirror here = target.mirrorOf(each.name());
            if (here != null) return here.name().equals(mirror.name());
            if (mirror.registry() != null && each.name().equals(ConditionalBatch.TOPIC)) return false;
            boolean isPromoted = !each.id().isEmpty()
                    && each.id().equals(target.settings(each.name()).get(TopicMirror.SOURCE_ID));
            return !each.isInternal() && !MirrorDefinition.isReserved(each.name())
                    && pattern.matches(each.name()) && (!isPromoted || mirror.isFailback());
        }).toList();
    }

    /// @param withSettings whether the settings of the topics that are mirrored already are compared too
    CompletableFuture<Void> copy(
            MirrorDefinition mirror, SourceCluster source, boolean withSettings, MirrorNotes notes) {
        var described = new ArrayList<SourceCluster.Topic>();
        var grown = new ArrayList<SourceCluster.Topic>();
        for (SourceCluster.Topic each : wanted(mirror, source)) {
            TopicMirror here = target.mirrorOf(each.name());
            if (here != null && !here.sourceId().isEmpty() && !here.sourceId().equals(each.id())) continue;
            if (here == null || withSettings) described.add(each);
            if (here != null && target.image().topic(each.name()).partitionCount() < each.leaders().size()) {
                grown.add(each);
            }
        }
        return Steps.each(grown, AT_ONCE, each -> Steps.noting(grow(each), notes::problem)).thenCompose(
                _ -> Steps.inChunks(described, AT_ONCE, chunk -> describe(mirror, source, chunk, notes)));
    }

    private CompletableFuture<Void> describe(
            MirrorDefinition mirror, SourceCluster source, List<SourceCluster.Topic> topics, MirrorNotes notes) {
        var request = DescribeConfigsRequest.DEFAULT.withResources(topics.stream()
                .map(each -> new DescribeConfigsRequest.Resource(ConfigResource.TOPIC, each.name(), null)).toList());
        var byName = new TreeMap<String, SourceCluster.Topic>();
        for (SourceCluster.Topic each : topics) byName.put(each.name(), each);
        return source.askAny(request, DescribeConfigsResponse.class).thenCompose(
                answer -> Steps.each(answer.results(), AT_ONCE, result -> Steps.noting(Steps.done().thenCompose(_ -> {
                    MirrorFailure.check(result.errorCode(), "the source's settings of " + result.resourceName());
                    SourceCluster.Topic topic = byName.get(result.resourceName());
                    return topic == null ? Steps.done() : follow(mirror, source, topic, result.configs(), notes);
                }), notes::problem)));
    }

    private CompletableFuture<Void> follow(MirrorDefinition mirror, SourceCluster source, SourceCluster.Topic topic,
            List<DescribeConfigsResponse.Config> described, MirrorNotes notes) {
        var theirs = new TreeMap<String, String>();
        for (DescribeConfigsResponse.Config each : described) {
            boolean counts = ALWAYS.contains(each.name()) || each.configSource() == SET_ON_TOPIC;
            if (counts && each.value() != null) theirs.put(each.name(), each.value());
        }
        var copied = new TreeMap<String, String>();
        for (String key : Stream.concat(ALWAYS.stream(), IF_SET.stream()).toList()) {
            String value = theirs.get(key);
            if (value == null) continue;
            if (TopicSettings.TABLE.get(key).accepts(value)) copied.put(key, value);
            else notes.notCopied(Printable.escape(key + '=' + value) + " of " + topic.name() + ": not valid here");
        }
        if (target.image().topic(topic.name()) == null) {
            for (String key : TIERED) if (hasRemoteStorage && theirs.containsKey(key)) copied.put(key, theirs.get(key));
            return create(mirror, source, topic, copied);
        }
        TopicMirror here = target.mirrorOf(topic.name());
        if (here == null) return failBack(mirror, topic, theirs);
        var changes = new TreeMap<String, String>();
        for (String key : Stream.concat(ALWAYS.stream(), IF_SET.stream()).toList()) {
            if (!Objects.equals(copied.get(key), target.settings(topic.name()).get(key))) {
                changes.put(key, copied.get(key));
            }
        }
        return changes.isEmpty() || here.isClosing() ? Steps.done()
                : target.alter(ConfigResource.topic(topic.name()), changes);
    }

    private static Map<String, String> marks(String mirror, String sourceId) {
        return new TreeMap<>(Map.of(TopicMirror.NAME, mirror, TopicMirror.SOURCE_ID, sourceId));
    }

    /// Notes where the source's partitions start, so that a later start is known to be a loss.
    private CompletableFuture<Void> create(
            MirrorDefinition mirror, SourceCluster source, SourceCluster.Topic topic, Map<String, String> settings) {
        List<TopicPartition> partitions = IntStream.range(0, topic.leaders().size())
                .mapToObj(i -> new TopicPartition(topic.name(), i)).toList();
        var problems = new ArrayList<String>();
        return source.offsets(partitions, SourceCluster.EARLIEST, problems::add).thenCompose(starts -> {
            if (!problems.isEmpty()) throw new MirrorFailure(problems.getFirst());
            var text = new StringBuilder();
            for (TopicPartition each : partitions) {
                if (text.length() < STARTS_CHARS_MAX) text.append(starts.getOrDefault(each, 0L)).append(',');
            }
            settings.putAll(marks(mirror.name(), topic.id()));
            settings.put(TopicMirror.SINCE_MS, Long.toString(clock.wallMs()));
            if (starts.values().stream().anyMatch(each -> each > 0)) settings.put(TopicMirror.STARTS, text.toString());
            var wish = CreateTopicsRequest.Topic.DEFAULT.withName(topic.name()).withNumPartitions(partitions.size())
                    .withReplicationFactor((short) -1).withConfigs(settings.entrySet().stream()
                            .map(each -> new CreateTopicsRequest.Config(each.getKey(), each.getValue())).toList());
            return target.askController(
                    CreateTopicsRequest.DEFAULT.withTopics(List.of(wish)), CreateTopicsResponse.class);
        }).thenAccept(answer -> {
            var result = answer.topics().getFirst();
            if (result.errorCode() == Errors.NONE) return;
            throw new MirrorFailure(
                    MirrorFailure.text(result.errorCode(), "cannot create " + topic.name(), result.errorMessage()));
        });
    }

    private CompletableFuture<Void> grow(SourceCluster.Topic topic) {
        var request = CreatePartitionsRequest.DEFAULT.withTimeoutMs(SourceCluster.ANSWER_MS).withTopics(
                List.of(new CreatePartitionsRequest.Topic(topic.name(), topic.leaders().size(), null)));
        return target.askController(request, CreatePartitionsResponse.class).thenAccept(answer -> MirrorFailure.check(
                answer.results().getFirst().errorCode(), "cannot add partitions to " + topic.name()));
    }

    /// Continues a topic that the source mirrored from here and then promoted. Leader epochs tell where the two logs
    /// diverge, but only if the records that were written here since have lower epochs than the source's own.
    private CompletableFuture<Void> failBack(
            MirrorDefinition mirror, SourceCluster.Topic topic, Map<String, String> theirs) {
        TopicImage here = target.image().topic(topic.name());
        String promotedAt = theirs.getOrDefault(TopicMirror.PROMOTED_AT, "");
        String exists = "topic " + topic.name() + " exists here already";
        if (!here.id().toString().equals(theirs.get(TopicMirror.SOURCE_ID))) {
            throw new MirrorFailure(exists + ". Delete it, or leave it out with: moldau mirror alter " + mirror.name()
                    + " --topics REGEX");
        }
        if (theirs.containsKey(TopicMirror.NAME) || !promotedAt.matches("\\d{1,9}:\\d{1,9}")) {
            throw new MirrorFailure(exists + ", and the source still mirrors it from here");
        }
        if (!mirror.isFailback()) {
            throw new MirrorFailure(exists + ". To continue it, run: moldau mirror alter " + mirror.name()
                    + " --failback");
        }
        int epoch = Integer.parseInt(promotedAt.split(":")[0]);
        if (TopicRelease.highestEpoch(here) >= epoch
                || here.partitionCount() > Integer.parseInt(promotedAt.split(":")[1])) {
            throw new MirrorFailure(exists + ", and has changed too much since the failover. Delete it to copy it"
                    + " again.");
        }
        return target.alter(ConfigResource.topic(topic.name()), failbackChanges(mirror.name(), topic.id(), epoch));
    }

    /// The topic has been behind since the failover, and the source may have compacted tombstones away meanwhile. So
    /// it gets no [TopicMirror#SINCE_MS], and its leaders go by the age of their newest record.
    ///
    /// @param epoch the first leader epoch of the source's own records
    /// @return a null value removes the setting
    static Map<String, String> failbackChanges(String mirror, String sourceId, int epoch) {
        Map<String, String> changes = marks(mirror, sourceId);
        changes.put(TopicMirror.SINCE_MS, null);
        changes.put(TopicMirror.EPOCH_MIN, Integer.toString(epoch + 1));
        changes.put(TopicMirror.PROMOTED_AT, null);
        return changes;
    }
}
