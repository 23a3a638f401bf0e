package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.broker.config.TopicSettings;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.inventory.DefaultRetention;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse;

/// The settings of one topic at the source, and which of them its copy gets.
public final class SourceSettings {
    private static final String RETENTION = "retention.ms";
    /// These are copied even where they are defaults of the source, except for a retention that neither side has set.
    private static final List<String> ALWAYS = CarriedSettings.OF_RECORDS;
    private static final String BEFORE = "message.timestamp.before.max.ms";
    private static final String AFTER = "message.timestamp.after.max.ms";
    /// Before Apache Kafka 4.0, this limits timestamps in each direction that has no limit of its own.
    private static final String DIFFERENCE = "message.timestamp.difference.max.ms";
    private static final String NO_LIMIT = Long.toString(Long.MAX_VALUE);
    /// These are copied where the topic sets them, or inherits another value than our default. All others, such as
    /// `min.insync.replicas`, belong to the cluster.
    private static final List<String> IF_SET = List.of("compression.type", "compression.gzip.level",
            "compression.lz4.level", "compression.zstd.level", "segment.bytes", "segment.ms", "segment.jitter.ms",
            "min.cleanable.dirty.ratio", BEFORE, AFTER, "max.decompressed.message.bytes", "moldau.schema.required",
            TopicState.RETENTION_FROM, TopicState.LETTER_SOURCES);
    private static final List<String> FOLLOWED = Stream.concat(ALWAYS.stream(), IF_SET.stream()).toList();
    /// These are copied when a topic is created, if this cluster has remote storage.
    private static final List<String> TIERED = List.of(
            "remote.storage.enable", "local.retention.ms", "local.retention.bytes", "moldau.remote.compact");
    /// A registry that forgets an id gives it out again, so `_schemas` is as durable as if the registry had created it.
    private static final Map<String, String> OF_SCHEMAS = Map.of(
            "moldau.durability", "fsync", "unclean.leader.election.enable", "false");

    private final String topic;
    private final SortedMap<String, String> theirs = new TreeMap<>();
    private final Here here;

    /// What the brokers that get the copy offer.
    ///
    /// @param hasDefaultRetention whether nobody has set their time of retention
    public record Here(boolean hasRemoteStorage, boolean hasDefaultRetention) {}

    public SourceSettings(String topic, List<DescribeConfigsResponse.Config> described, Here here) {
        this.topic = topic;
        this.here = here;
        for (DescribeConfigsResponse.Config each : described) {
            boolean counts = ALWAYS.contains(each.name()) || TopicState.isStored(each);
            if (counts && each.value() != null) theirs.put(each.name(), each.value());
        }
        Map<String, String> inEffect = CarriedSettings.values(described);
        theirs.remove(DIFFERENCE);
        for (String key : List.of(BEFORE, AFTER)) {
            boolean isUnlimited = inEffect.getOrDefault(key, NO_LIMIT).equals(NO_LIMIT);
            if (isUnlimited && inEffect.containsKey(DIFFERENCE)) inEffect.put(key, inEffect.get(DIFFERENCE));
        }
        for (String key : IF_SET) {
            String value = inEffect.get(key);
            if (value != null && (theirs.containsKey(key) || !isDefault(key, value))) theirs.put(key, value);
        }
        // Old releases took any negative time for no limit. Without the setting, the copy would delete its records.
        theirs.computeIfPresent(RETENTION, (_, value) -> value.startsWith("-") ? "-1" : value);
        // As a setting of the copy, the same week would delete records that the source keeps, and wait for no group.
        if (here.hasDefaultRetention && described.stream().anyMatch(DefaultRetention::seemsToBe)) {
            theirs.remove(RETENTION);
        }
    }

    /// Whether a topic has this value unless something sets another.
    private static boolean isDefault(String key, String value) {
        return value.equals(String.valueOf(TopicSettings.TABLE.get(key).preset()));
    }

    /// Whether a topic with these settings is described by a broker of Moldau.
    public static boolean areOfMoldau(List<DescribeConfigsResponse.Config> described) {
        return described.stream().anyMatch(each -> each.name().startsWith("moldau."));
    }

    /// Returns those that the topic sets, and the inherited ones that its applications can notice.
    public Map<String, String> all() {
        return theirs;
    }

    /// Returns what must be set here, on a topic that may not exist yet. A null value removes the setting.
    public SortedMap<String, String> changes(LocalTopics local) {
        var changes = new TreeMap<String, String>();
        for (String key : FOLLOWED) {
            if (!Objects.equals(accepted(key), local.setting(topic, key))) changes.put(key, accepted(key));
        }
        if (here.hasRemoteStorage && local.outline(topic) == null) {
            for (String key : TIERED) if (theirs.containsKey(key)) changes.put(key, theirs.get(key));
        }
        if (topic.equals(ConditionalBatch.TOPIC)) {
            OF_SCHEMAS.forEach((key, value) -> {
                if (local.setting(topic, key) == null) changes.put(key, value);
            });
        }
        return changes;
    }

    /// @return null if the source has no value that is valid here
    private String accepted(String key) {
        String value = theirs.get(key);
        return value != null && TopicSettings.TABLE.get(key).accepts(value) ? value : null;
    }

    /// Returns the settings, each as `key=value`, that the copy still lacks after `changes`.
    public List<String> uncopied(LocalTopics local, Map<String, String> changes) {
        return theirs.keySet().stream().filter(key -> !TopicState.has(key))
                .filter(key -> !theirs.get(key).equals(changes.getOrDefault(key, local.setting(topic, key))))
                .map(key -> key + '=' + theirs.get(key)).toList();
    }

    /// Many topics have the same settings, so there is one note for each setting.
    ///
    /// @param uncopied what [#uncopied] has returned, by topic
    public static void note(Map<String, List<String>> uncopied, MirrorNotes notes) {
        var topics = new TreeMap<String, List<String>>();
        uncopied.forEach((topic, settings) ->
                settings.forEach(each -> topics.computeIfAbsent(each, _ -> new ArrayList<>()).add(topic)));
        topics.forEach((setting, its) -> notes.notCopied(Printable.escape(setting) + " of " + MirrorNotes.some(its)));
    }
}
