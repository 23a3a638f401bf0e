package moldau.state.group.consumer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import moldau.base.fault.Malformed;
import moldau.state.group.common.Assignment;
import moldau.state.group.common.Topics;
import moldau.wire.Uuid;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.ConsumerProtocolAssignment;
import moldau.wire.message.ConsumerProtocolSubscription;

/// What consumers of the classic protocol tell each other, read and written by the coordinator of a
/// group that is between the two protocols.
///
/// ```
///   int16 version | ConsumerProtocolSubscription or ConsumerProtocolAssignment of that version
/// ```
///
/// A later version may have more at the end: read as the latest we know.
public final class ConsumerProtocol {
    private static final int VERSION_MAX = 3;

    private ConsumerProtocol() {
    }

    /// @throws Malformed if that is not what it is
    public static ConsumerProtocolSubscription subscription(byte[] bytes) {
        var in = new WireReader(ByteBuffer.wrap(bytes)).forStoring();
        return ConsumerProtocolSubscription.read(in, version(in));
    }

    /// @param bytes none if the member was given nothing
    /// @throws Malformed if that is not what it is
    public static ConsumerProtocolAssignment assignment(byte[] bytes) {
        if (bytes.length == 0) return ConsumerProtocolAssignment.DEFAULT;
        var in = new WireReader(ByteBuffer.wrap(bytes)).forStoring();
        return ConsumerProtocolAssignment.read(in, version(in));
    }

    /// The version in which a member speaks.
    static int version(byte[] bytes) {
        return version(new WireReader(ByteBuffer.wrap(bytes)));
    }

    private static int version(WireReader in) {
        int version = in.int16();
        if (version < 0) throw new Malformed("version " + version + " of the consumer protocol");
        return Math.min(version, VERSION_MAX);
    }

    /// Partitions as ids.
    ///
    /// A deleted topic is included. The member would read whichever topic gets its name, so nobody else may get these
    /// partitions before the member has given them up.
    public static Assignment partitions(ConsumerProtocolAssignment assignment, Topics topics) {
        var partitions = new Assignment.Growing();
        for (var each : assignment.assignedPartitions()) {
            partitions.add(idOf(each.topic(), topics), each.partitions());
        }
        return partitions.build();
    }

    /// A topic that is gone for good gets an id that no topic has.
    private static Uuid idOf(String topic, Topics topics) {
        Uuid id = topics.lastId(topic);
        if (!id.isZero()) return id;
        UUID ofName = UUID.nameUUIDFromBytes(topic.getBytes(StandardCharsets.UTF_8));
        return new Uuid(ofName.getMostSignificantBits(), ofName.getLeastSignificantBits());
    }

    /// What a member says it owns, with the same topics as [#partitions].
    public static Assignment owned(ConsumerProtocolSubscription subscription, Topics topics) {
        var partitions = new Assignment.Growing();
        for (var each : subscription.ownedPartitions()) {
            partitions.add(idOf(each.topic(), topics), each.partitions());
        }
        return partitions.build();
    }

    /// What a member of a consumer group says it owns. A name means the topic that the member was given under that
    /// name, even if the topic has been deleted and another has the name now. Any other name may be that of a topic
    /// which the member was given and which is gone for good.
    static Assignment owned(ConsumerProtocolSubscription subscription, Held given, Topics topics) {
        var ids = new HashMap<String, Uuid>();
        given.byTopic().keySet().forEach(id -> ids.put(topics.lastName(id), id));
        List<Uuid> gone = given.byTopic().keySet().stream().filter(id -> topics.lastName(id) == null).toList();
        var partitions = new Assignment.Growing();
        for (var each : subscription.ownedPartitions()) {
            Uuid id = ids.getOrDefault(each.topic(), topics.id(each.topic()));
            if (!id.isZero()) partitions.add(id, each.partitions());
            if (!ids.containsKey(each.topic())) gone.forEach(other -> partitions.add(other, each.partitions()));
        }
        return partitions.build();
    }

    /// What a member holds, for it to read.
    ///
    /// A topic that was just deleted is included. If it is undeleted before the group has noticed, no new epoch
    /// follows, and the member would never hear of these partitions.
    static byte[] bytes(Held held, int version, Topics topics) {
        var rows = new ArrayList<ConsumerProtocolAssignment.TopicPartitions>();
        held.byTopic().forEach((topic, partitions) ->
                add(rows, topics.lastName(topic), List.copyOf(partitions.keySet())));
        return bytes(rows, version);
    }

    static byte[] bytes(Assignment assignment, int version, Topics topics) {
        var rows = new ArrayList<ConsumerProtocolAssignment.TopicPartitions>();
        assignment.byTopic().forEach((topic, partitions) ->
                add(rows, topics.lastName(topic), List.copyOf(partitions)));
        return bytes(rows, version);
    }

    private static void add(
            List<ConsumerProtocolAssignment.TopicPartitions> rows, String topic,
            List<Integer> partitions) {
        if (topic != null) rows.add(new ConsumerProtocolAssignment.TopicPartitions(topic, partitions));
    }

    private static byte[] bytes(
            List<ConsumerProtocolAssignment.TopicPartitions> rows, int version) {
        var out = new WireWriter().begin();
        out.int16((short) version);
        ConsumerProtocolAssignment.DEFAULT.withAssignedPartitions(rows).write(out, version);
        return out.toBytes();
    }
}
