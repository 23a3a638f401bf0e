package moldau.broker.access;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import moldau.state.cluster.TopicNames;

/// The topics that recent requests of one API on one connection were authorized for. A request in a session does not
/// name all of the session's topics, so these are the topics that an authorizer plug-in is asked about in advance.
final class SessionTopics {
    /// Some requests of a session look at few of its topics, for example a share fetch that only acknowledges.
    private static final int REQUESTS_REMEMBERED = 16;
    /// A client can invent any number of names, so few topics that do not exist are remembered.
    private static final int WITH_MISSING_MAX = 100;

    private final Map<String, Long> lastUse = new ConcurrentHashMap<>();
    private volatile long requests;

    /// Counts a new request, and forgets the topics that have left the session.
    void nextRequest() {
        long now = requests + 1;
        requests = now;
        lastUse.values().removeIf(used -> now - used > REQUESTS_REMEMBERED);
    }

    /// Callable on any event loop.
    void used(String topic) {
        lastUse.put(topic, requests);
    }

    boolean hasRoomForMissing(String topic) {
        return lastUse.containsKey(topic) || lastUse.size() < WITH_MISSING_MAX && TopicNames.isLegal(topic);
    }

    void forEach(Consumer<String> action) {
        lastUse.keySet().forEach(action);
    }
}
