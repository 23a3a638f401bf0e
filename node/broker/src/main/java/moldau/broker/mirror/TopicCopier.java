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
    private static final String SCHEMAS_ON_BOTH_SIDES = "the schemas. Both registries give out ids, so records may be"
            + " read with the wrong schema. To compare and import them, add --schemas-from to the mirror.";
    private static final byte SET_ON_TOPIC = 1;
    private static final int AT_ONCE = 100;
    private static final int STARTS_CHARS_MAX = 30_000;

    private final TargetCluster target;
    private final Clock clock;
    private final boolean hasRemoteStorage;
    /// The settings that each topic has at the source and not here, as of the last time that they were read.
    private final Map<String, List<String>> uncopied = new TreeMap<>();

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
            return selects(mirror, pattern, each) && (!isPromoted(each) || mirror.isFailback());
        }).toList();
    }

    private static boolean selects(MirrorDefinition mirror, Pattern pattern, SourceCluster.Topic topic) {
        return !topic.isInternal() && mirror.mayCopy(topic.name()) && pattern.matches(topic.name());
    }

    private boolean isPromoted(SourceCluster.Topic topic) {
        return !topic.id().isEmpty() && topic.id().equals(target.settings(topic.name()).get(TopicMirror.SOURCE_ID));
    }

    /// Names the topics that the mirror selects and yet does not copy.
    private void noteOthers(MirrorDefinition mirror, SourceCluster source, MirrorNotes notes) {
        Pattern pattern = Pattern.compile(mirror.topics());
        for (SourceCluster.Topic each : source.topics()) {
            TopicMirror here = target.mirrorOf(each.name());
            if (here != null && here.name().equals(mirror.name())) continue;
            if (!selects(mirror, pattern, each)) {
                if (each.name().equals(ConditionalBatch.TOPIC) && mirror.registry() == null) noteSchemas(each, notes);
            } else if (here != null) {
                String text = "topic " + each.name() + ", which belongs to mirror " + here.name();
                if (here.sourceId().equals(each.id())) notes.notCopied(text);
                else notes.leftOut(text + " and has another source");
            } else if (isPromoted(each) && !mirror.isFailback()) {
                notes.leftOut(each.name().equals(ConditionalBatch.TOPIC) ? SCHEMAS_ON_BOTH_SIDES : "topic "
                        + each.name() + ", which was promoted here before. After a rehearsal, delete it here to copy it"
                        + " again. For a standby, run: moldau mirror alter " + mirror.name() + " --failback");
            }
        }
    }

    /// The source has a registry, and the mirror copies its schemas in neither way.
    private void noteSchemas(SourceCluster.Topic schemas, MirrorNotes notes) {
        TopicMirror here = target.mirrorOf(schemas.name());
        if (target.image().topic(schemas.name()) == null) {
            notes.notCopied("the schemas, because --topics does not match " + schemas.name());
        } else if (here == null || !here.sourceId().equals(schemas.id())) {
            notes.leftOut(SCHEMAS_ON_BOTH_SIDES);
        }
    }

    /// @param withSettings whether the settings of the topics that are mirrored already are compared too
    CompletableFuture<Void> copy(
            MirrorDefinition mirror, SourceCluster source, boolean withSettings, MirrorNotes notes) {
        var described = new ArrayList<SourceCluster.Topic>();
        var grown = new ArrayList<SourceCluster.Topic>();
        noteOthers(mirror, source, notes);
        for (SourceCluster.Topic each : wanted(mirror, source)) {
            TopicMirror here = target.mirrorOf(each.name());
            if (here != null && !here.sourceId().isEmpty() && !here.sourceId().equals(each.id())) continue;
            if (here == null || withSettings) described.add(each);
            if (here == null) continue;
            int extra = target.image().topic(each.name()).partitionCount() - each.leaders().size();
            if (extra < 0) grown.add(each);
            if (extra > 0) {
                notes.leftOut("the partition count of " + each.name() + ". It has " + extra + " more here, so keys"
                        + " would go to other partitions. Delete it here to copy it again.");
            }
        }
        return Steps.each(grown, AT_ONCE, each -> Steps.noting(grow(each), notes::problem))
                .thenCompose(_ -> Steps.inChunks(described, AT_ONCE, chunk -> describe(mirror, source, chunk, notes)))
                .thenRun(() -> noteSettings(source, notes));
    }

    /// Many topics have the same settings, so there is one note for each setting.
    private void noteSettings(SourceCluster source, MirrorNotes notes) {
        uncopied.keySet().removeIf(topic -> source.topic(topic) == null);
        var topics = new TreeMap<String, List<String>>();
        uncopied.forEach((topic, settings) ->
                settings.forEach(each -> topics.computeIfAbsent(each, _ -> new ArrayList<>()).add(topic)));
        topics.forEach((setting, its) -> notes.notCopied(Printable.escape(setting) + " of " + MirrorNotes.some(its)));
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
                    return topic == null ? Steps.done() : follow(mirror, source, topic, result.configs());
                }), notes::problem)));
    }

    private CompletableFuture<Void> follow(MirrorDefinition mirror, SourceCluster source, SourceCluster.Topic topic,
            List<DescribeConfigsResponse.Config> described) {
        var theirs = new TreeMap<String, String>();
        for (DescribeConfigsResponse.Config each : described) {
            boolean counts = ALWAYS.contains(each.name()) || each.configSource() == SET_ON_TOPIC;
            if (counts && each.value() != null) theirs.put(each.name(), each.value());
        }
        var copied = new TreeMap<String, String>();
        for (String key : Stream.concat(ALWAYS.stream(), IF_SET.stream()).toList()) {
            String value = theirs.get(key);
            if (value != null && TopicSettings.TABLE.get(key).accepts(value)) copied.put(key, value);
        }
        boolean isNew = target.image().topic(topic.name()) == null;
        for (String key : TIERED) {
            if (isNew && hasRemoteStorage && theirs.containsKey(key)) copied.put(key, theirs.get(key));
        }
        uncopied.put(topic.name(), theirs.keySet().stream()
                .filter(key -> !copied.containsKey(key) && !TopicMirror.isMirrorSetting(key)
                        && !theirs.get(key).equals(target.settings(topic.name()).get(key)))
                .map(key -> key + '=' + theirs.get(key)).toList());
        if (isNew) return create(mirror, source, topic, copied);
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
