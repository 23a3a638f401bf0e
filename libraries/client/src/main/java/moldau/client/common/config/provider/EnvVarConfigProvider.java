package moldau.client.common.config.provider;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import moldau.client.common.config.ConfigData;
import moldau.client.common.config.ConfigException;

/// Values from the environment: `${env:PASSWORD}`.
public class EnvVarConfigProvider implements ConfigProvider {
    public static final String ALLOWLIST_PATTERN_CONFIG = "allowlist.pattern";
    public static final String ALLOWLIST_PATTERN_CONFIG_DOC =
            "A regular expression for the variables that may be read.";

    private final Map<String, String> environment;
    private volatile Predicate<String> permitted = _ -> true;

    public EnvVarConfigProvider() {
        this(System.getenv());
    }

    public EnvVarConfigProvider(Map<String, String> envVarsAsArgument) {
        environment = envVarsAsArgument;
    }

    @Override
    public void configure(Map<String, ?> configs) {
        permitted = Pattern.compile(Objects.toString(configs.get(ALLOWLIST_PATTERN_CONFIG), ".*")).asMatchPredicate();
    }

    @Override
    public ConfigData get(String path) {
        return get(path, null);
    }

    /// Returns the values of these variables, or of all if `keys` is null.
    @Override
    public ConfigData get(String path, Set<String> keys) {
        if (path != null && !path.isEmpty()) {
            throw new ConfigException("The environment has no paths: write ${provider:NAME}, without " + path + ".");
        }
        var values = new HashMap<>(environment);
        values.keySet().removeIf(name -> !permitted.test(name) || keys != null && !keys.contains(name));
        return new ConfigData(values);
    }

    @Override
    public void close() throws IOException {
    }
}
