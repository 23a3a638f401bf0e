package moldau.state.group.common;

import moldau.wire.observer.MembershipChange;

/// Something that has happened to the members of a group. No decision depends on it.
///
/// @param member [Who#NOBODY] if the event concerns the whole group
/// @param detail the coordinator's own words; may be empty
/// @param clientReason what the client has given as its reason (KIP-800); may be empty
public record MembershipEvent(String group, MembershipChange change, Who member, String detail, String clientReason) {

    /// @param instanceId null unless the member is static
    public record Who(String memberId, String instanceId, String clientId, String host) {

        public static final Who NOBODY = new Who("", null, "", "");

        public static Who of(Caller caller, String memberId, String instanceId) {
            return new Who(memberId, instanceId, caller.clientId(), caller.host());
        }
    }
}
