package moldau.cli.session;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import moldau.base.Spelling;
import moldau.base.settings.SettingTable;
import moldau.client.config.AdminSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.ProducerSettings;

/// Warns about client settings that are misspelled or have no effect in these commands. They are not errors, because
/// properties files are shared with other programs.
public final class ClientSettings {
    private static final List<SettingTable> TABLES =
            List.of(ProducerSettings.TABLE, ConsumerSettings.TABLE, AdminSettings.TABLE);
    private static final Map<String, String> WITHOUT_EFFECT = Map.of(
            "config.providers", "values are used literally",
            "interceptor.classes", "no classes are loaded",
            "metric.reporters", "no classes are loaded",
            "transactional.id", "it does not use transactions",
            "transaction.two.phase.commit.enable", "it does not use transactions",
            "group.remote.assignor", "it uses the classic protocol, which assigns partitions on the client");

    private ClientSettings() {}

    /// Prints a warning with the prefix `kind` for each unknown or ineffective setting.
    public static void warn(PrintStream err, String kind, Map<String, String> settings) {
        for (var each : settings.entrySet()) {
            String key = each.getKey();
            String why = WITHOUT_EFFECT.get(key);
            if (why != null && !each.getValue().isBlank()) {
                err.println(kind + " " + key + " has no effect in this command: " + why);
            } else if (!RegistryLogins.KEYS.contains(key) && TABLES.stream().noneMatch(table -> table.has(key))) {
                String nearest = nearest(key);
                err.println(kind + " Unknown setting " + key
                        + (nearest.isEmpty() ? "" : ", did you mean " + nearest + "?"));
            }
        }
    }

    /// Warns about unknown properties of a line reader or a record formatter.
    public static void warn(PrintStream err, Map<String, String> properties, List<String> known) {
        for (String each : properties.keySet()) {
            if (known.contains(each)) continue;
            String nearest = Spelling.to(each, known);
            err.println("WARN Unknown property " + each + (nearest.isEmpty() ? "" : ", did you mean " + nearest + "?"));
        }
    }

    private static String nearest(String key) {
        for (SettingTable each : TABLES) if (!each.nearest(key).isEmpty()) return each.nearest(key);
        return "";
    }
}
