package moldau.broker.observer;

import java.util.Optional;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse.Miss;
import moldau.wire.observer.ObservedText;
import moldau.wire.observer.TopicFingerprint;

/// A connection's latest Metadata request that got some of its topics, and missed another. librdkafka tells its group
/// only of the topics that it has got, so such a request is the only sign of a misspelled subscription.
///
/// The authorizer and the handler each report their part of a request, on the connection's event loop.
final class TopicLookups {

    /// librdkafka asks for its whole subscription every five minutes. Its other requests name only some topics, so they
    /// do not show that it has given one up.
    private static final long KEPT_MS = 6 * 60_000;

    private record Missed(Miss miss, long atMs) {}

    private int correlationId;
    private Miss parts = Miss.DEFAULT;
    /// Null until a request has missed a topic.
    private volatile Missed latest;

    /// @param topics their [TopicFingerprint]
    void found(int request, long topics, boolean allowsCreation, long nowMs) {
        keep(request, partsOf(request).withFoundTopics(topics).withAllowsCreation(allowsCreation), nowMs);
    }

    void missed(int request, String topic, short error, long nowMs) {
        keep(request, partsOf(request).withTopic(ObservedText.of(topic)).withLastError(error), nowMs);
    }

    private Miss partsOf(int request) {
        return request == correlationId ? parts : Miss.DEFAULT;
    }

    private void keep(int request, Miss known, long nowMs) {
        correlationId = request;
        parts = known;
        if (known.lastError() != Errors.NONE && known.foundTopics() != TopicFingerprint.NO_TOPICS) {
            latest = new Missed(known, nowMs);
        }
    }

    boolean hasMissed() {
        return latest != null;
    }

    /// Leaves out a topic that has been created since. Callable from any thread.
    Optional<Miss> describe(ClusterImage image, long nowMs) {
        return Optional.ofNullable(latest).filter(it -> nowMs - it.atMs < KEPT_MS)
                .map(it -> it.miss.withAgeMs(Math.max(0, nowMs - it.atMs)))
                .filter(it -> it.lastError() == Errors.TOPIC_AUTHORIZATION_FAILED || image.topic(it.topic()) == null);
    }
}
