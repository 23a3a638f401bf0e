package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#listClientMetricsResources].
public class ListClientMetricsResourcesResult {
    private final KafkaFuture<Collection<ClientMetricsResourceListing>> future;

    ListClientMetricsResourcesResult(KafkaFuture<Collection<ClientMetricsResourceListing>> future) {
        this.future = future;
    }

    public KafkaFuture<Collection<ClientMetricsResourceListing>> all() {
        return future;
    }
}
