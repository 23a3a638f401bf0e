package moldau.client.admin;

import java.util.ArrayList;
import java.util.List;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DescribeConfigsResponse;

/// Converts the configs in brokers' responses to the admin API's [Config].
final class ConfigViews {
    private ConfigViews() {}

    static Config of(List<DescribeConfigsResponse.Config> heard, DescribeConfigsOptions options) {
        var entries = new ArrayList<ConfigEntry>();
        for (var each : heard) {
            var synonyms = new ArrayList<ConfigEntry.ConfigSynonym>();
            for (var other : options.includeSynonyms() ? each.synonyms()
                    : List.<DescribeConfigsResponse.Synonym>of()) {
                synonyms.add(new ConfigEntry.ConfigSynonym(
                        other.name(), other.value(), ConfigEntry.ConfigSource.of(other.source())));
            }
            entries.add(new ConfigEntry(each.name(), each.value(), ConfigEntry.ConfigSource.of(each.configSource()),
                    each.isSensitive(), each.readOnly(), List.copyOf(synonyms),
                    ConfigEntry.ConfigType.of(each.configType()),
                    options.includeDocumentation() ? each.documentation() : null));
        }
        return new Config(entries);
    }

    /// Returns the configs of a newly created topic.
    static Config of(CreateTopicsResponse.Topic topic) {
        var entries = new ArrayList<ConfigEntry>();
        for (var each : topic.configs() == null ? List.<CreateTopicsResponse.Config>of() : topic.configs()) {
            entries.add(new ConfigEntry(each.name(), each.value(), ConfigEntry.ConfigSource.of(each.configSource()),
                    each.isSensitive(), each.readOnly(), List.of(), ConfigEntry.ConfigType.UNKNOWN, null));
        }
        return new Config(entries);
    }
}
