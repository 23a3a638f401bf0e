package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#describeFeatures].
public class DescribeFeaturesResult {
    private final KafkaFuture<FeatureMetadata> future;

    protected DescribeFeaturesResult(KafkaFuture<FeatureMetadata> future) {
        this.future = future;
    }

    public KafkaFuture<FeatureMetadata> featureMetadata() {
        return future;
    }
}
