package moldau.apply;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import moldau.wire.message.DescribeConfigsResponse;

/// The values in effect for a topic or group, now and once its own settings are removed.
final class EffectiveSettings {
    private final Supplier<String> retentionOfBrokers;
    private final SettingsOwner owner;
    private final Map<String, DescribeConfigsResponse.Config> described = new HashMap<>();

    /// @param configs the description, with synonyms
    EffectiveSettings(
            SettingsOwner owner, List<DescribeConfigsResponse.Config> configs, Supplier<String> retentionOfBrokers) {
        this.retentionOfBrokers = retentionOfBrokers;
        this.owner = owner;
        configs.forEach(each -> described.put(each.name(), each));
    }

    Set<String> names() {
        return described.keySet();
    }

    String now(String key) {
        var config = described.get(key);
        return config == null || config.value() == null ? owner.builtIn(key) : config.value();
    }

    /// Returns the value that applies once the topic's or group's override is deleted, or null if that is unknown.
    String afterReset(String key) {
        if (key.equals("retention.ms")) return retentionOfBrokers.get();
        var config = described.get(key);
        if (config == null) return owner.builtIn(key);
        return config.synonyms().stream().filter(each -> each.source() != config.configSource())
                .map(DescribeConfigsResponse.Synonym::value).filter(Objects::nonNull).findFirst()
                .orElseGet(() -> owner.builtIn(key));
    }
}
