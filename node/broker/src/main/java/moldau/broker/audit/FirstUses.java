package moldau.broker.audit;

import java.util.HashSet;
import java.util.Set;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.broker.connection.Asker;
import moldau.broker.connection.Request;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Errors;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Records the first read and the first write of each topic by one connection. An entry says that the client was let
/// at the topic, and not that records have moved. On the connection's event loop.
public final class FirstUses {
    private static final FirstUses OFF = new FirstUses(Audit.OFF);
    /// Only topics that exist are remembered, but they come and go. Beyond this, entries are repeated.
    private static final int TOPICS_MAX = 50_000;

    private final Audit audit;
    private final Set<String> read = new HashSet<>(2);
    private final Set<String> written = new HashSet<>(2);
    private boolean hasReplicated;
    private boolean hasMarked;

    private FirstUses(Audit audit) {
        this.audit = audit;
    }

    public static FirstUses of(Request request, Audit audit) {
        return audit.isOn() ? request.client().attachment(FirstUses.class, () -> new FirstUses(audit)) : OFF;
    }

    /// @param topic one that exists, and that the client is authorized to write
    public void writes(Request request, String topic) {
        if (this != OFF && isNew(written, topic)) record(request, Activity.WRITE, Resource.topic(topic));
    }

    /// Nothing is recorded of a topic that is not there, or that the client may not read.
    ///
    /// @param topic null if its id is not known
    public void reads(Request request, String topic, ClusterImage image) {
        if (this == OFF || topic == null || read.contains(topic) || image.topic(topic) == null) return;
        boolean isAllowed = request.readable() == null || request.readable().mayRead(image, topic);
        if (isAllowed && isNew(read, topic)) record(request, Activity.READ, Resource.topic(topic));
    }

    /// A follower needs a permission on the whole cluster, and has one entry for all its topics.
    public void replicates(Request request, int follower) {
        if (this == OFF || hasReplicated) return;
        hasReplicated = true;
        record(request, Activity.READ, Resource.CLUSTER.with("follower", follower));
    }

    /// Whether transaction markers claim to come from a broker. Moldau's and Apache Kafka's client ids both begin so.
    public static boolean isCoordinator(Request request) {
        return request.clientId().startsWith(Asker.NODE);
    }

    /// A coordinator ends transactions all day, and has one entry for all its markers. So has a client that copies
    /// its name.
    public void marks(Request request) {
        if (this == OFF || hasMarked || !isCoordinator(request)) return;
        hasMarked = true;
        record(request, Activity.WRITE, Resource.CLUSTER);
    }

    /// A restore that is given up has no entry with its outcome, but it has this one.
    public void restores(
            Request request, WriteTxnMarkersRequest question, WriteTxnMarkersResponse answer, ClusterImage image) {
        for (int i = 0; i < answer.restored().size(); i++) {
            if (answer.restored().get(i).errorCode() != Errors.NONE) continue;
            String topic = TopicChanges.name(question.restores().get(i).topicId(), image);
            if (!isNew(written, topic)) continue;
            audit.record(new AuditEntry(
                    Actors.of(request), Activity.WRITE, TopicChanges.RESTORE, Resource.topic(topic), Outcome.SUCCESS));
        }
    }

    private static boolean isNew(Set<String> seen, String topic) {
        if (seen.contains(topic)) return false;
        if (seen.size() >= TOPICS_MAX) seen.clear();
        return seen.add(topic);
    }

    private void record(Request request, Activity activity, Resource resource) {
        audit.record(new AuditEntry(Actors.of(request), activity, request.api().apiName(), resource, Outcome.SUCCESS));
    }
}
