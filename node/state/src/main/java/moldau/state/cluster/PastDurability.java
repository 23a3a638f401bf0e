package moldau.state.cluster;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.record.MetadataRecord;

/// Whether a broker has flushed a topic during all of its last life. A broker that returns knows only today's settings,
/// and an operator may well turn to `fsync` right after a power cut. So a change is among the [ClusterNotes], with the
/// highest broker epoch of that time:
///
/// ```text
///   topic/<topic id>/durability=<epoch>    the topic's setting was changed
///   durability=<epoch>                     that of a broker, or of all
/// ```
final class PastDurability {
    private static final String SUBJECT = "durability";

    private PastDurability() {}

    static void changed(ClusterImage image, ConfigResource of, List<MetadataRecord> to) {
        long epoch = -1;
        for (var each : image.brokers()) epoch = Math.max(epoch, each.getValue().epoch());
        String key = of.type() == ConfigResource.TOPIC ? ofTopic(image.topic(of.name())) : SUBJECT;
        to.add(ClusterNotes.record(key, Long.toString(epoch)));
    }

    private static String ofTopic(TopicImage topic) {
        return ClusterNotes.ofTopic(topic.id(), SUBJECT);
    }

    /// @param life the broker's registration before its crash
    static boolean hasFlushed(ClusterImage image, BrokerImage life, TopicImage topic) {
        if (TopicCreation.MADE_BY_BROKERS.contains(topic.name()) && life.has(Capability.INTERNAL_FLUSH)) return true;
        for (String key : List.of(ofTopic(topic), SUBJECT)) {
            if (ClusterNotes.get(image, key) instanceof String epoch && life.epoch() <= Long.parseLong(epoch)) {
                return false;
            }
        }
        return Stream.of(ConfigResource.topic(topic.name()), ConfigResource.broker(life.id()),
                        ConfigResource.ALL_BROKERS)
                .map(each -> image.config(each).get(CarriedSettings.DURABILITY)).filter(Objects::nonNull).findFirst()
                .map(CarriedSettings::isFsync).orElse(life.has(Capability.DEFAULT_FLUSH));
    }
}
