package moldau.state.cluster;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.wire.Uuid;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.PartitionRecord;

/// How the metadata stores deleted topics that can still be undeleted.
///
/// Apache Kafka must be able to read the metadata log, so there is no new kind of record. As with [OwnSettings],
/// everything is a setting of a broker that cannot exist.
///
/// ```text
///   topic/<id>                              the [KeptTopic]; without it, the other keys are leftovers
///   part/<id>/partitions/<n>                its partition records in Base64, cut into pieces that fit a setting
///   part/<id>/config/<key>                  its settings
///   part/<id>/broker/<broker id>            what that broker has reported about its replicas
///   part/<id>/found/<broker id>             the broker epoch in which it last found them after a restart
///   outcome/<id>/<producer id>/<epoch>      how a transaction ended; it outlives an undelete
/// ```
public final class KeptTopics {
    public static final ConfigResource RESOURCE = ConfigResource.broker(-5);
    /// Every node has the kept topics in its memory and in its snapshots, so the oldest ones go beyond these limits.
    public static final int TOPICS_MAX = 10_000;
    public static final int PARTITIONS_MAX = 100_000;

    private static final String TOPIC = "topic/";
    private static final String PART = "part/";
    private static final String OUTCOME = "outcome/";
    private static final String PARTITIONS = "partitions/";
    private static final String CONFIG = "config/";
    private static final String BROKER = "broker/";
    private static final String FOUND = "found/";
    private static final int PIECE_CHARS = 30_000;
    /// The version of `PartitionRecord` that has directories and eligible leader replicas.
    private static final int RECORD_VERSION = 2;
    /// After an undelete, every partition has this long to get a leader that writes the missing markers.
    private static final long OUTCOME_EXTRA_MS = 7 * 24 * 3_600_000L;

    private KeptTopics() {}

    /// @return null if no such topic is kept
    public static KeptTopic get(ClusterImage image, Uuid id) {
        String text = image.config(RESOURCE).get(TOPIC + id);
        return text == null ? null : KeptTopic.decode(id, text);
    }

    /// @param before the image without the record
    /// @return the kept topic that the record purges or undeletes; null if it does neither
    public static KeptTopic endedBy(MetadataRecord record, ClusterImage before) {
        boolean ends = record instanceof ConfigRecord it && it.value() == null && it.name().startsWith(TOPIC)
                && RESOURCE.equals(new ConfigResource(it.resourceType(), it.resourceName()));
        return ends ? get(before, topicOfKey(((ConfigRecord) record).name())) : null;
    }

    public static boolean has(ClusterImage image, Uuid id) {
        return image.config(RESOURCE).has(TOPIC + id);
    }

    /// Whether the topic is in use or may come back, so that nothing of it must be removed.
    public static boolean isLiveOrKept(ClusterImage image, Uuid id) {
        return image.topic(id) != null || has(image, id);
    }

    /// As [#isLiveOrKept], for names.
    public static Predicate<String> liveOrKeptNames(ClusterImage image) {
        Set<String> kept = all(image).stream().map(KeptTopic::name).collect(Collectors.toSet());
        return name -> image.topic(name) != null || kept.contains(name);
    }

    /// The topics that were deleted, undeleted or purged between two images.
    public static List<Uuid> changed(ClusterImage before, ClusterImage after) {
        return after.config(RESOURCE).differences(before.config(RESOURCE)).stream()
                .map(KeptTopics::topicOfKey).filter(Objects::nonNull).toList();
    }

    /// All kept topics, the oldest deletion first. Whoever asks after each change keeps a [KeptTopicIndex] instead.
    public static List<KeptTopic> all(ClusterImage image) {
        var all = new ArrayList<KeptTopic>();
        below(image, TOPIC).forEach((id, text) -> all.add(KeptTopic.decode(Uuid.parse(id), text)));
        all.sort(Comparator.comparingLong(KeptTopic::deletedWallMs));
        return all;
    }

    /// Returns the oldest topics of `all` that must be purged to stay within [#TOPICS_MAX] and [#PARTITIONS_MAX].
    public static List<KeptTopic> surplus(List<KeptTopic> all) {
        long partitions = all.stream().mapToLong(KeptTopic::partitionCount).sum();
        int count = 0;
        while (areTooMany(all.size() - count, partitions)) {
            partitions -= all.get(count++).partitionCount();
        }
        return all.subList(0, count);
    }

    static boolean areTooMany(int topics, long partitions) {
        return topics > TOPICS_MAX || partitions > PARTITIONS_MAX;
    }

    /// The partitions as they were at the deletion.
    public static List<PartitionImage> partitions(ClusterImage image, KeptTopic topic) {
        Map<String, String> pieces = below(image, part(topic.id(), PARTITIONS));
        var text = new StringBuilder();
        for (int i = 0; i < pieces.size(); i++) text.append(pieces.get(Integer.toString(i)));
        var in = new WireReader(ByteBuffer.wrap(Base64.getDecoder().decode(text.toString())));
        var shared = new ClusterFold.Shared();
        var partitions = new ArrayList<PartitionImage>(topic.partitionCount());
        for (int i = 0; i < topic.partitionCount(); i++) {
            partitions.add(PartitionRecords.image(PartitionRecord.read(in, RECORD_VERSION), shared));
        }
        return partitions;
    }

    static Map<String, String> configs(ClusterImage image, Uuid id) {
        return below(image, part(id, CONFIG));
    }

    public static KeptTopic.Replicas replicas(ClusterImage image, Uuid id, int broker) {
        String text = image.config(RESOURCE).get(part(id, BROKER) + broker);
        for (KeptTopic.Replicas each : KeptTopic.Replicas.values()) if (each.name().equals(text)) return each;
        return KeptTopic.Replicas.UNKNOWN;
    }

    /// Whether the broker has found its replicas again since its last start.
    public static boolean isFound(ClusterImage image, Uuid id, int broker) {
        return Long.toString(image.broker(broker).epoch()).equals(image.config(RESOURCE).get(part(id, FOUND) + broker));
    }

    /// Whether any transaction ended while this topic was deleted.
    public static boolean hasOutcomes(ClusterImage image, Uuid id) {
        String prefix = OUTCOME + id + "/";
        var next = image.config(RESOURCE).from(prefix);
        return next.hasNext() && next.next().getKey().startsWith(prefix);
    }

    /// The outcome of the producer's transaction that began in `leaderEpoch` and was open at the next deletion.
    ///
    /// @return null if none is known
    public static KeptTopic.Outcome outcome(ClusterImage image, Uuid id, long producerId, int leaderEpoch) {
        KeptTopic.Outcome first = null;
        for (var each : below(image, OUTCOME + id + "/" + producerId + "/").entrySet()) {
            int before = Integer.parseInt(each.getKey());
            if (before <= leaderEpoch || first != null && first.beforeLeaderEpoch() < before) continue;
            String[] fields = each.getValue().split(" ");
            first = new KeptTopic.Outcome(before, Short.parseShort(fields[1]), Boolean.parseBoolean(fields[2]));
        }
        return first;
    }

    /// Whether the outcome of the producer's transaction is known for this deletion of the topic.
    public static boolean hasOutcome(ClusterImage image, KeptTopic topic, long producerId) {
        return image.config(RESOURCE).has(outcomeKey(topic, producerId));
    }

    /// Adds the records that store a topic which is being deleted.
    static void store(ClusterImage image, TopicImage topic, KeptTopic kept, List<MetadataRecord> to) {
        var out = new WireWriter().begin();
        for (int i = 0; i < topic.partitionCount(); i++) {
            PartitionRecords.record(topic.id(), i, topic.partition(i), Features.METADATA_4_0_IV1)
                    .write(out, RECORD_VERSION);
        }
        String text = Base64.getEncoder().encodeToString(out.toBytes());
        for (int from = 0; from < text.length(); from += PIECE_CHARS) {
            to.add(record(part(topic.id(), PARTITIONS) + from / PIECE_CHARS,
                    text.substring(from, Math.min(text.length(), from + PIECE_CHARS))));
        }
        image.config(ConfigResource.topic(topic.name()))
                .each((key, value) -> to.add(record(part(topic.id(), CONFIG) + key, value)));
        to.add(record(TOPIC + topic.id(), kept.encode()));
    }

    static MetadataRecord replicasRecord(Uuid id, int broker, KeptTopic.Replicas state) {
        return record(part(id, BROKER) + broker, state.name());
    }

    static MetadataRecord foundRecord(Uuid id, int broker, long brokerEpoch) {
        return record(part(id, FOUND) + broker, Long.toString(brokerEpoch));
    }

    static MetadataRecord outcomeRecord(KeptTopic topic, long producerId, short producerEpoch, boolean isCommitted) {
        return record(outcomeKey(topic, producerId),
                (topic.untilWallMs() + OUTCOME_EXTRA_MS) + " " + producerEpoch + " " + isCommitted);
    }

    /// Adds the records that end the keeping of a topic, because it comes back or is deleted for good.
    static void remove(ClusterImage image, Uuid id, List<MetadataRecord> to) {
        to.add(record(TOPIC + id, null));
        for (String key : below(image, part(id, "")).keySet()) to.add(record(part(id, key), null));
    }

    /// The records that remove everything whose time is over, and the [#surplus].
    static List<MetadataRecord> expired(ClusterImage image, long wallMs) {
        var records = new ArrayList<MetadataRecord>();
        var inTime = new ArrayList<KeptTopic>();
        for (KeptTopic each : all(image)) {
            if (each.untilWallMs() <= wallMs) records.add(record(TOPIC + each.id(), null));
            else inTime.add(each);
        }
        for (KeptTopic each : surplus(inTime)) records.add(record(TOPIC + each.id(), null));
        below(image, PART).forEach((key, _) -> {
            if (!has(image, idOf(key))) records.add(record(PART + key, null));
        });
        below(image, OUTCOME).forEach((key, value) -> {
            boolean isOld = Long.parseLong(value.split(" ")[0]) <= wallMs && !has(image, idOf(key));
            if (isOld || !isLiveOrKept(image, idOf(key))) records.add(record(OUTCOME + key, null));
        });
        return records;
    }

    /// @return null unless the key is the one that holds a [KeptTopic]
    static Uuid topicOfKey(String key) {
        return key.startsWith(TOPIC) ? Uuid.parse(key.substring(TOPIC.length())) : null;
    }

    private static Uuid idOf(String key) {
        return Uuid.parse(key.substring(0, key.indexOf('/')));
    }

    private static String part(Uuid id, String rest) {
        return PART + id + "/" + rest;
    }

    private static String outcomeKey(KeptTopic topic, long producerId) {
        return OUTCOME + topic.id() + "/" + producerId + "/" + topic.nextLeaderEpoch();
    }

    /// The entries whose keys begin with `prefix`, by the rest of their keys and in their order.
    private static Map<String, String> below(ClusterImage image, String prefix) {
        var found = new LinkedHashMap<String, String>();
        for (var entries = image.config(RESOURCE).from(prefix); entries.hasNext();) {
            Map.Entry<String, String> each = entries.next();
            if (!each.getKey().startsWith(prefix)) break;
            found.put(each.getKey().substring(prefix.length()), each.getValue());
        }
        return found;
    }

    private static ConfigRecord record(String key, String value) {
        return ConfigRecord.DEFAULT.withResourceType(RESOURCE.type()).withResourceName(RESOURCE.name())
                .withName(key).withValue(value);
    }
}
