package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#listGroups].
public class ListGroupsResult {
    private final KafkaFuture<Collection<GroupListing>> all;

    ListGroupsResult(KafkaFuture<Collection<GroupListing>> all) {
        this.all = all;
    }

    public KafkaFuture<Collection<GroupListing>> all() {
        return all;
    }

    /// Returns the groups that were listed. The result is empty if any broker failed.
    public KafkaFuture<Collection<GroupListing>> valid() {
        return Found.orNone(all);
    }

    /// Returns the errors of the listing.
    public KafkaFuture<Collection<Throwable>> errors() {
        return Found.why(all);
    }
}
