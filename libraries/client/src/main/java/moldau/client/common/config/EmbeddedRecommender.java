package moldau.client.common.config;

import java.util.List;
import java.util.Map;

/// Shows a recommender its settings without the prefix under which they have been embedded.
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
