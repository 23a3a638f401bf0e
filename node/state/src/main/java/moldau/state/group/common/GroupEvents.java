package moldau.state.group.common;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import moldau.state.group.common.MembershipEvent.Who;
import moldau.wire.Errors;
import moldau.wire.observer.MembershipChange;

/// Where the protocols of all groups report what happens to their members. Only decisions report, so a replay and a
/// standby say nothing.
public final class GroupEvents {

    /// Hears of events. It must not throw.
    @FunctionalInterface
    public interface Listener {

        void saw(MembershipEvent event);

        /// The group has committed an offset, so long after its previous commit for the same partition.
        default void committed(String group, long gapMs) {}
    }

    /// The errors that keep a client out of its group until somebody changes something.
    private static final Set<Short> REFUSALS = Set.of(Errors.INCONSISTENT_GROUP_PROTOCOL,
            Errors.INVALID_SESSION_TIMEOUT, Errors.GROUP_MAX_SIZE_REACHED, Errors.UNRELEASED_INSTANCE_ID,
            Errors.UNSUPPORTED_ASSIGNOR, Errors.INVALID_REGULAR_EXPRESSION, Errors.STREAMS_INVALID_TOPOLOGY,
            Errors.INVALID_REQUEST, Errors.GROUP_ID_NOT_FOUND);

    private record Seat(String group, String memberId) {}

    /// The members whose sessions [MemberConnections] has ended in the current tick.
    private final Set<Seat> disconnected = new HashSet<>();
    private Listener listener = _ -> {};

    public void listener(Listener it) {
        listener = it;
    }

    public void ofMember(String group, MembershipChange change, Who member, String detail) {
        ofMember(group, change, member, detail, null);
    }

    /// @param clientReason null if the client has given none
    public void ofMember(String group, MembershipChange change, Who member, String detail, String clientReason) {
        listener.saw(new MembershipEvent(group, change, member, detail, Objects.requireNonNullElse(clientReason, "")));
    }

    public void ofGroup(String group, MembershipChange change, String detail) {
        ofMember(group, change, Who.NOBODY, detail);
    }

    /// @param term what the protocol calls the number: `generation` or `epoch`
    public void rebalanced(String group, String term, int number, int members) {
        if (members == 0) return;
        ofGroup(group, MembershipChange.REBALANCED,
                term + " " + number + " with " + members + (members == 1 ? " member" : " members"));
    }

    public void sessionEnded(String group, Who member, int timeoutMs) {
        if (disconnected.remove(new Seat(group, member.memberId()))) {
            ofMember(group, MembershipChange.DISCONNECTED, member, "");
        } else {
            ofMember(group, MembershipChange.EXPIRED, member, "no heartbeat for " + timeoutMs + " ms");
        }
    }

    /// @param step what the member has not done, such as `rejoin`
    public void overdue(String group, Who member, String step, int timeoutMs) {
        ofMember(group, MembershipChange.OVERDUE, member, "it did not " + step + " within " + timeoutMs + " ms");
    }

    /// Reports the response to a join or a heartbeat, if its error means that the client is refused or fenced.
    public void answered(String group, Caller caller, String memberId, String instanceId, short error) {
        if (error == Errors.NONE) return;
        boolean isFenced = error == Errors.FENCED_INSTANCE_ID || error == Errors.FENCED_MEMBER_EPOCH;
        if (!isFenced && !REFUSALS.contains(error)) return;
        ofMember(group, isFenced ? MembershipChange.FENCED : MembershipChange.REFUSED,
                Who.of(caller, memberId, instanceId), Errors.name(error));
    }

    public void committed(String group, long gapMs) {
        listener.committed(group, gapMs);
    }

    void tickBegins() {
        disconnected.clear();
    }

    void disconnected(String group, String memberId) {
        disconnected.add(new Seat(group, memberId));
    }
}
