package moldau.status.explain;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.client.Consumer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.IsolationLevel;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.status.BlockingTransaction;
import moldau.status.BrokerOffsets;
import moldau.status.EachBroker;
import moldau.status.GroupPosition;
import moldau.status.LagCount;
import moldau.status.LagScope;
import moldau.status.LagTimes;
import moldau.status.MemberFetches;
import moldau.status.ObservedClients;
import moldau.status.PartitionLag;
import moldau.status.Retention;
import moldau.status.WrittenAt;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.GroupActivity;
import moldau.wire.message.MetadataResponse;
import moldau.wire.observer.GroupActivities;
import moldau.wire.observer.ObservedText;

/// Takes samples of one group. What the caller may not see, or a broker cannot say, is named as skipped.
/// Not thread-safe.
public final class GroupSampler {

    /// The least time between the two samples of an explanation.
    public static final long WINDOW_MS = 10_000;
    /// The most time between them. An application that commits once in a minute takes a whole step in it.
    public static final long WINDOW_MS_MAX = 75_000;
    private static final long STEP_MS = 5_000;

    /// Each of these costs a request.
    private static final int TRANSACTIONS_MAX = 20;
    private static final int LOOKALIKES_MAX = 50;

    private final String name;
    private final WrittenAt writtenAt;
    private final Set<String> skipped = new LinkedHashSet<>();

    /// @param consumers creates a new consumer with the given overrides of its settings
    public GroupSampler(String name, Function<Map<String, String>, Consumer> consumers) {
        this.name = name;
        this.writtenAt = new WrittenAt(consumers);
    }

    /// Watches the group for [#WINDOW_MS], and then for as long as its next commit is worth the wait. Blocks.
    ///
    /// @param whenProlonged runs once if the first window was not enough
    public GroupExplanation explain(ClusterAdmin admin, Runnable whenProlonged) {
        GroupSample first = sample(admin);
        for (long windowMs = WINDOW_MS;; windowMs = admin.nowMs() - first.atMs() + STEP_MS) {
            admin.waiting().pause(first.atMs() + windowMs - admin.nowMs());
            GroupExplanation found = GroupExplanation.of(first, sample(admin));
            if (!found.isWorthWatching()) return found;
            if (windowMs == WINDOW_MS) whenProlonged.run();
        }
    }

    /// Blocks.
    ///
    /// @throws Refused if the caller may not describe the group, or if it does not exist and nobody tries to join it
    public GroupSample sample(ClusterAdmin admin) {
        skipped.clear();
        GroupDescription group = describe(admin);
        GroupPosition position = group.protocolType().equals("share") ? GroupPosition.ofQueue(admin, name)
                : GroupPosition.of(admin, group);
        long atMs = admin.nowMs();
        Set<String> topics = LagScope.topics(position.readers());
        position.partitions().forEach(each -> topics.add(each.topic()));
        MetadataResponse metadata = admin.topics().withBrokers(List.copyOf(topics));
        Map<String, int[]> leaders = leaders(metadata);
        List<Integer> all = metadata.brokers().stream().map(MetadataResponse.Broker::nodeId).toList();
        var ends = BrokerOffsets.ask(admin, all, leaders, AdminOffsets.LATEST, IsolationLevel.READ_UNCOMMITTED);
        all.stream().filter(each -> !ends.responding().contains(each))
                .forEach(each -> skipped.add("Broker " + each + " " + ObservedClients.SILENT + "."));
        GroupActivity activity = activity(admin, ends.responding());
        List<Member> asked = !group.members().isEmpty() ? group.members()
                : Departure.last(activity).map(Departure::member).stream().toList();
        var fetches = MemberFetches.ask(admin, ends.responding(), Map.of(name, asked), List.of(), true);
        fetches.observed().gaps().forEach((broker, why) -> skipped.add("Broker " + broker + " " + why
                + ". Refusals, throttling, and whether and where members fetch there, were not checked."));
        List<Client> refused = group.members().isEmpty() ? refused(admin, ends.responding()) : List.of();
        if (group.state().equals("Dead") && refused.isEmpty() && activity.events().isEmpty()) {
            throw new Refused(Errors.GROUP_ID_NOT_FOUND, "group " + name, "No such group. Check the consumers'"
                    + " group.id and topics: librdkafka joins only when one of its topics exists.");
        }
        Map<String, List<Member>> neighbors = neighbors(admin, position.readers(), fetches);
        return new GroupSample(atMs, group, partitions(admin, position, leaders, ends, fetches, neighbors),
                fetches, activity, refused, neighbors, List.copyOf(skipped));
    }

    private GroupDescription describe(ClusterAdmin admin) {
        var share = admin.groups().findShare(name);
        if (share != null) return GroupPosition.asConsumers(share);
        try {
            return admin.groups().describe(name);
        } catch (Refused e) {
            if (e.code() != Errors.GROUP_ID_NOT_FOUND) throw e;
            return new GroupDescription(name, GroupDescription.Type.CLASSIC, "", "Dead", "", -1, -1, List.of());
        }
    }

    private Map<String, int[]> leaders(MetadataResponse metadata) {
        var leaders = new HashMap<String, int[]>();
        for (MetadataResponse.Topic topic : metadata.topics()) {
            if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED) {
                skipped.add("The group also reads topics that you may not describe.");
            }
            int[] its = new int[topic.partitions().size()];
            for (var each : topic.partitions()) its[each.partitionIndex()] = each.leaderId();
            if (its.length > 0) leaders.put(topic.name(), its);
        }
        return leaders;
    }

    private GroupActivity activity(ClusterAdmin admin, Collection<Integer> brokers) {
        List<GroupActivity> parts = EachBroker
                .pages(admin, brokers, admin.observations().groupActivity(name), _ -> null).values()
                .stream().map(each -> each.getFirst().groupActivity()).filter(Objects::nonNull).toList();
        GroupActivity whole = GroupActivities.joined(parts);
        if (!whole.isCoordinator()) {
            skipped.add("The coordinator does not report events, heartbeats and the times of commits. Repeated"
                    + " rebalances, silent members and missing commits were not checked.");
        }
        return whole;
    }

    private List<Client> refused(ClusterAdmin admin, Collection<Integer> brokers) {
        var query = DescribeClusterRequest.ClientQuery.DEFAULT.withDeniedGroup(ObservedText.of(name));
        return ifAllowed("Whether consumers are refused was not checked: that needs Describe on the cluster.",
                () -> ObservedClients.ask(admin, brokers, query)
                        .byBroker().values().stream().flatMap(each -> each.clients().stream()).toList());
    }

    private SortedMap<TopicPartition, GroupSample.Partition> partitions(ClusterAdmin admin, GroupPosition position,
            Map<String, int[]> leaders, BrokerOffsets ends, MemberFetches fetches,
            Map<String, List<Member>> neighbors) {
        Set<Integer> brokers = ends.responding();
        var stable = BrokerOffsets.ask(admin, brokers, leaders, AdminOffsets.LATEST, IsolationLevel.READ_COMMITTED);
        var starts = BrokerOffsets.ask(admin, brokers, leaders, AdminOffsets.EARLIEST, IsolationLevel.READ_COMMITTED);
        List<PartitionLag> lags = LagCount.byOffsets(position, fetches, starts.known(), ends.known());
        if (position.isQueue()) lags = LagCount.ofQueue(admin, name, lags);
        var times = new LagTimes(writtenAt, new Retention());
        times.learnRecords(lags.stream(), _ -> true);
        var transactions = transactions(admin, lags.stream().map(PartitionLag::partition)
                .filter(at -> stable.of(at) >= 0 && stable.of(at) < ends.of(at))
                .limit(TRANSACTIONS_MAX).toList(), stable);
        Map<TopicPartition, String> lookalikes = lookalikes(position.readers(), neighbors);
        var all = new TreeMap<TopicPartition, GroupSample.Partition>();
        for (PartitionLag lag : times.added(lags, System.currentTimeMillis())) {
            TopicPartition at = lag.partition();
            int[] its = leaders.get(at.topic());
            if (its == null || at.partition() >= its.length) continue;
            if (writtenAt.isUnreadable(at)) {
                skipped.add("Whether only transaction markers remain was not checked: that needs Read on the topic.");
            }
            all.put(at, new GroupSample.Partition(lag, its[at.partition()], starts.of(at), stable.of(at),
                    writtenAt.of(at, lag.next()) == WrittenAt.NOT_YET, transactions.get(at), lookalikes.get(at)));
        }
        return all;
    }

    private Map<TopicPartition, GroupSample.OpenTransaction> transactions(
            ClusterAdmin admin, List<TopicPartition> partitions, BrokerOffsets stable) {
        var found = new HashMap<TopicPartition, GroupSample.OpenTransaction>();
        if (partitions.isEmpty()) return found;
        long nowMs = System.currentTimeMillis();
        for (BlockingTransaction each : ifAllowed("The owners of open transactions could not be looked up: that needs"
                + " Read on the topic.", () -> BlockingTransaction.in(admin, partitions))) {
            if (each.producer().currentTxnStartOffset() != stable.of(each.partition())) continue;
            long producerId = each.producer().producerId();
            var known = each.coordinated() == null ? null : each.coordinated().transaction();
            found.put(each.partition(), known == null
                    ? new GroupSample.OpenTransaction(producerId, null, each.silentMs(nowMs), -1)
                    : new GroupSample.OpenTransaction(producerId, known.transactionalId(),
                            nowMs - known.transactionStartTimeMs(), known.transactionTimeoutMs()));
        }
        return found;
    }

    private Map<String, List<Member>> neighbors(ClusterAdmin admin, List<Member> members, MemberFetches fetches) {
        List<String> others = members.stream().flatMap(each -> fetches.clients(name, each).stream())
                .filter(each -> each.connections() > 0).flatMap(MemberFetches::joined)
                .sorted(Comparator.comparingLong(DescribeClusterResponse.Use::idleMs))
                .map(DescribeClusterResponse.Use::name).filter(each -> !each.equals(name)).distinct()
                .limit(LOOKALIKES_MAX).toList();
        var found = new TreeMap<String, List<Member>>();
        for (String group : others) {
            found.put(group, ifAllowed(null, () -> GroupPosition.readers(admin.groups().describe(group))));
        }
        return found;
    }

    /// Finds the partitions that a member of another group reads under the identity of one of these members.
    private static Map<TopicPartition, String> lookalikes(List<Member> members, Map<String, List<Member>> neighbors) {
        var owners = new HashMap<TopicPartition, Member>();
        for (Member member : members) member.assigned().forEach(each -> owners.put(each, member));
        var found = new HashMap<TopicPartition, String>();
        for (String group : neighbors.keySet()) {
            for (Member other : neighbors.get(group)) {
                other.assigned().stream()
                        .filter(each -> owners.containsKey(each) && MemberFetches.isAlike(owners.get(each), other))
                        .forEach(each -> found.put(each, group));
            }
        }
        return found;
    }

    /// @param otherwise the sentence for a refusal; null if that is not worth one
    private <T> List<T> ifAllowed(String otherwise, Supplier<List<T>> question) {
        try {
            return question.get();
        } catch (Refused _) {
            if (otherwise != null) skipped.add(otherwise);
            return List.of();
        }
    }
}
