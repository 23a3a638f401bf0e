package moldau.client.engine.consumer;

import java.util.Set;
import moldau.client.Refused;
import moldau.client.common.errors.InvalidTopicException;
import moldau.client.common.errors.TopicAuthorizationException;
import moldau.wire.Errors;

/// Why a topic cannot be read.
public final class TopicRefusal {
    private TopicRefusal() {}

    /// Creates the exception. For an invalid or unauthorized topic, its cause is Kafka's exception with the topic's
    /// name.
    public static Refused of(short error, String topic) {
        var refused = new Refused(error, "topic " + topic, null);
        if (error == Errors.INVALID_TOPIC_EXCEPTION) {
            refused.initCause(new InvalidTopicException(refused.getMessage(), Set.of(topic)));
        } else if (error == Errors.TOPIC_AUTHORIZATION_FAILED) {
            refused.initCause(new TopicAuthorizationException(refused.getMessage(), Set.of(topic)));
        }
        return refused;
    }
}
