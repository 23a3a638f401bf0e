package moldau.client.common.config;

import java.util.HashMap;
import java.util.Map;
import moldau.client.common.config.ConfigDef.ConfigKey;

/// Implements [ConfigDef#validateAll]. It collects the errors of all settings, and gets each setting's recommended
/// values and visibility from its recommender.
final class ConfigValidation {
    private final Map<String, ConfigKey> keys;
    private final Map<String, String> given;
    private final Map<String, Object> parsed = new HashMap<>();
    private final Map<String, ConfigValue> found = new HashMap<>();

    ConfigValidation(ConfigDef definition, Map<String, String> given) {
        this.keys = definition.configKeys();
        this.given = given;
        keys.keySet().forEach(name -> found.put(name, new ConfigValue(name)));
        for (String name : definition.undefinedDependents()) {
            var unknown = new ConfigValue(name);
            unknown.addErrorMessage(ConfigDef.undefined(name));
            unknown.visible(false);
            found.put(name, unknown);
        }
    }

    Map<String, ConfigValue> run() {
        keys.values().forEach(this::parse);
        keys.values().forEach(this::recommend);
        return found;
    }

    private void parse(ConfigKey key) {
        ConfigValue outcome = found.get(key.name);
        noting(outcome, () -> {
            if (given.containsKey(key.name)) outcome.value(ConfigDef.parseType(key.name, given.get(key.name),
                    key.type));
            else if (key.hasDefault()) outcome.value(key.defaultValue);
            else throw ConfigDef.missing(key.name);
        });
        if (key.validator != null) noting(outcome, () -> key.validator.ensureValid(key.name, outcome.value()));
        parsed.put(key.name, outcome.value());
    }

    private void recommend(ConfigKey key) {
        if (key.recommender == null) return;
        ConfigValue outcome = found.get(key.name);
        noting(outcome, () -> {
            outcome.recommendedValues(key.recommender.validValues(key.name, parsed));
            outcome.visible(key.recommender.visible(key.name, parsed));
        });
    }

    private static void noting(ConfigValue outcome, Runnable step) {
        try {
            step.run();
        } catch (ConfigException wrong) {
            outcome.addErrorMessage(wrong.getMessage());
        }
    }
}
