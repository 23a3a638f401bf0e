package moldau.client.common.config;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.common.config.ConfigDef.ConfigKey;

/// Writes the settings of a [ConfigDef] as pages of a manual.
final class ConfigManual {
    static final List<String> COLUMNS = List.of("Name", "Description", "Type", "Default", "Valid Values", "Importance");

    private static final String UPDATE_MODE = "Update Mode";
    private static final List<String> BYTES = List.of("byte", "kibibyte", "mebibyte", "gibibyte", "tebibyte");
    private static final List<String> TIMES = List.of("millisecond", "second", "minute", "hour", "day");

    private final ConfigDef definition;

    ConfigManual(ConfigDef definition) {
        this.definition = definition;
    }

    static String cell(ConfigKey key, String column) {
        return switch (column) {
            case "Name" -> key.name;
            case "Description" -> Objects.toString(key.documentation, "");
            case "Type" -> key.type.name().toLowerCase(Locale.ROOT);
            case "Default" -> preset(key);
            case "Valid Values" -> Objects.toString(key.validator, "");
            case "Importance" -> key.importance.name().toLowerCase(Locale.ROOT);
            default -> throw new IllegalArgumentException("The columns are " + COLUMNS + ", not " + column + ".");
        };
    }

    private static String preset(ConfigKey key) {
        if (!key.hasDefault()) return "";
        if (key.alternativeString != null) return key.alternativeString;
        if (key.defaultValue == null) return "null";
        String text = ConfigDef.convertToString(key.defaultValue, key.type);
        if (text.isEmpty()) return "\"\"";
        if (!(key.defaultValue instanceof Number number)) return text;
        if (key.name.endsWith(".bytes")) return text + inLargest(number.longValue(), BYTES, 1024, 1024, 1024, 1024);
        return key.name.endsWith(".ms") ? text + inLargest(number.longValue(), TIMES, 1000, 60, 60, 24) : text;
    }

    /// Formats the amount in the largest unit that divides it evenly, such as ` (2 hours)`. The result is empty if that
    /// is the smallest unit.
    private static String inLargest(long amount, List<String> units, int... factors) {
        int unit = 0;
        while (unit < factors.length && amount != 0 && amount % factors[unit] == 0) amount /= factors[unit++];
        return unit == 0 ? "" : " (" + amount + " " + units.get(unit) + (amount == 1 ? ")" : "s)");
    }

    private Stream<ConfigKey> shown() {
        return definition.configKeys().values().stream().filter(key -> !key.internalConfig);
    }

    /// Returns the documented settings, with the required ones first, and then by importance and name.
    private List<ConfigKey> byNeed() {
        return shown().sorted(Comparator.comparing(ConfigKey::hasDefault).thenComparing(key -> key.importance)
                .thenComparing(key -> key.name)).toList();
    }

    String htmlTable(Map<String, String> updateModes) {
        var html = new StringBuilder("<table class=\"data-table\"><tbody>\n<tr>\n");
        definition.headers().forEach(column -> html.append("<th>" + column + "</th>\n"));
        if (!updateModes.isEmpty()) html.append("<th>Dynamic " + UPDATE_MODE + "</th>\n");
        html.append("</tr>\n");
        for (ConfigKey key : byNeed()) {
            html.append("<tr>\n");
            definition.headers().forEach(column -> html.append("<td>" + definition.getConfigValue(key, column)
                    + "</td>"));
            if (!updateModes.isEmpty()) html.append("<td>" + updateModes.getOrDefault(key.name, "read-only") + "</td>");
            html.append("</tr>\n");
        }
        return html.append("</tbody></table>").toString();
    }

    String htmlList(int depth, Function<String, String> ids, Map<String, String> updateModes) {
        var html = new StringBuilder("<ul class=\"config-list\">\n");
        for (ConfigKey key : byNeed()) {
            html.append("<li>\n<h%1$d><a id=\"%3$s\"></a><a id=\"%2$s\" href=\"#%2$s\">%3$s</a></h%1$d>\n"
                    .formatted(depth, ids.apply(key.name), key.name));
            html.append("<p>" + cell(key, "Description").replace("\n", "<br>") + "</p>\n<table><tbody>\n");
            for (String column : definition.headers()) {
                if (COLUMNS.subList(0, 2).contains(column)) continue;
                html.append(row(column, definition.getConfigValue(key, column)));
            }
            if (!updateModes.isEmpty()) html.append(row(UPDATE_MODE, updateModes.getOrDefault(key.name, "read-only")));
            html.append("</tbody></table>\n</li>\n");
        }
        return html.append("</ul>\n").toString();
    }

    private static String row(String name, String value) {
        return "<tr><th>" + name + ":</th><td>" + value + "</td></tr>\n";
    }

    String rst() {
        return byNeed().stream().map(key -> rst(key) + "\n").collect(Collectors.joining());
    }

    /// Renders the settings as reStructuredText under their groups' headings, with each setting's dependents.
    String rstByGroups() {
        var text = new StringBuilder();
        String group = null;
        Comparator<ConfigKey> byGroup = Comparator.comparingInt(it -> definition.groups().indexOf(it.group));
        for (ConfigKey key : shown().sorted(byGroup
                .thenComparingInt(it -> it.orderInGroup).thenComparing(ConfigKey::hasDefault)
                .thenComparing(it -> it.importance).thenComparing(it -> it.name)).toList()) {
            if (key.group != null && !key.group.equalsIgnoreCase(group)) {
                group = key.group;
                text.append(group + "\n" + "^".repeat(group.length()) + "\n\n");
            }
            text.append(rst(key));
            if (key.dependents != null && !key.dependents.isEmpty()) {
                text.append("  * Dependents: ``" + String.join("``, ``", key.dependents) + "``\n");
            }
            text.append("\n");
        }
        return text.toString();
    }

    private String rst(ConfigKey key) {
        var text = new StringBuilder("``" + key.name + "``\n");
        cell(key, "Description").lines().filter(line -> !line.isEmpty()).forEach(line -> text.append("  " + line
                + "\n\n"));
        if (key.documentation == null) text.append("\n");
        for (String column : COLUMNS.subList(2, COLUMNS.size())) {
            String cell = definition.getConfigValue(key, column);
            if (!cell.isEmpty()) text.append("  * " + column + ": " + cell + "\n");
        }
        return text.toString();
    }
}
