package moldau.console.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.http.JsonBody;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse;
import tools.jackson.core.JsonGenerator;

/// Settings of a topic, a group or brokers, with where each value comes from.
final class Settings {
    /// Where a value comes from, as DescribeConfigs numbers it.
    static final byte TOPIC = 1;
    static final byte BROKER = 2;
    static final byte BROKERS = 3;

    private Settings() {}

    static void write(JsonGenerator json, String name, List<DescribeConfigsResponse.Config> configs) {
        json.writeArrayPropertyStart(name);
        var byName = Comparator.comparing(DescribeConfigsResponse.Config::name);
        for (DescribeConfigsResponse.Config each : configs.stream().sorted(byName).toList()) {
            if (each.name().equals(TopicState.LISTED)) continue;
            // A person may delete a topic's state, for example to lift a fence.
            boolean isState = TopicState.isApart(each);
            json.writeStartObject();
            json.writeStringProperty("name", each.name());
            // A secret has no value here: it never leaves the broker.
            json.writeStringProperty("value", each.isSensitive() ? null : each.value());
            json.writeStringProperty("from", source(isState ? TOPIC : each.configSource()));
            json.writeBooleanProperty("fixed", each.readOnly() && !isState);
            json.writeStringProperty("what", each.documentation());
            json.writeStringProperty("kind", each.isSensitive() ? "secret" : kind(each.configType()));
            json.writeArrayPropertyStart("layers");
            for (DescribeConfigsResponse.Synonym layer : each.synonyms()) {
                json.writeStartObject();
                json.writeStringProperty("from", source(layer.source()));
                json.writeStringProperty("value",
                        each.isSensitive() ? null : inUnitOf(each.name(), layer.name(), layer.value()));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static String kind(byte type) {
        return switch (type) {
            case 1 -> "flag";
            case 3, 4, 5 -> "whole";
            default -> "text";
        };
    }

    /// Returns the value that applies once the setting is deleted at `source`, or null if no source of lower precedence
    /// has one.
    static String below(DescribeConfigsResponse.Config config, byte source) {
        return config.synonyms().stream().filter(each -> each.source() > source && each.value() != null).findFirst()
                .map(each -> inUnitOf(config.name(), each.name(), each.value())).orElse(null);
    }

    /// Converts the value of the synonym `otherKey` from hours or minutes if `key` is in milliseconds.
    static String inUnitOf(String key, String otherKey, String value) {
        long unit = otherKey.endsWith(".hours") ? 3_600_000 : otherKey.endsWith(".minutes") ? 60_000 : 1;
        if (unit == 1 || !key.endsWith(".ms") || value == null) return value;
        return Long.toString(Math.max(-1, Long.parseLong(value.strip()) * unit));
    }

    private static String source(byte source) {
        return switch (source) {
            case TOPIC -> "topic";
            case BROKER -> "broker";
            case BROKERS -> "brokers";
            case 4 -> "file";
            case 8 -> "group";
            default -> "default";
        };
    }

    /// Applies a request such as `{"set": {"retention.ms": "1000"}}`. A null value deletes the override.
    static void change(ClusterAdmin admin, byte type, String name, JsonBody given) {
        var ops = new ArrayList<ConfigOp>();
        for (Map.Entry<String, String> each : given.texts("set").entrySet()) {
            byte op = each.getValue() == null ? ConfigOp.DELETE : ConfigOp.SET;
            ops.add(new ConfigOp(each.getKey(), op, each.getValue()));
        }
        admin.configs().alter(type, name, ops, given.flag("dry"));
    }
}
