package moldau.client.common.config;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.client.common.config.provider.ConfigProvider;

/// Resolves variables of the form `${provider:path:key}` or `${provider:key}`. Unknown variables stay as they are.
public class ConfigTransformer {
    public static final Pattern DEFAULT_PATTERN = Pattern.compile("\\$\\{([^}]*?):(([^}]*?):)?([^}]*?)\\}");

    private final Map<String, ConfigProvider> providers;

    private record Place(String provider, String path) {
        static Place of(java.util.regex.MatchResult variable) {
            return new Place(variable.group(1), Objects.toString(variable.group(3), ""));
        }
    }

    public ConfigTransformer(Map<String, ConfigProvider> configProviders) {
        providers = configProviders;
    }

    /// Resolves all variables. Each provider is called once for each path.
    public ConfigTransformerResult transform(Map<String, String> configs) {
        var wanted = new HashMap<Place, Set<String>>();
        configs.values().stream().filter(Objects::nonNull).flatMap(text -> DEFAULT_PATTERN.matcher(text).results())
                .forEach(found -> wanted.computeIfAbsent(Place.of(found), _ -> new HashSet<>()).add(found.group(4)));
        var known = new HashMap<Place, Map<String, String>>();
        var ttls = new HashMap<String, Long>();
        wanted.forEach((place, keys) -> {
            ConfigProvider provider = providers.get(place.provider);
            ConfigData answer = provider == null ? null : provider.get(place.path, keys);
            if (answer == null) return;
            known.put(place, answer.data());
            if (answer.ttl() != null && answer.ttl() >= 0) ttls.put(place.path, answer.ttl());
        });
        var filled = new HashMap<String, String>();
        configs.forEach((name, text) -> filled.put(name, text == null ? null : fill(text, known)));
        return new ConfigTransformerResult(filled, ttls);
    }

    private static String fill(String text, Map<Place, Map<String, String>> known) {
        return DEFAULT_PATTERN.matcher(text).replaceAll(variable -> Matcher.quoteReplacement(Objects.toString(
                known.getOrDefault(Place.of(variable), Map.of()).get(variable.group(4)), variable.group())));
    }
}
