package moldau.streams.engine.clients;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import moldau.client.common.Cluster;
import moldau.client.common.Configurable;
import moldau.client.common.config.ConfigException;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.ConsumerPartitionAssignor;
import moldau.client.engine.group.Assignor;

/// Adapts a thread's assignor to Kafka's `ConsumerPartitionAssignor`. A consumer from a `KafkaClientSupplier`
/// instantiates this class by name, and passes it the thread's assignor among the settings.
public final class SuppliedAssignor implements ConsumerPartitionAssignor, Configurable {
    /// The assignor's protocol name in JoinGroup requests.
    public static final String LABEL = "stream";
    /// The setting whose value refers to the thread's assignor.
    static final String SETTING = "moldau.streams.assignor";

    private AtomicReference<?> ours;

    @Override
    public void configure(Map<String, ?> settings) {
        if (!(settings.get(SETTING) instanceof AtomicReference<?> given)) {
            throw new ConfigException("The KafkaClientSupplier has dropped or changed the setting " + SETTING
                    + ". Let it hand all settings to the consumer as they are.");
        }
        ours = given;
    }

    private Assignor ours() {
        return (Assignor) ours.get();
    }

    @Override
    public String name() {
        return LABEL;
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return List.of(RebalanceProtocol.COOPERATIVE);
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        return ByteBuffer.wrap(ours().userData());
    }

    @Override
    public GroupAssignment assign(Cluster metadata, GroupSubscription subscriptions) {
        List<Assignor.Member> members = new ArrayList<>();
        subscriptions.groupSubscription().forEach((id, each) -> members.add(new Assignor.Member(
                id, each.groupInstanceId().orElse(null), each.topics(), each.ownedPartitions(),
                each.generationId().orElse(-1), bytes(each.userData()))));
        Map<String, Integer> counts = new HashMap<>();
        for (String each : metadata.topics()) counts.put(each, metadata.partitionsForTopic(each).size());
        Map<String, Assignment> assignments = new HashMap<>();
        ours().assign(members, counts).shares().forEach((id, share) ->
                assignments.put(id, new Assignment(share.partitions(), ByteBuffer.wrap(share.userData()))));
        return new GroupAssignment(assignments);
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
        ours().assigned(new Assignor.Share(assignment.partitions(), bytes(assignment.userData())));
    }

    private static byte[] bytes(ByteBuffer buffer) {
        return PolledRecords.bytes(buffer);
    }
}
