package moldau.state.group.offsets;

import java.util.HashMap;
import java.util.Map;
import moldau.state.group.common.Caller;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Groups;
import moldau.state.group.offsets.Offsets.Partition;

/// Recognizes a commit that its member has given up, and that arrives after the member's next one.
///
/// A client whose commit times out opens a new connection, so the late commit comes on the older one. That alone is no
/// proof, because some clients have a pool of connections. Nor is a lower offset, because programs rewind on purpose.
final class OvertakenCommits {
    private static final int SWEEP_COUNT_MIN = 64;

    private final Groups groups;
    private final Offsets offsets;
    /// When the newest connection was opened on which a member has committed.
    private final Map<Member, Long> newestNanos = new HashMap<>();
    private int sweepAtCount = SWEEP_COUNT_MIN;

    private record Member(String group, String id) {}

    OvertakenCommits(Groups groups, Offsets offsets) {
        this.groups = groups;
        this.offsets = offsets;
    }

    /// Notes a member's commit, and returns whether it comes on an older connection and would move an offset back.
    boolean isOvertaken(Caller caller, String group, String memberId, Iterable<GroupRecord> commit) {
        if (newestNanos.size() >= sweepAtCount) sweep();
        long newest = newestNanos.merge(new Member(group, memberId), caller.connectedNanos(),
                (before, now) -> now - before > 0 ? now : before);
        if (newest == caller.connectedNanos()) return false;
        for (GroupRecord each : commit) {
            var record = (GroupRecord.Offset) each;
            CommittedOffset stored = offsets.get(group, new Partition(record.key().topic(), record.key().partition()));
            if (stored != null && stored.offset() > record.value().offset()) return true;
        }
        return false;
    }

    /// Forgets those who have left. It runs whenever their number has doubled, which bounds the memory.
    private void sweep() {
        newestNanos.keySet().removeIf(
                each -> groups.get(each.group) == null || !groups.get(each.group).hasMember(each.id));
        sweepAtCount = Math.max(SWEEP_COUNT_MIN, 2 * newestNanos.size());
    }
}
