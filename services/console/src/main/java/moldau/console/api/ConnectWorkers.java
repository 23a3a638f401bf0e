package moldau.console.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.wire.message.DescribeGroupsResponse;

/// Which Connect workers are alive, by the members of their groups. A worker that is killed leaves RUNNING in the
/// status topic, so that topic alone would hide an outage.
///
/// @param groups the groups of workers that the caller may see, by name
/// @param isComplete whether the caller sees all groups
record ConnectWorkers(Map<String, Members> groups, boolean isComplete) {
    private static final String PROTOCOL_TYPE = "connect";
    private static final int GROUPS_MAX = 50;

    enum Presence { UP, DOWN, UNKNOWN }

    /// @param workers by the host and port that they advertise, as in the status topic
    /// @param isComplete whether these are all; members cannot be identified during a rebalance
    record Members(Set<String> workers, boolean isComplete) {}

    /// Blocks while the coordinators are asked.
    static ConnectWorkers ask(ClusterAdmin admin, boolean seesAllGroups) {
        List<String> names = admin.groups().list(List.of(), List.of()).stream()
                .filter(each -> each.protocolType().equals(PROTOCOL_TYPE)).map(each -> each.groupId()).toList();
        var groups = new HashMap<String, Members>();
        for (String name : names.subList(0, Math.min(GROUPS_MAX, names.size()))) {
            try {
                groups.put(name, members(admin.groups().describeClassic(name).members()));
            } catch (Refused _) {
                // The caller may list this group but not describe it, or the group has just been deleted.
                groups.put(name, new Members(Set.of(), false));
            }
        }
        return new ConnectWorkers(groups, seesAllGroups && names.size() <= GROUPS_MAX);
    }

    private static Members members(List<DescribeGroupsResponse.Member> members) {
        var workers = new HashSet<String>();
        for (DescribeGroupsResponse.Member each : members) workers.add(workerId(each.memberMetadata()));
        boolean hasUnknown = workers.remove("");
        return new Members(workers, !hasUnknown);
    }

    /// A worker's metadata begins with a version of two bytes and the URL of its REST API, which is never called.
    /// Returns an empty text if the metadata is something else.
    static String workerId(byte[] metadata) {
        int length = metadata.length < 4 ? -1 : ByteBuffer.wrap(metadata).getShort(2);
        if (length < 0 || length > metadata.length - 4) return "";
        try {
            String authority = URI.create(new String(metadata, 4, length, UTF_8)).getRawAuthority();
            return authority == null ? "" : authority;
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    /// Nothing in the cluster says which group a status topic belongs to, unless the topic is named after its group.
    Presence presence(String statusTopic, String worker) {
        Members own = groups.get(statusTopic.replaceFirst("-status$", ""));
        List<Members> asked = own != null ? List.of(own) : List.copyOf(groups.values());
        if (asked.stream().anyMatch(each -> each.workers.contains(worker))) return Presence.UP;
        boolean isKnown = (own != null || isComplete) && asked.stream().allMatch(Members::isComplete);
        return isKnown ? Presence.DOWN : Presence.UNKNOWN;
    }
}
