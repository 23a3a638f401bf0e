package moldau.cli.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;
import moldau.wire.mirror.MirrorDefinition;

/// Finds the login that the user has stored for a schema registry, in a variable or in a client's properties file.
/// Each login is stored with a URL, and goes to no other.
public final class RegistryLogins {
    static final String VARIABLE = "MOLDAU_REGISTRY";

    private static final String URL = "schema.registry.url";
    private static final String USER_INFO = "basic.auth.user.info";
    /// The settings that Confluent's serializers have for the same purpose.
    static final List<String> KEYS = List.of(URL, USER_INFO, "basic.auth.credentials.source");
    private static final List<String> FILES = List.of("--command-config", "--source-config");

    private RegistryLogins() {}

    /// Returns the URL with its stored login, or as it is if it has none.
    public static String addTo(String url, Terminal terminal, Arguments given) {
        if (url == null || url.contains("@")) return url;
        var stored = new ArrayList<>(List.of(terminal.environment().getOrDefault(VARIABLE, "")));
        for (String option : FILES) {
            if (given.grammar().has(option) && given.has(option)) {
                stored.addAll(urls(SettingsFile.read(given.get(option, ""))));
            }
        }
        return stored.stream().filter(each -> each.contains("@") && address(each).equals(address(url)))
                .findFirst().orElse(url);
    }

    private static List<String> urls(Map<String, String> settings) {
        String[] login = settings.getOrDefault(USER_INFO, "").strip().split(":", 2);
        return Stream.of(settings.getOrDefault(URL, "").strip().split("\\s*,\\s*"))
                .map(each -> login.length < 2 || each.contains("@") ? each : with(each, login[0], login[1])).toList();
    }

    static String with(String url, String user, String password) {
        int host = url.indexOf("://") + "://".length();
        return host < "://".length() ? url
                : url.substring(0, host) + encoded(user) + ":" + encoded(password) + "@" + url.substring(host);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    /// A URL without its login and its last slash.
    static Optional<String> address(String url) {
        return MirrorDefinition.addressOf(url).map(it -> it.replaceFirst("/+$", ""));
    }
}
