package moldau.client.engine.group;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.fault.Malformed;
import moldau.client.TopicPartition;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.ConsumerProtocolAssignment;
import moldau.wire.message.ConsumerProtocolSubscription;

/// What the members of a classic group tell each other; brokers pass it on unread.
///
/// ```
///   int16 version | ConsumerProtocolSubscription or ConsumerProtocolAssignment of that version
/// ```
///
/// A later version may have more at the end: read as the latest we know.
public final class GroupBytes {
    private static final short SUBSCRIPTION_VERSION = 3;
    private static final short ASSIGNMENT_VERSION = 3;

    private GroupBytes() {}

    /// @param said the member as it describes itself; its ids travel elsewhere
    public static byte[] subscription(Assignor.Member said) {
        var owned = new ArrayList<ConsumerProtocolSubscription.TopicPartitions>();
        byTopic(said.owned()).forEach((topic, partitions) ->
                owned.add(new ConsumerProtocolSubscription.TopicPartitions(topic, partitions)));
        var out = new WireWriter().begin();
        out.int16(SUBSCRIPTION_VERSION);
        ConsumerProtocolSubscription.DEFAULT.withTopics(said.topics())
                .withGenerationId(said.generation()).withOwnedPartitions(owned).withRackId(said.rack())
                .withUserData(said.userData() == null ? null : ByteBuffer.wrap(said.userData()))
                .write(out, SUBSCRIPTION_VERSION);
        return out.toBytes();
    }

    public static Assignor.Member subscription(String memberId, String instanceId, byte[] bytes) {
        var in = new WireReader(ByteBuffer.wrap(bytes));
        int version = version(in, SUBSCRIPTION_VERSION);
        var said = ConsumerProtocolSubscription.read(in, version);
        var owned = new ArrayList<TopicPartition>();
        for (var topic : said.ownedPartitions()) {
            for (int each : topic.partitions()) owned.add(new TopicPartition(topic.topic(), each));
        }
        return new Assignor.Member(memberId, instanceId, said.topics(), owned, said.generationId(),
                bytes(said.userData()), said.rackId());
    }

    private static Map<String, List<Integer>> byTopic(Collection<TopicPartition> partitions) {
        var byTopic = new TreeMap<String, List<Integer>>();
        for (TopicPartition each : partitions) {
            byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each.partition());
        }
        return byTopic;
    }

    private static byte[] bytes(ByteBuffer view) {
        if (view == null) return null;
        byte[] bytes = new byte[view.remaining()];
        view.get(view.position(), bytes);
        return bytes;
    }

    public static byte[] assignment(Assignor.Share share) {
        var rows = new ArrayList<ConsumerProtocolAssignment.TopicPartitions>();
        byTopic(share.partitions()).forEach((topic, partitions) ->
                rows.add(new ConsumerProtocolAssignment.TopicPartitions(topic, partitions)));
        var out = new WireWriter().begin();
        out.int16(ASSIGNMENT_VERSION);
        ConsumerProtocolAssignment.DEFAULT.withAssignedPartitions(rows)
                .withUserData(share.userData() == null ? null : ByteBuffer.wrap(share.userData()))
                .write(out, ASSIGNMENT_VERSION);
        return out.toBytes();
    }

    /// @param bytes none if the leader gave nothing
    public static Assignor.Share assignment(byte[] bytes) {
        var found = new ArrayList<TopicPartition>();
        if (bytes.length == 0) return new Assignor.Share(found, null);
        var in = new WireReader(ByteBuffer.wrap(bytes));
        int version = version(in, ASSIGNMENT_VERSION);
        var given = ConsumerProtocolAssignment.read(in, version);
        for (var topic : given.assignedPartitions()) {
            for (int each : topic.partitions()) found.add(new TopicPartition(topic.topic(), each));
        }
        return new Assignor.Share(found, bytes(given.userData()));
    }

    private static int version(WireReader in, int known) {
        int version = in.int16();
        if (version < 0) throw new Malformed("version " + version + " of the consumer protocol");
        return Math.min(version, known);
    }
}
