package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.quota.ClientQuotaEntity;

/// The result of [Admin#alterClientQuotas].
public class AlterClientQuotasResult {
    private final Map<ClientQuotaEntity, KafkaFuture<Void>> futures;

    public AlterClientQuotasResult(Map<ClientQuotaEntity, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    public Map<ClientQuotaEntity, KafkaFuture<Void>> values() {
        return futures;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
