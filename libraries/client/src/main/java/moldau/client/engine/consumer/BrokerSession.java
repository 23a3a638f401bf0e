package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import moldau.wire.conversation.FetchSession;
import moldau.wire.message.FetchRequest;

/// A consumer's fetch session with one broker, and the partitions in it. Only the consumer's thread uses it.
final class BrokerSession {
    final FetchSession<WantedOffset> session = new FetchSession<>();
    /// The partitions that the next request fetches exactly as the last one did. [ActivePartitions] keeps this set.
    final Set<WantedOffset> quiet = new LinkedHashSet<>();
    final BrokerDistance distance;
    private List<WantedOffset> wanted = List.of();
    private boolean hasTopicIds;

    BrokerSession(int requestTimeoutMs) {
        distance = new BrokerDistance(requestTimeoutMs);
    }

    /// Completes a request for `active` and the quiet partitions. It looks at the quiet ones only if the session gains
    /// or loses a partition.
    FetchRequest request(FetchRequest request, List<WantedOffset> active, int partitionBytes) {
        boolean hasSameMembers = !session.isOpening() && active.size() + quiet.size() == wanted.size();
        for (WantedOffset each : active) hasSameMembers &= session.has(each);
        if (hasSameMembers) return session.requestChanges(request, active, partitionBytes);
        wanted = new ArrayList<>(active);
        if (wanted.addAll(quiet)) wanted.sort(Comparator.comparing(each -> each.of));
        // A broker without a session fills its response in the order of the request.
        wanted.sort(Comparator.comparingLong(each -> each.lastServed));
        hasTopicIds = wanted.stream().noneMatch(each -> each.topicId().isZero());
        return session.request(request, wanted, partitionBytes);
    }

    /// Whether all topics of the latest request have ids.
    boolean hasTopicIds() {
        return hasTopicIds;
    }

    /// All partitions of the latest request. The list never changes, so another thread may read it.
    List<WantedOffset> wanted() {
        return wanted;
    }
}
