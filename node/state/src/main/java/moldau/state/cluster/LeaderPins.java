package moldau.state.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;

/// The topics that one broker has pinned, because replacing their leaders on suspicion could lose or repeat records.
/// See `docs/internals/decisions/0025-fast-failover-costs-nothing-that-kafka-keeps.md`.
///
/// Pins are in the metadata log. That orders them with elections, and a new controller knows them although the broker
/// is silent. They are stored as settings of a broker that cannot exist, which Apache Kafka keeps and ignores:
///
/// ```text
///   pins/<broker id> = <broker epoch> <version> <topic id>,<topic id>,...      or * for all topics
/// ```
///
/// A later release may append fields and add other keys, which are ignored here.
///
/// @param version is counted by the broker, so that a late heartbeat cannot undo a newer one
/// @param topics null for all
public record LeaderPins(long version, Set<Uuid> topics) {
    public static final ConfigResource RESOURCE = ConfigResource.broker(-7);
    public static final LeaderPins NONE = new LeaderPins(0, Set.of());
    /// A broker that asks for more has all topics pinned, which keeps its record small.
    public static final int TOPICS_MAX = 256;

    /// Stands for a value that cannot be read, and is safe on both sides. The controller replaces no leader on
    /// suspicion, and the broker finds none of its requests confirmed. Its next heartbeat replaces the value.
    private static final LeaderPins UNREADABLE = new LeaderPins(0, null);
    private static final String KEY = "pins/";
    private static final String ALL = "*";

    /// Returns the pins of the broker's present registration.
    public static LeaderPins of(ClusterImage image, int brokerId) {
        String value = image.config(RESOURCE).get(KEY + brokerId);
        BrokerImage broker = image.broker(brokerId);
        if (value == null || broker == null) return NONE;
        String[] fields = value.split(" ");
        if (fields.length < 3) return UNREADABLE;
        try {
            if (Long.parseLong(fields[0]) != broker.epoch()) return NONE;
            return new LeaderPins(Long.parseLong(fields[1]), fields[2].equals(ALL) ? null
                    : Arrays.stream(fields[2].split(",", -1)).map(Uuid::parse).collect(Collectors.toSet()));
        } catch (IllegalArgumentException _) {
            return UNREADABLE;
        }
    }

    /// Returns a test for the topics that any broker has pinned, since their producers may turn to any leader. A fenced
    /// broker does not count, because it may never return to remove its pins.
    public static Predicate<Uuid> ofAnyBroker(ClusterImage image) {
        var all = new HashSet<Uuid>();
        for (var entry : image.brokers()) {
            if (entry.getValue().fenced()) continue;
            Set<Uuid> topics = of(image, entry.getKey()).topics;
            if (topics == null) return _ -> true;
            all.addAll(topics);
        }
        return all::contains;
    }

    public boolean has(Uuid topicId) {
        return topics == null || topics.contains(topicId);
    }

    /// Returns the records that store what a heartbeat asks for, and remove the pins of unregistered brokers.
    static List<MetadataRecord> changes(ClusterImage image, BrokerHeartbeatRequest request) {
        var records = new ArrayList<MetadataRecord>(0);
        String key = KEY + request.brokerId();
        String value = value(request);
        LeaderPins stored = of(image, request.brokerId());
        boolean isNewer = stored.equals(NONE) || stored == UNREADABLE || request.pinsVersion() > stored.version;
        if (isNewer && (value != null || image.config(RESOURCE).has(key))) records.add(setting(key, value));
        image.config(RESOURCE).each((other, _) -> {
            if (isOfUnregisteredBroker(image, other)) records.add(setting(other, null));
        });
        return records;
    }

    private static boolean isOfUnregisteredBroker(ClusterImage image, String key) {
        try {
            return key.startsWith(KEY) && image.broker(Integer.parseInt(key.substring(KEY.length()))) == null;
        } catch (NumberFormatException _) {
            return false;
        }
    }

    private static String value(BrokerHeartbeatRequest request) {
        List<Uuid> topics = request.pinnedTopics();
        if (topics.isEmpty()) return null;
        return request.brokerEpoch() + " " + request.pinsVersion() + " " + (topics.size() > TOPICS_MAX ? ALL
                : topics.stream().map(Uuid::toString).collect(Collectors.joining(",")));
    }

    private static ConfigRecord setting(String key, String value) {
        return ConfigRecord.DEFAULT.withResourceType(RESOURCE.type()).withResourceName(RESOURCE.name())
                .withName(key).withValue(value);
    }
}
