package moldau.cli.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.fault.Malformed;
import moldau.base.os.WholeFile;
import moldau.base.settings.PropertiesText;

/// Resolves config provider placeholders in a properties file (KIP-297, KIP-421), which keep secrets out of it:
///
/// ```text
///   config.providers=file,env
///   config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
///   config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
///   ssl.key.password=${file:/etc/secrets.properties:key}
///   sasl.jaas.config=${env:JAAS}
/// ```
///
/// Kafka's three providers are built in, and no class is loaded. Values from requests are never resolved, because a
/// client could then read the node's files (T34).
public final class ConfigProviders {
    private static final String LIST = "config.providers";
    private static final String KAFKAS = "org.apache.kafka.common.config.provider.";
    private static final Pattern PLACE = Pattern.compile("\\$\\{([^}:]*):(?:([^}]*?):)?([^}:]*)}");

    private final Map<String, String> given;
    private final Map<String, String> environment;

    private ConfigProviders(Map<String, String> given, Map<String, String> environment) {
        this.given = given;
        this.environment = environment;
    }

    /// Looks up the value of `${provider:path:key}`. The path is empty if the placeholder has none.
    private interface Provider {
        String value(String path, String key);
    }

    /// Returns the settings with their placeholders resolved, and without the `config.providers` settings.
    ///
    /// @throws Failure if a provider or a referenced value is missing. The message never contains a resolved value.
    public static Map<String, String> filled(Map<String, String> given, Map<String, String> environment) {
        String names = given.getOrDefault(LIST, "").strip();
        if (names.isEmpty()) return given;
        var providers = new ConfigProviders(given, environment);
        var known = new LinkedHashMap<String, Provider>();
        for (String name : names.split("\\s*,\\s*")) known.put(name, providers.provider(name));
        var filled = new LinkedHashMap<String, String>();
        given.forEach((key, text) -> {
            if (!key.equals(LIST) && !key.startsWith(LIST + ".")) filled.put(key, fill(key, text, known));
        });
        return filled;
    }

    private static String fill(String key, String text, Map<String, Provider> known) {
        Matcher places = PLACE.matcher(text);
        var filled = new StringBuilder();
        while (places.find()) {
            Provider provider = known.get(places.group(1));
            String path = places.group(2) == null ? "" : places.group(2);
            String value = provider == null ? places.group() : provider.value(path, places.group(3));
            if (value == null) {
                throw wrong(key + " refers to " + places.group() + ", which does not exist");
            }
            places.appendReplacement(filled, Matcher.quoteReplacement(value));
        }
        return places.appendTail(filled).toString();
    }

    private Provider provider(String name) {
        String prefix = LIST + "." + name + ".";
        String type = given.getOrDefault(prefix + "class", "").strip();
        List<Path> roots = List.of(given.getOrDefault(prefix + "param.allowed.paths", "").split(",")).stream()
                .map(String::strip).filter(each -> !each.isEmpty())
                .map(each -> Path.of(each).toAbsolutePath().normalize()).toList();
        return switch (type) {
            case KAFKAS + "EnvVarConfigProvider" -> variables(prefix + "param.allowlist.pattern");
            case KAFKAS + "FileConfigProvider" -> (path, key) -> read(roots, Path.of(path),
                    bytes -> PropertiesText.parse(bytes).get(key));
            case KAFKAS + "DirectoryConfigProvider" -> (path, key) -> read(roots, Path.of(path, key),
                    bytes -> new String(bytes, StandardCharsets.UTF_8));
            default -> throw wrong(prefix + "class is " + (type.isEmpty() ? "missing" : type)
                    + "; only EnvVarConfigProvider, FileConfigProvider and DirectoryConfigProvider of " + KAFKAS
                    + "* are supported");
        };
    }

    private Provider variables(String allowlist) {
        try {
            Pattern names = Pattern.compile(given.getOrDefault(allowlist, ".*"));
            return (_, key) -> names.matcher(key).matches() ? environment.get(key) : null;
        } catch (PatternSyntaxException e) {
            throw wrong(allowlist + " is not a valid regular expression: " + e.getDescription());
        }
    }

    /// @param roots the directories that the file must be in (`allowed.paths`); empty to allow any file
    private static String read(List<Path> roots, Path file, Function<byte[], String> find) {
        Path plain = file.toAbsolutePath().normalize();
        if (!roots.isEmpty() && roots.stream().noneMatch(root -> isInside(root, plain))) return null;
        try {
            return find.apply(WholeFile.read(plain, InputLimit.SETTINGS_FILE));
        } catch (Malformed | InputLimit.Exceeded e) {
            throw wrong("cannot read the file " + plain + ", which a setting refers to: " + e.getMessage());
        } catch (IOException e) {
            throw wrong("cannot read the file " + plain + ", which a setting refers to");
        }
    }

    /// Either path may lead to the directory through a link.
    private static boolean isInside(Path root, Path file) {
        try {
            return file.startsWith(root) || file.toRealPath().startsWith(root.toRealPath());
        } catch (IOException _) {
            return false;
        }
    }

    private static Failure wrong(String why) {
        return Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS", why);
    }
}
