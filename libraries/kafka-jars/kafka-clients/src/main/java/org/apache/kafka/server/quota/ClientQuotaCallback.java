package org.apache.kafka.server.quota;

import java.util.Map;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// A node's plug-in that says which quota holds for whom (`client.quota.callback.class`, KIP-257). It is asked on
/// several threads at once, for each request, and must not wait for anything.
public interface ClientQuotaCallback extends Configurable {
    /// Returns the tags of a client's quota. Clients with equal tags share one quota.
    Map<String, String> quotaMetricTags(ClientQuotaType quotaType, KafkaPrincipal principal, String clientId);

    /// The answer is remembered until a quota is set or removed, or one of the two methods below says that it changed.
    ///
    /// @return null for no limit
    Double quotaLimit(ClientQuotaType quotaType, Map<String, String> metricTags);

    /// Whether limits have changed since this was last asked.
    boolean quotaResetRequired(ClientQuotaType quotaType);

    /// Brokers or partitions have changed.
    ///
    /// @return whether limits have changed with them
    default boolean updateClusterMetadata(Cluster cluster) {
        return false;
    }

    /// A quota is set in the cluster's metadata.
    void updateQuota(ClientQuotaType quotaType, ClientQuotaEntity quotaEntity, double newValue);

    void removeQuota(ClientQuotaType quotaType, ClientQuotaEntity quotaEntity);

    void close();
}
