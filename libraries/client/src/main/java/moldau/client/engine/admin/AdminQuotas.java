package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasRequest.Operation;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;

/// Describes and changes the quotas of users, clients and addresses (KIP-546). An entity has a name for each of its
/// types, such as `user`. The name null stands for the default.
public final class AdminQuotas {
    private final Links links;

    AdminQuotas(Links links) {
        this.links = links;
    }

    /// Returns the limits of all entities.
    public Map<Map<String, String>, Map<String, Double>> all() {
        return describe(List.of(), false);
    }

    /// Returns the limits of the entities that match all components.
    ///
    /// @param isStrict whether to leave out the entities that have further types
    public Map<Map<String, String>, Map<String, Double>> describe(
            List<DescribeClientQuotasRequest.Component> components, boolean isStrict) {
        DescribeClientQuotasResponse answer = describeRequest(components, isStrict).await();
        Refused.check(answer.errorCode(), "quotas", answer.errorMessage());
        var found = new LinkedHashMap<Map<String, String>, Map<String, Double>>();
        for (DescribeClientQuotasResponse.Entry each : answer.entries()) {
            var entity = new LinkedHashMap<String, String>();
            each.entity().forEach(it -> entity.put(it.entityType(), it.entityName()));
            var limits = new LinkedHashMap<String, Double>();
            each.values().forEach(it -> limits.put(it.key(), it.value()));
            found.put(entity, limits);
        }
        return found;
    }

    public AdminRequest<DescribeClientQuotasResponse> describeRequest(
            List<DescribeClientQuotasRequest.Component> components, boolean isStrict) {
        var request = new DescribeClientQuotasRequest(components, isStrict);
        return AdminRequest.of(links, request, DescribeClientQuotasResponse.class);
    }

    /// Returns the change that sets a limit, or removes it if it is null.
    public static Operation change(String key, Double limit) {
        return new Operation(key, limit == null ? 0 : limit, limit == null);
    }

    public void alter(Map<String, String> entity, List<Operation> changes, boolean validateOnly) {
        alter(Map.of(entity, changes), it -> it, validateOnly).await().get(entity);
    }

    public <K> BulkCall<K, Void> alter(
            Map<K, List<Operation>> changes, Function<K, Map<String, String>> entityOf, boolean validateOnly) {
        var byEntity = new HashMap<Map<String, String>, K>();
        changes.keySet().forEach(key -> byEntity.put(new HashMap<>(entityOf.apply(key)), key));
        return BulkCall.toAnyBroker(links, changes.keySet(), some -> {
            var rows = some.stream().map(key -> row(entityOf.apply(key), changes.get(key))).toList();
            return links.askAny(new AlterClientQuotasRequest(rows, validateOnly), AlterClientQuotasResponse.class)
                    .entries();
        }, row -> byEntity.get(entity(row))).limitedTo(BulkCall.RECORDS_MAX, key -> changes.get(key).size())
                .checkedBy((_, row) -> Refused.check(row.errorCode(), "quotas", row.errorMessage()));
    }

    private static AlterClientQuotasRequest.Entry row(Map<String, String> entity, List<Operation> changes) {
        var parts = new ArrayList<AlterClientQuotasRequest.Entity>();
        entity.forEach((type, name) -> parts.add(new AlterClientQuotasRequest.Entity(type, name)));
        return new AlterClientQuotasRequest.Entry(parts, changes);
    }

    private static Map<String, String> entity(AlterClientQuotasResponse.Entry row) {
        var entity = new HashMap<String, String>();
        row.entity().forEach(it -> entity.put(it.entityType(), it.entityName()));
        return entity;
    }
}
