package moldau.broker.audit;

import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.broker.connection.Asker;
import moldau.broker.connection.ConsoleClient;
import moldau.broker.connection.Request;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Errors;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Records the first read and the first write of each topic by each connection. An entry says that the client was
/// granted access, and not that records were transferred. Called on the event loop of the request.
///
/// The node numbers the topics that are used, so that a connection needs only two bits for each.
public final class FirstUses {
    /// Deleted topics keep their numbers. Beyond this many topics, the numbering restarts and first uses are recorded
    /// again.
    private static final int TOPICS_MAX = 100_000;
    private static final int REPLICATED = 0;
    private static final int MARKED = 1;
    private static final int FIRST_TOPIC_BIT = 2;

    /// For each topic, the bit for reading it. The next bit is for writing it.
    private record Numbering(Map<String, Integer> bits, AtomicInteger next) {
        Numbering() {
            this(new ConcurrentHashMap<>(), new AtomicInteger(FIRST_TOPIC_BIT));
        }
    }

    /// What one connection has done.
    private static final class Used {
        final BitSet bits = new BitSet();
        /// Identifies the numbering that the bits belong to, without keeping its names in memory.
        AtomicInteger of;
    }

    private final Audit audit;
    private final boolean isOn;
    private volatile Numbering numbering = new Numbering();

    FirstUses(Audit audit) {
        this.audit = audit;
        this.isOn = audit.isOn();
    }

    public boolean isOn() {
        return isOn;
    }

    /// @param topic one that exists, and that the client is authorized to write
    public void writes(Request request, String topic) {
        if (isOn) wrote(request, topic, request.api().apiName());
    }

    private void wrote(Request request, String topic, String operation) {
        Numbering now = numbering;
        if (isFirst(used(request, now), bit(now, topic) + 1)) {
            record(request, Activity.WRITE, operation, Resource.topic(topic));
        }
    }

    /// Nothing is recorded of a topic that is not there, or that the client may not read.
    ///
    /// @param topic null if its id is not known
    public void reads(Request request, String topic, ClusterImage image) {
        if (!isOn || topic == null) return;
        Numbering now = numbering;
        BitSet used = used(request, now);
        if (now.bits.get(topic) instanceof Integer bit && used.get(bit) || image.topic(topic) == null) return;
        if (request.readable() != null && !request.readable().mayRead(image, topic)) return;
        used.set(bit(now, topic));
        if (ConsoleClient.hasSent(request)) return;
        record(request, Activity.READ, request.api().apiName(), Resource.topic(topic));
    }

    /// A follower needs a permission on the whole cluster, and has one entry for all its topics.
    public void replicates(Request request, int follower) {
        if (isOn && isFirst(used(request, numbering), REPLICATED)) {
            record(request, Activity.READ, request.api().apiName(), Resource.CLUSTER.with("follower", follower));
        }
    }

    /// Whether transaction markers claim to come from a broker. Moldau's and Apache Kafka's client ids both begin so.
    public static boolean isCoordinator(Request request) {
        return request.clientId().startsWith(Asker.NODE);
    }

    /// Records only a coordinator's first WriteTxnMarkers on a connection, because those are routine. The same applies
    /// to a client that imitates a broker's client id.
    public void marks(Request request) {
        if (isOn && isCoordinator(request) && isFirst(used(request, numbering), MARKED)) {
            record(request, Activity.WRITE, request.api().apiName(), Resource.CLUSTER);
        }
    }

    /// Records a restore's first write to each topic, so that even an abandoned restore leaves an entry.
    public void restores(
            Request request, WriteTxnMarkersRequest question, WriteTxnMarkersResponse answer, ClusterImage image) {
        for (int i = 0; i < answer.restored().size(); i++) {
            if (answer.restored().get(i).errorCode() != Errors.NONE) continue;
            wrote(request, TopicChanges.name(question.restores().get(i).topicId(), image), TopicChanges.RESTORE);
        }
    }

    private int bit(Numbering now, String topic) {
        if (now.bits.get(topic) instanceof Integer known) return known;
        if (now.bits.size() >= TOPICS_MAX && numbering == now) numbering = new Numbering();
        return now.bits.computeIfAbsent(topic, _ -> now.next.getAndAdd(2));
    }

    private static BitSet used(Request request, Numbering now) {
        Used used = request.client().attachment(Used.class, Used::new);
        if (used.of != now.next) {
            used.of = now.next;
            used.bits.clear();
        }
        return used.bits;
    }

    private static boolean isFirst(BitSet used, int bit) {
        if (used.get(bit)) return false;
        used.set(bit);
        return true;
    }

    private void record(Request request, Activity activity, String operation, Resource resource) {
        audit.record(new AuditEntry(Actors.of(request), activity, operation, resource, Outcome.SUCCESS));
    }
}
