package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.common.config.ConfigResource;
import moldau.client.common.quota.ClientQuotaAlteration;
import moldau.client.common.quota.ClientQuotaEntity;
import moldau.client.common.quota.ClientQuotaFilter;
import moldau.client.common.quota.ClientQuotaFilterComponent;
import moldau.client.engine.admin.BulkConfigs;
import moldau.client.engine.admin.BulkUsers;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;
import moldau.wire.message.ListConfigResourcesRequest;
import moldau.wire.message.ListConfigResourcesResponse;

/// The calls of [Admin] about configs and quotas.
final class ConfigCalls {
    private static final byte EXACT_NAME = 0;
    private static final byte DEFAULT_NAME = 1;
    private static final byte ANY_NAME = 2;

    private final moldau.client.Admin engine;
    private final CallRunner runner;

    ConfigCalls(moldau.client.Admin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources, DescribeConfigsOptions options) {
        var detail = new BulkConfigs.Detail(null, options.includeSynonyms(), options.includeDocumentation());
        return new DescribeConfigsResult(runner.bulk(options, new BulkConfigs(engine.links())
                .describe(resources, ConfigCalls::resource, detail).map((_, found) -> ConfigViews.of(found, options))));
    }

    private static BulkConfigs.Resource resource(ConfigResource resource) {
        return new BulkConfigs.Resource(resource.type().id(), resource.name());
    }

    AlterConfigsResult incrementalAlterConfigs(
            Map<ConfigResource, Collection<AlterConfigOp>> configs, AlterConfigsOptions options) {
        var changes = new LinkedHashMap<ConfigResource, List<moldau.client.Admin.ConfigOp>>();
        configs.forEach((resource, ops) -> changes.put(resource, ops.stream().map(each ->
                new moldau.client.Admin.ConfigOp(
                        each.configEntry().name(), each.opType().id(), each.configEntry().value())).toList()));
        return new AlterConfigsResult(runner.bulk(options,
                new BulkConfigs(engine.links()).alter(changes, ConfigCalls::resource, options.shouldValidateOnly())));
    }

    ListConfigResourcesResult listConfigResources(
            Set<ConfigResource.Type> configResourceTypes, ListConfigResourcesOptions options) {
        var request = new ListConfigResourcesRequest(
                configResourceTypes.stream().map(ConfigResource.Type::id).toList());
        return new ListConfigResourcesResult(runner.later(options, () -> {
            engine.links().checkBrokers();
            var answer = engine.links().askAny(request, ListConfigResourcesResponse.class);
            Refused.check(answer.errorCode(), "configs", null);
            return answer.configResources().stream().map(each ->
                    new ConfigResource(ConfigResource.Type.forId(each.resourceType()), each.resourceName())).toList();
        }));
    }

    ListClientMetricsResourcesResult listClientMetricsResources(ListClientMetricsResourcesOptions options) {
        return new ListClientMetricsResourcesResult(runner.later(options, () -> engine
                .configured(moldau.client.Admin.CLIENT_METRICS).stream()
                .map(ClientMetricsResourceListing::new).toList()));
    }

    DescribeClientQuotasResult describeClientQuotas(ClientQuotaFilter filter, DescribeClientQuotasOptions options) {
        var request = new DescribeClientQuotasRequest(
                filter.components().stream().map(ConfigCalls::component).toList(), filter.strict());
        return new DescribeClientQuotasResult(runner.later(options, () -> {
            var answer = engine.links().askAny(request, DescribeClientQuotasResponse.class);
            Refused.check(answer.errorCode(), "quotas", answer.errorMessage());
            var found = new HashMap<ClientQuotaEntity, Map<String, Double>>();
            for (var each : answer.entries()) {
                var entity = new HashMap<String, String>();
                each.entity().forEach(part -> entity.put(part.entityType(), part.entityName()));
                var values = new TreeMap<String, Double>();
                each.values().forEach(quota -> values.put(quota.key(), quota.value()));
                found.put(new ClientQuotaEntity(entity), values);
            }
            return found;
        }));
    }

    private static DescribeClientQuotasRequest.Component component(ClientQuotaFilterComponent wanted) {
        Optional<String> match = wanted.match();
        return new DescribeClientQuotasRequest.Component(wanted.entityType(),
                match == null ? ANY_NAME : match.isEmpty() ? DEFAULT_NAME : EXACT_NAME,
                match == null ? null : match.orElse(null));
    }

    AlterClientQuotasResult alterClientQuotas(
            Collection<ClientQuotaAlteration> entries, AlterClientQuotasOptions options) {
        var byEntity = new LinkedHashMap<ClientQuotaEntity, List<AlterClientQuotasRequest.Operation>>();
        for (ClientQuotaAlteration each : entries) {
            var ops = byEntity.computeIfAbsent(each.entity(), _ -> new ArrayList<>());
            each.ops().forEach(op -> ops.add(new AlterClientQuotasRequest.Operation(
                    op.key(), op.value() == null ? 0 : op.value(), op.value() == null)));
        }
        var changes = new LinkedHashMap<ClientQuotaEntity, AlterClientQuotasRequest.Entry>();
        byEntity.forEach((entity, ops) -> {
            var parts = new ArrayList<AlterClientQuotasRequest.Entity>();
            entity.entries().forEach((type, name) -> parts.add(new AlterClientQuotasRequest.Entity(type, name)));
            changes.put(entity, new AlterClientQuotasRequest.Entry(parts, ops));
        });
        return new AlterClientQuotasResult(runner.bulk(options, new BulkUsers(engine.links())
                .alterQuotas(changes, options.validateOnly()).checkedBy((entity, row) ->
                        Refused.check(row.errorCode(), "quotas of " + entity.entries(), row.errorMessage()))));
    }
}
