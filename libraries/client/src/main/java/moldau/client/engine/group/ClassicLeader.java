package moldau.client.engine.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import moldau.base.fault.Malformed;
import moldau.client.TopicPartition;
import moldau.client.config.ConnectionSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.net.Leaders;
import moldau.wire.Errors;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.SyncGroupRequest;

/// The work of a classic group's leader in one generation: it computes the assignment, and watches for metadata changes
/// that need a rebalance. It runs on the consumer's thread.
final class ClassicLeader {
    private final ConsumerContext context;
    private final List<Assignor.Member> members = new ArrayList<>();
    /// The topics that any member subscribes to, including those that do not exist.
    private final Set<String> wanted = new TreeSet<>();
    /// The partition count of each topic at the time of the assignment, or null before it.
    private Map<String, Integer> sharedOut;
    /// The replicas of each partition at the time of the assignment. It is empty if no member has a rack.
    private Map<TopicPartition, Set<Integer>> replicasThen = Map.of();
    private long lastRefreshMs;

    ClassicLeader(ConsumerContext context, List<JoinGroupResponse.Member> joined) {
        this.context = context;
        for (var each : joined) members.add(member(each));
        for (var each : members) wanted.addAll(each.topics());
    }

    private static Assignor.Member member(JoinGroupResponse.Member row) {
        try {
            return GroupBytes.subscription(row.memberId(), row.groupInstanceId(), row.metadata());
        } catch (Malformed e) {
            // A member with an unreadable subscription gets no partitions, so that it cannot block the others.
            return new Assignor.Member(row.memberId(), row.groupInstanceId(), List.of(), List.of(), -1, null);
        }
    }

    /// Refreshes the metadata of all subscribed topics.
    CompletableFuture<Void> learn() {
        return context.leaders().refresh(List.copyOf(wanted));
    }

    List<SyncGroupRequest.Assignment> shareOut(Assignor assignor) {
        Assignor.Plan plan = assignor.assign(members, counts(wanted), racks(replicas()));
        note(plan.counts());
        var rows = new ArrayList<SyncGroupRequest.Assignment>();
        plan.shares().forEach((id, share) ->
                rows.add(new SyncGroupRequest.Assignment(id, GroupBytes.assignment(share))));
        return rows;
    }

    /// Skips the assignment for a static leader that has rejoined, but still watches the metadata (KIP-814).
    List<SyncGroupRequest.Assignment> keep() {
        note(counts(wanted));
        return List.of();
    }

    private void note(Map<String, Integer> counts) {
        sharedOut = new TreeMap<>(counts);
        sharedOut.keySet().retainAll(wanted);
        replicasThen = replicas();
        lastRefreshMs = context.links().nowMs();
    }

    private Map<String, Integer> counts(Collection<String> topics) {
        var counts = new TreeMap<String, Integer>();
        for (String each : topics) {
            Leaders.Topic topic = context.leaders().topic(each);
            if (topic != null && topic.error() == Errors.NONE) counts.put(each, topic.partitions());
        }
        return counts;
    }

    private Map<TopicPartition, Set<Integer>> replicas() {
        var replicas = new HashMap<TopicPartition, Set<Integer>>();
        if (members.stream().allMatch(each -> each.rack() == null)) return replicas;
        for (String each : wanted) {
            Leaders.Topic topic = context.leaders().topic(each);
            for (int i = 0; topic != null && i < topic.partitions(); i++) {
                replicas.put(new TopicPartition(each, i), Set.copyOf(topic.replicas().get(i)));
            }
        }
        return replicas;
    }

    /// Maps replicas to their racks. Brokers that are missing from the metadata are left out.
    private Map<TopicPartition, Set<String>> racks(Map<TopicPartition, Set<Integer>> replicas) {
        var racks = new HashMap<TopicPartition, Set<String>>();
        replicas.forEach((partition, brokers) -> {
            var its = new HashSet<String>();
            for (int each : brokers) its.add(context.leaders().rack(each));
            its.remove(null);
            racks.put(partition, its);
        });
        return racks;
    }

    /// Compares the racks of the old and the current replicas. Both use the current broker list, so that a broker's
    /// restart causes no rebalance.
    private boolean haveRacksChanged() {
        return !racks(replicas()).equals(racks(replicasThen));
    }

    /// Refreshes the topics' metadata periodically, and more often while a topic is missing, because it may be created
    /// at any moment.
    ///
    /// @param own this member's current subscription
    /// @param changed runs in a later poll if a rebalance is needed
    void watch(Supplier<List<String>> own, Runnable changed) {
        if (sharedOut == null) return;
        long nowMs = context.links().nowMs();
        long everyMs = context.settings().get(sharedOut.size() < wanted.size()
                ? ConnectionSettings.RETRY_BACKOFF_MAX_MS : ConnectionSettings.METADATA_MAX_AGE_MS);
        if (nowMs - lastRefreshMs < everyMs) return;
        lastRefreshMs = nowMs;
        var watched = new TreeSet<>(wanted);
        watched.addAll(own.get());
        context.leaders().refresh(List.copyOf(watched)).thenRun(() -> context.inbox().addForPoll(() -> {
            if (!counts(watched).equals(sharedOut) || haveRacksChanged()) changed.run();
        }));
    }
}
