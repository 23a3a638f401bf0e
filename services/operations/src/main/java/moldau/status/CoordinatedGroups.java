package moldau.status;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupConversion;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.engine.admin.KeyedResults;
import moldau.wire.Errors;
import moldau.wire.message.ListGroupsResponse;

/// Reads the positions of all groups that some brokers coordinate, in a few round trips for any number of both. Groups
/// that are deleted meanwhile, or that the caller may not describe, are left out.
public final class CoordinatedGroups {
    private final ClusterAdmin admin;
    private final SortedMap<String, ListGroupsResponse.Group> listed = new TreeMap<>();
    private final SortedMap<String, GroupPosition> positions = new TreeMap<>();
    /// The ids of the brokers, and the names of the groups, for which a response is missing.
    private final Set<Object> unanswered = new HashSet<>();

    private CoordinatedGroups(ClusterAdmin admin) {
        this.admin = admin;
    }

    /// Blocks, but does not wait for a coordinator that is not ready.
    public static CoordinatedGroups at(ClusterAdmin admin, Collection<Integer> brokers) {
        var groups = new CoordinatedGroups(admin);
        groups.list(brokers);
        try {
            groups.readQueues();
            groups.readOthers();
        } catch (Unreachable e) {
            if (e.isInterruption()) throw e;
            groups.unanswered.addAll(brokers);
        }
        groups.positions.keySet().removeIf(groups.unanswered::contains);
        return groups;
    }

    public SortedMap<String, GroupPosition> positions() {
        return positions;
    }

    /// Whether a coordinator did not respond, so that there may be more groups.
    public boolean isPartial() {
        return !unanswered.isEmpty();
    }

    private void list(Collection<Integer> brokers) {
        var lists = admin.groups().listAt(brokers).awaitOneRound();
        for (RuntimeException each : lists.failures().values()) if (!isTemporary(each)) throw each;
        answered(lists).values().forEach(its -> its.forEach(each -> listed.put(each.groupId(), each)));
    }

    private void readQueues() {
        answered(admin.shareOffsets().offsets(names(GroupPosition::isQueue), _ -> null).awaitOneRound())
                .forEach((name, offsets) -> positions.put(name, GroupPosition.ofQueue(listed.get(name), offsets)));
    }

    private void readOthers() {
        var offsets = answered(
                admin.groupOffsets().committed(names(each -> !GroupPosition.isQueue(each))).awaitOneRound());
        Map<String, GroupDescription> active =
                describe(each -> offsets.containsKey(each.groupId()) && !GroupPosition.isEmpty(each));
        var counts = LagScope.partitionCounts(admin,
                active.values().stream().flatMap(each -> GroupPosition.readers(each).stream()).toList());
        offsets.forEach((name, committed) -> {
            GroupDescription described = active.get(name);
            ListGroupsResponse.Group group = listed.get(name);
            if (described != null && group.groupState().isEmpty()) group = group.withGroupState(described.state());
            group = GroupPosition.withoutBlanks(group);
            positions.put(name, described != null ? GroupPosition.of(group, committed, described, counts)
                    : new GroupPosition(group, committed, Set.of(), List.of()));
        });
    }

    private Map<String, GroupDescription> describe(Predicate<ListGroupsResponse.Group> isWanted) {
        Predicate<ListGroupsResponse.Group> isStreams = each -> each.groupType().equalsIgnoreCase("streams");
        var bulk = admin.groups();
        var found = new HashMap<String, GroupDescription>();
        answered(bulk.describe(names(isWanted.and(isStreams.negate())), false).awaitOneRound())
                .forEach((name, it) -> found.put(name, it.value().group()));
        answered(bulk.running(names(isWanted.and(isStreams))))
                .forEach((name, it) -> found.put(name, GroupConversion.of(it.value())));
        return found;
    }

    private List<String> names(Predicate<ListGroupsResponse.Group> isWanted) {
        return listed.values().stream().filter(isWanted).map(ListGroupsResponse.Group::groupId).toList();
    }

    private <K, V> Map<K, V> answered(KeyedResults<K, V> results) {
        results.failures().forEach((key, why) -> {
            if (isTemporary(why)) unanswered.add(key);
        });
        return results.successes();
    }

    private static boolean isTemporary(RuntimeException failure) {
        return !(failure instanceof Refused it) || Errors.retriable(it.code());
    }
}
