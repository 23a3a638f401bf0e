package moldau.broker.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.broker.audit.Change.Results;
import moldau.broker.config.ConfigDescriptions;
import moldau.state.cluster.ConfigResource;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.AlterConfigsRequest;
import moldau.wire.message.AlterConfigsResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.mirror.MirrorDefinition;

/// Describes the changes of settings, of the mirrors that are stored as settings, and of quotas.
final class ConfigChanges {
    private static final String HIDDEN = "[hidden]";
    private static final String REMOVED = "[removed]";
    private static final String DEFAULT = "<default>";
    private static final Pattern URL_WITH_SECRET = Pattern.compile("://[^@?]*+[@?]");
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;

    private ConfigChanges() {}

    /// Hides what DescribeConfigs hides, which includes every unknown setting, and a URL that may carry a password.
    static String shown(byte type, String key, String value) {
        if (value == null) return REMOVED;
        return ConfigDescriptions.isShown(type, key) ? withoutSecret(value) : HIDDEN;
    }

    static String withoutSecret(String url) {
        return URL_WITH_SECRET.matcher(url).find() ? HIDDEN : url;
    }

    static List<Change> of(AlterConfigsRequest question, AlterConfigsResponse answer) {
        var results = Results.of(answer.responses(),
                it -> new ConfigResource(it.resourceType(), it.resourceName()), it -> it.errorCode());
        return question.resources().stream().flatMap(it -> {
            var settings = new LinkedHashMap<String, String>();
            for (var each : it.configs()) {
                settings.put(each.name(), shown(it.resourceType(), each.name(), each.value()));
            }
            return changes(new ConfigResource(it.resourceType(), it.resourceName()), settings, results);
        }).toList();
    }

    static List<Change> of(IncrementalAlterConfigsRequest question, IncrementalAlterConfigsResponse answer) {
        var results = Results.of(answer.responses(),
                it -> new ConfigResource(it.resourceType(), it.resourceName()), it -> it.errorCode());
        return question.resources().stream().flatMap(it -> {
            var settings = new LinkedHashMap<String, String>();
            for (var each : it.configs()) {
                String value = shown(it.resourceType(), each.name(), each.value());
                settings.put(each.name(), switch (each.configOperation()) {
                    case SET -> value;
                    case DELETE -> REMOVED;
                    case APPEND -> "[append] " + value;
                    default -> "[subtract] " + value;
                });
            }
            return changes(new ConfigResource(it.resourceType(), it.resourceName()), settings, results);
        }).toList();
    }

    private static Stream<Change> changes(ConfigResource of, Map<String, String> settings, Results results) {
        short error = results.get(of);
        var changes = new ArrayList<Change>();
        if (of.equals(ConfigResource.ALL_BROKERS)) {
            MirrorDefinition.fields(settings).forEach((name, fields) -> {
                fields.keySet().forEach(field -> settings.remove(MirrorDefinition.key(name, field)));
                String state = fields.getOrDefault(MirrorDefinition.STATE, "");
                Activity activity = state.equals(REMOVED) ? Activity.DELETE
                        : state.startsWith("1 ") ? Activity.CREATE : Activity.UPDATE;
                changes.add(new Change(activity, new Resource("mirror", name).with(fields), error));
            });
        }
        if (changes.isEmpty() || !settings.isEmpty()) {
            var resource = new Resource(type(of.type()), of.name().isEmpty() ? DEFAULT : of.name());
            changes.add(new Change(Activity.UPDATE, resource.with(settings), error));
        }
        return changes.stream();
    }

    private static String type(byte code) {
        return switch (code) {
            case ConfigResource.TOPIC -> "topic";
            case ConfigResource.GROUP -> "group";
            case ConfigResource.BROKER -> "broker";
            case ConfigResource.BROKER_LOGGER -> "broker-logger";
            case ConfigResource.CLIENT_METRICS -> "client-metrics";
            default -> "unknown";
        };
    }

    static List<Change> of(AlterClientQuotasRequest question, AlterClientQuotasResponse answer) {
        var results = Results.of(answer.entries(),
                it -> entity(it.entity().stream().map(each -> part(each.entityType(), each.entityName()))),
                it -> it.errorCode());
        return question.entries().stream().map(it -> {
            String name = entity(it.entity().stream().map(each -> part(each.entityType(), each.entityName())));
            var quotas = new LinkedHashMap<String, String>();
            it.ops().forEach(each -> quotas.put(each.key(), each.remove() ? REMOVED : Double.toString(each.value())));
            return new Change(Activity.UPDATE, new Resource("quota", name).with(quotas), results.get(name));
        }).toList();
    }

    private static String part(String type, String name) {
        return type + "=" + (name == null ? DEFAULT : name);
    }

    private static String entity(Stream<String> parts) {
        return parts.sorted().collect(Collectors.joining(","));
    }
}
