package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;

/// The groups of consumers in the cluster.
public class ListConsumerGroupsResult {
    private final KafkaFuture<Collection<ConsumerGroupListing>> all;

    ListConsumerGroupsResult(KafkaFuture<Collection<ConsumerGroupListing>> all) {
        this.all = all;
    }

    public KafkaFuture<Collection<ConsumerGroupListing>> all() {
        return all;
    }

    /// Those that could be had: all or none, as here nobody is asked twice.
    public KafkaFuture<Collection<ConsumerGroupListing>> valid() {
        return Found.orNone(all);
    }

    /// Why groups could not be had.
    public KafkaFuture<Collection<Throwable>> errors() {
        return Found.why(all);
    }
}
