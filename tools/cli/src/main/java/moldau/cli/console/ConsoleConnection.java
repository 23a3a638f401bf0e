package moldau.cli.console;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.cli.options.Arguments;
import moldau.client.config.AdminSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.ProducerSettings;

/// Passes the command's connection options on to the console's clients, and to the commands that its pages offer.
final class ConsoleConnection {
    private static final String FILE = "--command-config";
    /// The console sets these itself, so that no page waits for long.
    private static final Set<String> OF_CONSOLE = Set.of("request.timeout.ms", "default.api.timeout.ms", "retries");
    private static final Pattern NOT_SECRET =
            Pattern.compile("security\\.protocol|sasl\\.mechanism|.*\\.(location|type|algorithm|class|ms)");

    private ConsoleConnection() {}

    /// Keeps only the settings that say how to connect. The file may be an application's, and with its `group.id` a
    /// search would commit that application's offsets.
    static Map<String, String> settings(Map<String, String> all) {
        var kept = new HashMap<>(all);
        kept.keySet().removeIf(key -> !isOfConnection(key));
        return kept;
    }

    private static boolean isOfConnection(String key) {
        if (AdminSettings.TABLE.has(key)) return !OF_CONSOLE.contains(key);
        // A login plug-in may have settings of its own.
        return !ConsumerSettings.TABLE.has(key) && !ProducerSettings.TABLE.has(key);
    }

    /// Returns the connection options for the commands that the console shows, with placeholders for possible secrets.
    static List<String> commandOptions(Arguments given) {
        var words = new ArrayList<>(fileOption(given));
        typedSettings(given).forEach((key, value) ->
                words.addAll(List.of("-X", key + "=" + (NOT_SECRET.matcher(key).matches() ? value : "VALUE"))));
        return words;
    }

    /// Kafka's scripts have no `-X`, so the user has to put such settings into a file.
    static List<String> scriptOptions(Arguments given) {
        return typedSettings(given).isEmpty() ? fileOption(given) : List.of(FILE, "FILE");
    }

    private static Map<String, String> typedSettings(Arguments given) {
        Map<String, String> typed = given.pairs("-X");
        typed.keySet().removeIf(key -> !isOfConnection(key) || key.equals("bootstrap.servers"));
        return typed;
    }

    private static List<String> fileOption(Arguments given) {
        return given.has(FILE) ? List.of(FILE, Path.of(given.get(FILE, "")).toAbsolutePath().toString()) : List.of();
    }
}
