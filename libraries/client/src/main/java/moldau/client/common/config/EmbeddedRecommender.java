package moldau.client.common.config;

import java.util.List;
import java.util.Map;

/// Wraps the recommender of an embedded [ConfigDef], and strips the prefix from the names that it passes on.
record EmbeddedRecommender(String prefix, ConfigDef.Recommender inner) implements ConfigDef.Recommender {
    @Override
    public List<Object> validValues(String name, Map<String, Object> parsedConfig) {
        return inner.validValues(name.substring(prefix.length()), ConfigVariables.under(prefix, parsedConfig));
    }

    @Override
    public boolean visible(String name, Map<String, Object> parsedConfig) {
        return inner.visible(name.substring(prefix.length()), ConfigVariables.under(prefix, parsedConfig));
    }
}
