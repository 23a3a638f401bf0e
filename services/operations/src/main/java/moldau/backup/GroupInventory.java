package moldau.backup;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.OffsetFetchResponse;

/// Reads how far a cluster's groups are: their committed offsets, and the state of share groups.
final class GroupInventory {
    private static final String OFFSETS = "__consumer_offsets";

    private final ClusterAdmin admin;
    private final Consumer<String> notes;
    /// The groups that each broker listed last time, without share groups.
    private final Map<Endpoint, List<String>> known = new HashMap<>();

    GroupInventory(ClusterAdmin admin, Consumer<String> notes) {
        this.admin = admin;
        this.notes = notes;
    }

    /// Returns the committed offsets of all groups but share groups.
    List<GroupOffsets> committed() {
        return fromAllCoordinators(this::committedNow);
    }

    /// Asks all brokers at once, and repeats nothing. Transaction commits may be paused meanwhile, so the offsets of
    /// known groups are fetched in the same round trip as the list that may show new ones. The result is complete only
    /// if [#whyIncomplete(LeaderSnapshot)] finds no reason afterwards.
    List<GroupOffsets> committedNow(LeaderSnapshot cluster) {
        var fetches = new ArrayList<CompletableFuture<List<OffsetFetchResponse.Group>>>();
        var early = new HashMap<>(known);
        known.clear();
        for (Endpoint each : cluster.brokers()) fetches.addAll(fetch(each, early.getOrDefault(each, List.of())));
        admin.groups().listAt(cluster.brokers(), List.of(), List.of()).forEach((broker, listed) -> {
            List<String> names = listed.stream().filter(it -> !isShare(it)).map(it -> it.groupId()).toList();
            Set<String> asked = Set.copyOf(early.getOrDefault(broker, List.of()));
            fetches.addAll(fetch(broker, names.stream().filter(each -> !asked.contains(each)).toList()));
            known.put(broker, names);
        });
        var groups = new TreeMap<String, GroupOffsets>();
        for (var answer : fetches) {
            for (OffsetFetchResponse.Group each : admin.await(answer)) {
                // The group was deleted after it was listed.
                if (each.errorCode() == Errors.GROUP_ID_NOT_FOUND) continue;
                Refused.check(each.errorCode(), "group " + each.groupId(), null);
                groups.put(each.groupId(), group(each));
            }
        }
        return groups.values().stream().filter(each -> !each.offsets().isEmpty()).toList();
    }

    private List<CompletableFuture<List<OffsetFetchResponse.Group>>> fetch(Endpoint broker, List<String> groups) {
        return Portions.of(groups).stream().map(some -> admin.groupOffsets().fetchRequest(some).sendTo(broker))
                .toList();
    }

    private static GroupOffsets group(OffsetFetchResponse.Group fetched) {
        return group(fetched.groupId(), false, fetched.topics().stream().flatMap(topic -> topic.partitions().stream()
                .filter(row -> row.errorCode() == Errors.NONE).map(row -> new Offset(topic.name(), row.partitionIndex(),
                        row.committedOffset(), Objects.toString(row.metadata(), "")))).toList());
    }

    private static GroupOffsets group(String name, boolean isShare, Collection<Offset> offsets) {
        return new GroupOffsets(name, isShare, offsets.stream().filter(each -> each.offset() >= 0)
                .sorted(Comparator.comparing(Offset::topic).thenComparing(Offset::partition)).toList());
    }

    private static boolean isShare(ListGroupsResponse.Group group) {
        return "share".equalsIgnoreCase(group.groupType());
    }

    List<GroupOffsets> shares() {
        List<String> names = listGroups().stream().filter(GroupInventory::isShare).map(it -> it.groupId()).toList();
        if (names.isEmpty()) return List.of();
        var states = admin.shareOffsets().states(names).await();
        var cluster = LeaderSnapshot.ofCluster(admin);
        return names.stream().map(each -> share(each, states.get(each), cluster))
                .filter(each -> !each.offsets().isEmpty()).toList();
    }

    /// A share group reads a partition that was added to its topic from the first record, but has no offset there until
    /// a member has seen it. Without one, the restored group may begin at the end.
    private static GroupOffsets share(String group,
            Map<TopicPartition, DescribeShareGroupOffsetsResponse.Partition> states, LeaderSnapshot cluster) {
        var starts = new TreeMap<TopicPartition, Offset>();
        states.forEach((at, it) -> starts.put(at, new Offset(at.topic(), at.partition(),
                it.startOffset(), "", it.state() == null ? null : Base64.getEncoder().encodeToString(it.state()))));
        for (String name : starts.keySet().stream().map(TopicPartition::topic).distinct().toList()) {
            for (int i = 0; i < cluster.partitions(name).size(); i++) {
                starts.putIfAbsent(new TopicPartition(name, i), new Offset(name, i, 0, "", ""));
            }
        }
        return group(group, true, starts.values());
    }

    List<ListGroupsResponse.Group> listGroups() {
        return fromAllCoordinators(_ -> listLoadedGroups());
    }

    /// A backup without the groups of one coordinator would look complete, so it waits for all of them. No broker
    /// lists the groups of a partition that has no leader, or whose leader changes between two answers.
    private <G> List<G> fromAllCoordinators(Function<LeaderSnapshot, List<G>> read) {
        Wait wait = admin.waiting().upTo(admin.timeoutMs());
        while (true) {
            RuntimeException failure;
            try {
                var before = LeaderSnapshot.ofCluster(admin);
                List<G> groups = read.apply(before);
                String doubt = whyIncomplete(before);
                if (before.partitions(OFFSETS).isEmpty() && !groups.isEmpty()) {
                    notes.accept("Groups may be missing, because this user may not describe " + OFFSETS + ".");
                }
                if (doubt == null) return groups;
                failure = BackupFailure.refused("the backup would lack groups, because " + doubt);
            } catch (Unreachable e) {
                failure = e;
            } catch (Refused e) {
                if (!Errors.retriable(e.code())) throw e;
                failure = e;
            }
            if (!wait.again()) throw failure;
        }
    }

    /// Lists the groups of the running coordinators, and retries while one is still loading.
    List<ListGroupsResponse.Group> listLoadedGroups() {
        return admin.waiting().upTo(admin.timeoutMs()).retry(() -> admin.groups().list(List.of(), List.of()),
                e -> e instanceof Refused it && it.code() == Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    /// @param broker -1 if the partition has no leader
    record Lead(int broker, int epoch) {}

    private static Map<Integer, Lead> coordinators(LeaderSnapshot cluster) {
        var leads = new TreeMap<Integer, Lead>();
        cluster.partitions(OFFSETS)
                .forEach(it -> leads.put(it.partitionIndex(), new Lead(it.leaderId(), it.leaderEpoch())));
        return leads;
    }

    /// @param before was taken before the groups were read
    /// @return null if no coordinator can have been missed
    String whyIncomplete(LeaderSnapshot before) {
        return whyIncomplete(coordinators(before), coordinators(LeaderSnapshot.ofCluster(admin)));
    }

    /// @return null if every partition of the offsets topic had the same leader before and after groups were listed
    static String whyIncomplete(Map<Integer, Lead> before, Map<Integer, Lead> after) {
        for (var each : after.entrySet()) {
            if (each.getValue().broker() < 0) return OFFSETS + "-" + each.getKey() + " has no leader";
        }
        return before.equals(after) ? null : "the leaders of " + OFFSETS + " keep changing";
    }
}
