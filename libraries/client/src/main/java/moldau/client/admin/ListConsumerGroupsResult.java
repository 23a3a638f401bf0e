package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#listConsumerGroups].
public class ListConsumerGroupsResult {
    private final KafkaFuture<Collection<ConsumerGroupListing>> all;

    ListConsumerGroupsResult(KafkaFuture<Collection<ConsumerGroupListing>> all) {
        this.all = all;
    }

    public KafkaFuture<Collection<ConsumerGroupListing>> all() {
        return all;
    }

    /// Returns the groups that were listed. The result is empty if any broker failed.
    public KafkaFuture<Collection<ConsumerGroupListing>> valid() {
        return Found.orNone(all);
    }

    /// Returns the errors of the listing.
    public KafkaFuture<Collection<Throwable>> errors() {
        return Found.why(all);
    }
}
