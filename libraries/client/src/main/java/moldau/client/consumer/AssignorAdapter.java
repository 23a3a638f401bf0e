package moldau.client.consumer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.client.common.Cluster;
import moldau.client.config.PluginCalls;
import moldau.client.engine.group.Assignor;

/// Adapts a program's [ConsumerPartitionAssignor] to the engine's [Assignor].
final class AssignorAdapter implements Assignor {
    private final ConsumerPartitionAssignor assignor;
    private final Supplier<ConsumerGroupMetadata> member;
    private final Function<Collection<String>, Cluster> clusters;

    /// @param clusters fetches the metadata of the given topics, and may block
    private AssignorAdapter(ConsumerPartitionAssignor assignor, Supplier<ConsumerGroupMetadata> member,
            Function<Collection<String>, Cluster> clusters) {
        this.assignor = assignor;
        this.member = member;
        this.clusters = clusters;
    }

    static List<Assignor> all(List<ConsumerPartitionAssignor> assignors, Supplier<ConsumerGroupMetadata> member,
            Function<Collection<String>, Cluster> clusters) {
        var all = new ArrayList<Assignor>();
        for (ConsumerPartitionAssignor each : assignors) {
            // A subclass of a built-in assignor may override any method, so it needs the adapter too.
            boolean isOurs = each.getClass().getSuperclass() == BuiltIn.class;
            all.add(isOurs ? ((BuiltIn) each).assignor() : new AssignorAdapter(each, member, clusters));
        }
        return all;
    }

    static byte[] bytes(ByteBuffer buffer) {
        if (buffer == null) return null;
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    @Override
    public String label() {
        return PluginCalls.call(assignor, assignor::name);
    }

    @Override
    public boolean isCooperative() {
        return PluginCalls.call(assignor, assignor::supportedProtocols)
                .contains(ConsumerPartitionAssignor.RebalanceProtocol.COOPERATIVE);
    }

    @Override
    public byte[] userData(Set<String> topics) {
        return bytes(PluginCalls.call(assignor, () -> assignor.subscriptionUserData(topics)));
    }

    @Override
    public Plan assign(List<Member> members, Map<String, Integer> counts) {
        var subscriptions = new HashMap<String, ConsumerPartitionAssignor.Subscription>();
        for (Member each : members) {
            var subscription = new ConsumerPartitionAssignor.Subscription(each.topics(),
                    each.userData() == null ? null : ByteBuffer.wrap(each.userData()), each.owned(), each.generation(),
                    Optional.ofNullable(each.rack()));
            subscription.setGroupInstanceId(Optional.ofNullable(each.instanceId()));
            subscriptions.put(each.memberId(), subscription);
        }
        Cluster cluster = clusters.apply(counts.keySet());
        var group = new ConsumerPartitionAssignor.GroupSubscription(subscriptions);
        var given = PluginCalls.call(assignor, () -> assignor.assign(cluster, group)).groupAssignment();
        var shares = new LinkedHashMap<String, Share>();
        for (Member each : members) {
            var its = given.get(each.memberId());
            shares.put(each.memberId(), its == null ? new Share(List.of(), null)
                    : new Share(its.partitions(), bytes(its.userData())));
        }
        return new Plan(shares, counts);
    }

    @Override
    public void assigned(Share share, int generation) {
        var assignment = new ConsumerPartitionAssignor.Assignment(share.partitions(),
                share.userData() == null ? null : ByteBuffer.wrap(share.userData()));
        PluginCalls.run(assignor, () -> assignor.onAssignment(assignment, member.get()));
    }
}
