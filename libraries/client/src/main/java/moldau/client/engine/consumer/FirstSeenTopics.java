package moldau.client.engine.consumer;

import java.util.HashMap;
import java.util.Map;
import moldau.client.net.Leaders;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.MetadataResponse;

/// The topics as a consumer has first seen them. A partition that appears later has only records that were written
/// while the consumer was running, so the default of `auto.offset.reset` skips none of them. Only the consumer's thread
/// uses it.
final class FirstSeenTopics {
    private record Seen(Uuid id, int partitions) {}

    private static final Seen ABSENT = new Seen(Uuid.ZERO, 0);

    private final Map<String, Seen> topics = new HashMap<>();
    /// Whether a topic that is not among them did not exist.
    private boolean areAll;

    /// Notes a topic, or that it does not exist. An error that will not pass says neither.
    void see(Leaders.Topic topic) {
        if (topics.containsKey(topic.name())) return;
        if (topic.error() != Errors.NONE && !Errors.retriable(topic.error())) return;
        topics.put(topic.name(), areAll ? ABSENT : new Seen(topic.id(), topic.partitions()));
    }

    /// Notes the cluster's list of all topics, unless there has been one since [#expectOthers].
    void seeAll(MetadataResponse all) {
        if (areAll) return;
        for (var each : all.topics()) {
            topics.putIfAbsent(each.name(), new Seen(each.topicId(), each.partitions().size()));
        }
        areAll = true;
    }

    /// The subscription has changed, and may now name topics that were created since the list of all.
    void expectOthers() {
        areAll = false;
    }

    void forget() {
        topics.clear();
        areAll = false;
    }

    /// Whether a partition was added, or its topic created, after the consumer's first look.
    boolean isLater(Leaders.Topic topic, int partition) {
        see(topic);
        Seen first = topics.get(topic.name());
        if (first == null) return false;
        return partition >= first.partitions || !first.id.isZero() && !topic.id().isZero()
                && !first.id.equals(topic.id());
    }
}
