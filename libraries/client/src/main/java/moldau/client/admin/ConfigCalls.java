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
import moldau.client.common.config.ConfigResource;
import moldau.client.common.quota.ClientQuotaAlteration;
import moldau.client.common.quota.ClientQuotaEntity;
import moldau.client.common.quota.ClientQuotaFilter;
import moldau.client.common.quota.ClientQuotaFilterComponent;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminQuotas;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasRequest;

/// The calls of [Admin] about configs and quotas.
final class ConfigCalls {
    private static final byte EXACT_NAME = 0;
    private static final byte DEFAULT_NAME = 1;
    private static final byte ANY_NAME = 2;

    private final ClusterAdmin engine;
    private final CallRunner runner;

    ConfigCalls(ClusterAdmin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources, DescribeConfigsOptions options) {
        var detail = new AdminConfigs.Detail(null, options.includeSynonyms(), options.includeDocumentation());
        return new DescribeConfigsResult(runner.bulk(options, engine.configs()
                .describe(resources, ConfigCalls::resource, detail).map((_, found) -> ConfigViews.of(found, options))));
    }

    private static AdminConfigs.Resource resource(ConfigResource resource) {
        return new AdminConfigs.Resource(resource.type().id(), resource.name());
    }

    AlterConfigsResult incrementalAlterConfigs(
            Map<ConfigResource, Collection<AlterConfigOp>> configs, AlterConfigsOptions options) {
        var changes = new LinkedHashMap<ConfigResource, List<ConfigOp>>();
        configs.forEach((resource, ops) -> changes.put(resource, ops.stream().map(each ->
                new ConfigOp(
                        each.configEntry().name(), each.opType().id(), each.configEntry().value())).toList()));
        return new AlterConfigsResult(runner.bulk(options,
                engine.configs().alter(changes, ConfigCalls::resource, options.shouldValidateOnly())));
    }

    ListConfigResourcesResult listConfigResources(
            Set<ConfigResource.Type> configResourceTypes, ListConfigResourcesOptions options) {
        List<Byte> types = configResourceTypes.stream().map(ConfigResource.Type::id).toList();
        return new ListConfigResourcesResult(runner.later(options, () -> engine.configs().configured(types).stream()
                .map(each -> new ConfigResource(ConfigResource.Type.forId(each.type()), each.name())).toList()));
    }

    ListClientMetricsResourcesResult listClientMetricsResources(ListClientMetricsResourcesOptions options) {
        return new ListClientMetricsResourcesResult(runner.later(options, () -> engine
                .configs().configured(AdminConfigs.CLIENT_METRICS).stream()
                .map(ClientMetricsResourceListing::new).toList()));
    }

    DescribeClientQuotasResult describeClientQuotas(ClientQuotaFilter filter, DescribeClientQuotasOptions options) {
        var components = filter.components().stream().map(ConfigCalls::component).toList();
        return new DescribeClientQuotasResult(runner.later(options, () -> {
            var found = new HashMap<ClientQuotaEntity, Map<String, Double>>();
            engine.quotas().describe(components, filter.strict()).forEach((entity, limits) ->
                    found.put(new ClientQuotaEntity(new HashMap<>(entity)), new TreeMap<>(limits)));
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
            each.ops().forEach(op -> ops.add(AdminQuotas.change(op.key(), op.value())));
        }
        return new AlterClientQuotasResult(runner.bulk(options, engine.quotas()
                .alter(byEntity, ClientQuotaEntity::entries, options.validateOnly())
                .naming(entity -> "quotas of " + entity.entries())));
    }
}
