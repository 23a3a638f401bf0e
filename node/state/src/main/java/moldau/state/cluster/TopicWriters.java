package moldau.state.cluster;

import java.util.List;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.record.MetadataRecord;

/// How a topic has been written to, as a note among the [ClusterNotes].
///
/// ```text
///               an idempotent write                     any other write
///   unknown ──────────────────────────► idempotent ──────────────────────► plain
///      └────────────────────────────────────────────────────────────────────▲
/// ```
///
/// A paused leader cannot tell of the write that it has just received, and [LeaderPins] end after some minutes. So
/// suspicion takes a topic from a leader that may be alive only if its whole past says that this is harmless.
public final class TopicWriters {
    private static final String SUBJECT = "writers";
    private static final String IDEMPOTENT = "idempotent";
    private static final String PLAIN = "plain";

    private TopicWriters() {}

    /// Coordinators write their topics themselves, and repeat nothing.
    static boolean areIdempotent(ClusterImage image, TopicImage topic) {
        return TopicCreation.MADE_BY_BROKERS.contains(topic.name()) || IDEMPOTENT.equals(of(image, topic.id()));
    }

    /// Whether the controller has yet to hear of a write to this topic.
    public static boolean areUnknown(ClusterImage image, Uuid topicId) {
        return image.topic(topicId) != null && of(image, topicId) == null;
    }

    private static String of(ClusterImage image, Uuid topicId) {
        return ClusterNotes.get(image, ClusterNotes.ofTopic(topicId, SUBJECT));
    }

    /// Adds the notes for what a heartbeat tells.
    static void heard(ClusterImage image, BrokerHeartbeatRequest request, List<MetadataRecord> to) {
        for (Uuid each : request.idempotentTopics()) {
            if (areUnknown(image, each) && !request.pinnedTopics().contains(each)) to.add(note(each, IDEMPOTENT));
        }
        for (Uuid each : request.pinnedTopics()) {
            if (image.topic(each) != null && !PLAIN.equals(of(image, each))) to.add(note(each, PLAIN));
        }
    }

    private static MetadataRecord note(Uuid topicId, String value) {
        return ClusterNotes.record(ClusterNotes.ofTopic(topicId, SUBJECT), value);
    }
}
