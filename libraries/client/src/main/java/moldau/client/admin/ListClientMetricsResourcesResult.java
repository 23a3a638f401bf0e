package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;

/// The subscriptions to clients' metrics.
public class ListClientMetricsResourcesResult {
    private final KafkaFuture<Collection<ClientMetricsResourceListing>> future;

    ListClientMetricsResourcesResult(KafkaFuture<Collection<ClientMetricsResourceListing>> future) {
        this.future = future;
    }

    public KafkaFuture<Collection<ClientMetricsResourceListing>> all() {
        return future;
    }
}
