package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;

/// The groups of the cluster.
public class ListGroupsResult {
    private final KafkaFuture<Collection<GroupListing>> all;

    ListGroupsResult(KafkaFuture<Collection<GroupListing>> all) {
        this.all = all;
    }

    public KafkaFuture<Collection<GroupListing>> all() {
        return all;
    }

    /// Those that could be had: all or none, as here nobody is asked twice.
    public KafkaFuture<Collection<GroupListing>> valid() {
        return Found.orNone(all);
    }

    /// Why groups could not be had.
    public KafkaFuture<Collection<Throwable>> errors() {
        return Found.why(all);
    }
}
