package moldau.server.lag;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.state.group.GroupSnapshot;
import moldau.status.GroupPosition;
import moldau.status.LagScope;

/// The members and assignments of this node's groups. A group is described again only after it has changed.
final class KnownAssignments {

    /// @param readers null if the group has been rebalancing ever since this node became its coordinator
    private record Known(Object membership, String state, List<Member> readers) {}

    private Map<String, Known> known = Map.of();
    private List<GroupSnapshot> earlier = List.of();

    /// Blocks.
    void update(ClusterAdmin admin, int broker, List<GroupSnapshot> groups) {
        var next = new HashMap<String, Known>();
        var changed = new HashMap<String, GroupSnapshot>();
        for (GroupSnapshot each : groups) {
            if (each.members() == 0 || GroupPosition.isQueue(each.listing())) continue;
            String name = each.listing().groupId();
            Known was = known.get(name);
            if (was != null && was.membership == each.membership() && was.state.equals(each.listing().groupState())) {
                next.put(name, was);
            } else {
                changed.put(name, each);
            }
        }
        admin.groups().describeAt(broker, changed.values().stream().map(GroupSnapshot::listing).toList())
                .forEach((name, it) -> next.put(name,
                        new Known(changed.get(name).membership(), it.state(), readers(it))));
        known = next;
        earlier = groups;
    }

    /// A group's lag must not shrink while it hides its subscriptions.
    private List<Member> readers(GroupDescription group) {
        if (!LagScope.isHidden(group)) return GroupPosition.readers(group);
        if (known.get(group.group()) instanceof Known before) return before.readers;
        boolean wasEmpty = earlier.stream()
                .anyMatch(each -> each.members() == 0 && each.listing().groupId().equals(group.group()));
        return wasEmpty ? List.of() : null;
    }

    /// Whether [#of] has all that the members of a consumer group read.
    boolean has(GroupSnapshot group) {
        return group.members() == 0 || known.get(group.listing().groupId()) instanceof Known it && it.readers != null;
    }

    List<Member> of(GroupSnapshot group) {
        return known.get(group.listing().groupId()) instanceof Known it && it.readers != null ? it.readers : List.of();
    }
}
