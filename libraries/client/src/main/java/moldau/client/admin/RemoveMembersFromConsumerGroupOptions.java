package moldau.client.admin;

import java.util.Collection;
import java.util.Set;

/// Which members are taken out of a group, and why.
public class RemoveMembersFromConsumerGroupOptions extends AbstractOptions<RemoveMembersFromConsumerGroupOptions> {
    private final Set<MemberToRemove> members;
    private String reason;

    /// All of them.
    public RemoveMembersFromConsumerGroupOptions() {
        members = Set.of();
    }

    public RemoveMembersFromConsumerGroupOptions(Collection<MemberToRemove> members) {
        if (members.isEmpty()) {
            throw new IllegalArgumentException(
                    "Name at least one member, or use the constructor without members to remove all.");
        }
        this.members = Set.copyOf(members);
    }

    /// For the coordinator's log.
    public void reason(String reason) {
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }

    public Set<MemberToRemove> members() {
        return members;
    }

    public boolean removeAll() {
        return members.isEmpty();
    }
}
