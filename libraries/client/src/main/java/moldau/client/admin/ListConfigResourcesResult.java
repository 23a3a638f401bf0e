package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;
import moldau.client.common.config.ConfigResource;

/// The result of [Admin#listConfigResources].
public class ListConfigResourcesResult {
    private final KafkaFuture<Collection<ConfigResource>> future;

    ListConfigResourcesResult(KafkaFuture<Collection<ConfigResource>> future) {
        this.future = future;
    }

    public KafkaFuture<Collection<ConfigResource>> all() {
        return future;
    }
}
