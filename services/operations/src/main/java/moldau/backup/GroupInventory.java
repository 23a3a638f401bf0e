package moldau.backup;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.base.Endpoint;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;

/// Reads how far a cluster's groups are: their committed offsets, and the state of share groups.
final class GroupInventory {
    private static final String OFFSETS = "__consumer_offsets";
    private static final int GROUPS_PER_REQUEST = 500;
    /// The last version of OffsetFetch that names topics.
    private static final short BY_NAME = 9;

    private final Admin admin;
    private final Links links;
    private final Consumer<String> notes;

    GroupInventory(Admin admin, Consumer<String> notes) {
        this.admin = admin;
        this.links = admin.links();
        this.notes = notes;
    }

    /// Returns the committed offsets of all groups but share groups. Requests are batched, because transaction commits
    /// are paused while this runs.
    List<GroupOffsets> committed() {
        var missing = new TreeSet<String>();
        listGroups().stream().filter(each -> !isShare(each)).forEach(each -> missing.add(each.groupId()));
        var groups = new ArrayList<GroupOffsets>();
        for (Endpoint broker : missing.isEmpty() ? List.<Endpoint>of() : links.brokers()) {
            for (List<String> some : missing.stream().gather(Gatherers.windowFixed(GROUPS_PER_REQUEST)).toList()) {
                for (GroupOffsets each : committedAt(broker, some)) if (missing.remove(each.group())) groups.add(each);
            }
        }
        // The request for one group waits for its coordinator, and throws the reason of a refusal.
        for (String group : missing) {
            var offsets = new ArrayList<Offset>();
            admin.groups().committed(group).forEach((at, it) -> offsets.add(
                    new Offset(at.topic(), at.partition(), it.offset(), Objects.toString(it.metadata(), ""))));
            groups.add(group(group, false, offsets));
        }
        return groups.stream().filter(each -> !each.offsets().isEmpty()).toList();
    }

    /// @return those of the groups that the broker has answered for
    private List<GroupOffsets> committedAt(Endpoint broker, List<String> groups) {
        var request = OffsetFetchRequest.DEFAULT.withGroups(groups.stream()
                .map(each -> OffsetFetchRequest.Group.DEFAULT.withGroupId(each).withTopics(null)).toList());
        try {
            return ((OffsetFetchResponse) links.await(links.ask(broker, request, BY_NAME))).groups().stream()
                    .filter(each -> each.errorCode() == Errors.NONE).map(GroupInventory::group).toList();
        } catch (Unreachable _) {
            return List.of();
        }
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
        return listGroups().stream().filter(GroupInventory::isShare).map(each -> share(each.groupId()))
                .filter(each -> !each.offsets().isEmpty()).toList();
    }

    /// A share group reads a partition that was added to its topic from the first record, but has no offset there until
    /// a member has seen it. Without one, the restored group would begin at the end.
    private GroupOffsets share(String group) {
        var starts = new TreeMap<TopicPartition, Offset>();
        admin.groups().shares().states(group).forEach((at, it) -> starts.put(at, new Offset(at.topic(), at.partition(),
                it.startOffset(), "", it.state() == null ? null : Base64.getEncoder().encodeToString(it.state()))));
        for (String name : starts.keySet().stream().map(TopicPartition::topic).distinct().toList()) {
            if (!(admin.topic(name) instanceof MetadataResponse.Topic topic)) continue;
            for (int i = 0; i < topic.partitions().size(); i++) {
                starts.putIfAbsent(new TopicPartition(name, i), new Offset(name, i, 0, "", ""));
            }
        }
        return group(group, true, starts.values());
    }

    /// A backup without the groups of one coordinator would look complete, so it waits for all of them. No broker
    /// lists the groups of a partition that has no leader, or whose leader changes between two answers.
    List<ListGroupsResponse.Group> listGroups() {
        Wait wait = Wait.on(links).upTo(links.timeoutMs());
        while (true) {
            RuntimeException failure;
            try {
                Map<Integer, Lead> before = coordinators();
                List<ListGroupsResponse.Group> groups = listLoadedGroups();
                String doubt = whyIncomplete(before, coordinators());
                if (before.isEmpty() && !groups.isEmpty()) {
                    notes.accept("Groups may be missing, because this user may not describe " + OFFSETS + ".");
                }
                if (doubt == null) return groups;
                failure = BackupFailure.refused("the backup would lack groups, because " + doubt);
            } catch (Unreachable e) {
                failure = e;
            }
            if (!wait.again()) throw failure;
        }
    }

    /// Lists the groups of the running coordinators, and retries while one is still loading.
    List<ListGroupsResponse.Group> listLoadedGroups() {
        return Wait.on(links).upTo(links.timeoutMs()).retry(() -> admin.groups().list(List.of(), List.of()),
                e -> e instanceof Refused it && it.code() == Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    /// @param broker -1 if the partition has no leader
    record Lead(int broker, int epoch) {}

    private Map<Integer, Lead> coordinators() {
        var leads = new TreeMap<Integer, Lead>();
        admin.topics().stream().filter(each -> each.name().equals(OFFSETS)).flatMap(each -> each.partitions().stream())
                .forEach(it -> leads.put(it.partitionIndex(), new Lead(it.leaderId(), it.leaderEpoch())));
        return leads;
    }

    /// @return null if every partition of the offsets topic had the same leader before and after groups were listed
    static String whyIncomplete(Map<Integer, Lead> before, Map<Integer, Lead> after) {
        for (var each : after.entrySet()) {
            if (each.getValue().broker() < 0) return OFFSETS + "-" + each.getKey() + " has no leader";
        }
        return before.equals(after) ? null : "the leaders of " + OFFSETS + " keep changing";
    }
}
