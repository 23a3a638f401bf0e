package moldau.broker.access;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;
import moldau.broker.connection.Request;
import moldau.broker.plugin.PluginAuthorizer;
import moldau.wire.message.Api;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.StreamsGroupHeartbeatRequest;

/// What one connection keeps on a node with an authorizer plug-in: the decisions about the request that is being
/// authorized, and the topics of the connection's sessions. On the connection's event loop.
public final class PluginConnection {
    /// An Envelope and the request inside it have separate decisions.
    private final Map<Api, PluginDecisions> decisions = new EnumMap<>(Api.class);
    private final Map<Api, SessionTopics> sessions = new EnumMap<>(Api.class);
    private long requestNumber = -1;

    public static PluginConnection of(Request request) {
        return request.client().attachment(PluginConnection.class, PluginConnection::new);
    }

    /// Returns the same decisions each time that a postponed request is handled.
    public PluginDecisions decisions(PluginAuthorizer plugin, Request request) {
        if (requestNumber != request.client().requestNumber()) {
            requestNumber = request.client().requestNumber();
            decisions.clear();
            if (sessions.get(request.api()) instanceof SessionTopics topics) topics.nextRequest();
        }
        return decisions.computeIfAbsent(request.api(), _ -> new PluginDecisions(plugin, request));
    }

    /// Asks for the decisions that the request's handler will need after the request was screened.
    public void preauthorize(Access access, moldau.wire.message.Request question) {
        switch (question) {
            case ShareFetchRequest it -> it.topics().forEach(topic -> access.preauthorize(topic.topicId()));
            case ShareAcknowledgeRequest it -> it.topics().forEach(topic -> access.preauthorize(topic.topicId()));
            case StreamsGroupHeartbeatRequest it when it.topology() != null -> {
                for (var each : it.topology().subtopologies()) {
                    each.stateChangelogTopics().forEach(topic -> preauthorizeCreation(access, topic.name()));
                    each.repartitionSourceTopics().forEach(topic -> preauthorizeCreation(access, topic.name()));
                }
            }
            default -> { }
        }
        SessionTopics topics = sessions.get(question.api());
        if (topics == null) return;
        if (question.api() == Api.STREAMS_GROUP_HEARTBEAT) topics.forEach(topic -> preauthorizeCreation(access, topic));
        else topics.forEach(topic -> access.readable().mayRead(access.image(), topic));
    }

    private static void preauthorizeCreation(Access access, String topic) {
        if (access.image().topic(topic) == null) access.mayCreate(topic);
    }

    /// Returns the same check, which now remembers the topics that it is used for.
    public Request.Readable remembering(Api api, Request.Readable readable) {
        SessionTopics topics = sessions.computeIfAbsent(api, _ -> new SessionTopics());
        return (image, topic) -> {
            if (image.topic(topic) != null || topics.hasRoomForMissing(topic)) topics.used(topic);
            return readable.mayRead(image, topic);
        };
    }

    /// Returns the same check, which now remembers the missing topics of a streams group.
    public Predicate<String> rememberingCreations(Predicate<String> creatable) {
        SessionTopics topics = sessions.computeIfAbsent(Api.STREAMS_GROUP_HEARTBEAT, _ -> new SessionTopics());
        return topic -> {
            topics.used(topic);
            return creatable.test(topic);
        };
    }
}
