package moldau.client.engine.admin;

import java.util.List;
import moldau.client.engine.group.Assignor;

/// The members of a classic group, with their subscriptions and assignments. There are none unless the group is stable.
/// Their user data has the assignor's format.
///
/// @param assignor the name of the group's assignor; empty if there are no members
public record Participants(String state, String assignor, List<Participant> all) {
    public record Participant(String clientId, String host, Assignor.Member said, Assignor.Share given) {}
}
