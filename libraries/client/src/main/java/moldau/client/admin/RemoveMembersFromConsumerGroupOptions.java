package moldau.client.admin;

import java.util.Collection;
import java.util.Set;

/// Options for [Admin#removeMembersFromConsumerGroup].
public class RemoveMembersFromConsumerGroupOptions extends AbstractOptions<RemoveMembersFromConsumerGroupOptions> {
    private final Set<MemberToRemove> members;
    private String reason;

    /// Creates options that remove all members.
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

    /// Sets a reason for the coordinator's log.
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
