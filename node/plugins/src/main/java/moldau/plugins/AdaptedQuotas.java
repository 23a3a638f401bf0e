package moldau.plugins;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import moldau.broker.connection.Principal;
import moldau.broker.quota.QuotaKind;
import moldau.broker.quota.QuotaRules;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.QuotaEntity;
import moldau.state.cluster.Sorted;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaEntity.ConfigEntityType;
import org.apache.kafka.server.quota.ClientQuotaType;

/// Adapts the plug-in of `client.quota.callback.class`. Quota lookups run on the event loops. Metadata updates run on
/// the plug-in's own thread, and skip to the newest image if it falls behind.
final class AdaptedQuotas implements QuotaRules {
    /// The most cached limits per quota type. A full cache is cleared.
    private static final int LIMITS_MAX = 50_000;
    private static final String DEFAULT_NAME = "<default>";

    private final Plugin<ClientQuotaCallback> plugin;
    private final ClientQuotaCallback callback;
    private final String listener;
    /// The cached limits. Invalidation replaces the inner map, so that a lookup in progress cannot store a stale limit
    /// in the new one.
    private final Map<QuotaKind, Map<Map<String, String>, Optional<Grant>>> limits = new ConcurrentHashMap<>();
    private final AtomicReference<ClusterImage> pendingImage = new AtomicReference<>();
    private volatile String clusterId;
    /// The last metadata image that was passed to the plug-in. Used only on the plug-in's thread.
    private ClusterImage appliedImage = ClusterImage.EMPTY;

    private record Part(String name, ConfigEntityType entityType)
            implements ClientQuotaEntity.ConfigEntity {}

    private record Entity(List<ConfigEntity> configEntities) implements ClientQuotaEntity {}

    /// @param listener the listener whose broker addresses the plug-in sees
    AdaptedQuotas(Configured<ClientQuotaCallback> configured, String listener) {
        this.plugin = configured.plugin();
        this.callback = configured.instance();
        this.listener = listener;
    }

    void start(String cluster) {
        clusterId = cluster;
    }

    /// Where the plug-in fails there is no limit: a quota is not worth an outage.
    @Override
    public Grant grant(QuotaKind kind, Principal principal, String clientId) {
        ClientQuotaType type = ClientQuotaType.valueOf(kind.name());
        return plugin.now("quotaMetricTags or quotaLimit", () -> {
            if (callback.quotaResetRequired(type)) limits.remove(kind);
            var known = limits.computeIfAbsent(kind, _ -> new ConcurrentHashMap<>());
            Map<String, String> tags =
                    callback.quotaMetricTags(type, AdaptedPrincipals.toKafkaPrincipal(principal), clientId);
            if (tags == null) return null;
            Optional<Grant> grant = known.get(tags);
            if (grant == null) {
                grant = granted(tags, callback.quotaLimit(type, tags));
                if (known.size() >= LIMITS_MAX) known.clear();
                if (clientId.length() <= TAG_CHARS_MAX) known.put(new HashMap<>(tags), grant);
            }
            return grant.orElse(null);
        }, null);
    }

    private static Optional<Grant> granted(Map<String, String> tags, Double limit) {
        if (limit == null || limit >= Long.MAX_VALUE) return Optional.empty();
        if (!(limit > 0)) throw new IllegalStateException("its limit for " + tags + " is " + limit + ", not above 0");
        var flat = new ArrayList<String>();
        tags.forEach((name, value) -> flat.addAll(List.of(name, Objects.toString(value, ""))));
        return Optional.of(new Grant(List.copyOf(flat), limit));
    }

    void image(ClusterImage image) {
        if (pendingImage.getAndSet(image) == null) plugin.soon(() -> applyImage(pendingImage.getAndSet(null)));
    }

    private void applyImage(ClusterImage now) {
        ClusterImage before = appliedImage;
        appliedImage = now;
        if (now.quotas() != before.quotas()) {
            for (QuotaKind kind : QuotaKind.values()) applyQuotaChanges(kind, before.quotas(), now.quotas());
            limits.clear();
        }
        if (now.topics() == before.topics() && now.brokers() == before.brokers()) return;
        Cluster cluster = ApacheCluster.of(clusterId, now, listener);
        if (plugin.now("updateClusterMetadata", () -> callback.updateClusterMetadata(cluster), false)) limits.clear();
    }

    private void applyQuotaChanges(
            QuotaKind kind, Sorted<QuotaEntity, Sorted<String, Double>> before,
            Sorted<QuotaEntity, Sorted<String, Double>> now) {
        ClientQuotaType type = ClientQuotaType.valueOf(kind.name());
        var entities = new TreeSet<>(before.toMap().keySet());
        entities.addAll(now.toMap().keySet());
        for (QuotaEntity each : entities) {
            Double was = before.has(each) ? before.get(each).get(kind.key()) : null;
            Double is = now.has(each) ? now.get(each).get(kind.key()) : null;
            if (Objects.equals(was, is)) continue;
            plugin.now(is == null ? "removeQuota" : "updateQuota", () -> {
                if (is == null) callback.removeQuota(type, entity(each));
                else callback.updateQuota(type, entity(each), is);
                return null;
            }, null);
        }
    }

    private static Entity entity(QuotaEntity ours) {
        var parts = new ArrayList<ClientQuotaEntity.ConfigEntity>();
        QuotaEntity.Name user = ours.parts().get("user");
        QuotaEntity.Name client = ours.parts().get("client-id");
        if (user != null) parts.add(part(user, ConfigEntityType.USER, ConfigEntityType.DEFAULT_USER));
        if (client != null) parts.add(part(client, ConfigEntityType.CLIENT_ID, ConfigEntityType.DEFAULT_CLIENT_ID));
        return new Entity(List.copyOf(parts));
    }

    private static Part part(QuotaEntity.Name name, ConfigEntityType named, ConfigEntityType unnamed) {
        return name.text() == null ? new Part(DEFAULT_NAME, unnamed) : new Part(name.text(), named);
    }
}
