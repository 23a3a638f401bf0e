package moldau.wire.observer;

import moldau.base.Printable;
import moldau.wire.message.DescribeClusterResponse;

/// Words a group's event, for the log, the command and the console alike.
public final class EventText {

    private EventText() {}

    /// Returns a sentence without its capital letter and its full stop. All that clients chose is escaped.
    public static String of(DescribeClusterResponse.Event event) {
        MembershipChange change = MembershipChange.of(event.change());
        return subject(event) + " " + (change == null ? Printable.escape(event.change()) : change.phrase())
                + (event.detail().isEmpty() ? "" : " (" + Printable.escape(event.detail()) + ")")
                + (event.clientReason().isEmpty() ? "" : "; its reason: " + Printable.escape(event.clientReason()))
                + (event.repeats() == 0 ? "" : "; " + (event.repeats() + 1) + " times in a row");
    }

    private static String subject(DescribeClusterResponse.Event event) {
        if (event.host().isEmpty() && event.memberId().isEmpty()) return "the group";
        String client = "client " + Printable.escape(event.clientId()) + " at " + Printable.escape(event.host())
                + (event.instanceId().isEmpty() ? "" : ", instance " + Printable.escape(event.instanceId()));
        return event.memberId().isEmpty() ? client
                : "member " + Printable.escape(event.memberId()) + " (" + client + ")";
    }
}
