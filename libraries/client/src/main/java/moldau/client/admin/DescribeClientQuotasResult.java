package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.quota.ClientQuotaEntity;

/// The result of [Admin#describeClientQuotas].
public class DescribeClientQuotasResult {
    private final KafkaFuture<Map<ClientQuotaEntity, Map<String, Double>>> future;

    public DescribeClientQuotasResult(KafkaFuture<Map<ClientQuotaEntity, Map<String, Double>>> future) {
        this.future = future;
    }

    public KafkaFuture<Map<ClientQuotaEntity, Map<String, Double>>> entities() {
        return future;
    }
}
