package moldau.status.explain;

import java.util.List;
import java.util.Optional;
import moldau.client.engine.admin.GroupDescription;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.Event;
import moldau.wire.observer.MembershipChange;

/// The event by which a member has gone.
record Departure(Event event) {

    static Optional<Departure> last(DescribeClusterResponse.GroupActivity activity) {
        return activity.events().reversed().stream()
                .filter(each -> MembershipChange.of(each.change()) instanceof MembershipChange it && it.isDeparture())
                .findFirst().map(Departure::new);
    }

    GroupDescription.Member member() {
        return new GroupDescription.Member(event.memberId(), event.instanceId(), "", event.clientId(), event.host(),
                GroupDescription.Speaks.UNTOLD, GroupDescription.UNKNOWN, List.of(), "", List.of(), List.of());
    }
}
