import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

static final String ORIGIN = "These tables were measured with ";

/// Writes the results of `moldau race` into the manual: `RaceFigures PERFORMANCE_MD BENCHMARKS_MD`.
/// Nothing is written unless all results have their place.
void main(String[] files) throws IOException {
    List<String> race = Files.readAllLines(Path.of(files[0]));
    var page = new ArrayList<>(Files.readAllLines(Path.of(files[1])));
    Map<String, List<String>> measured = tables(race, "## ");
    Map<String, List<String>> printed = tables(page, "### ");
    for (String section : measured.keySet()) {
        if (!printed.containsKey(section)) refuse(files[1] + " has no table under the heading '### " + section + "'");
        List<String> table = tableUnder(page, "### " + section);
        table.clear();
        table.addAll(measured.get(section));
    }
    var older = new ArrayList<>(printed.keySet());
    older.removeAll(measured.keySet());
    page.set(lineStarting(page, ORIGIN), origin(String.join("\n", race), older));
    Files.write(Path.of(files[1]), page);
}

/// @param older the sections that this run did not measure, because their peer is not installed
String origin(String race, List<String> older) {
    var found = Pattern.compile("`: (.+? beside Apache Kafka [^,]+),.*?loads share: (.+?)\\.\n", Pattern.DOTALL)
            .matcher(race);
    if (!found.find()) refuse("the race's results name no versions and no machine");
    return ORIGIN + found.group(1) + ", on " + found.group(2) + "."
            + (older.isEmpty() ? "" : " An earlier run measured these: " + String.join("; ", older) + ".");
}

/// Returns a copy of the first table under each heading of one level.
Map<String, List<String>> tables(List<String> lines, String level) {
    var tables = new LinkedHashMap<String, List<String>>();
    for (String line : lines) {
        List<String> table = line.startsWith(level) ? tableUnder(lines, line) : List.of();
        if (!table.isEmpty()) tables.put(line.substring(level.length()), List.copyOf(table));
    }
    return tables;
}

/// Returns a view of the lines, which is empty if the next heading comes before a table.
List<String> tableUnder(List<String> lines, String heading) {
    if (!lines.contains(heading)) refuse("there is no heading '" + heading + "'");
    int from = lines.indexOf(heading) + 1;
    while (from < lines.size() && !lines.get(from).startsWith("|") && !lines.get(from).startsWith("#")) from++;
    int to = from;
    while (to < lines.size() && lines.get(to).startsWith("|")) to++;
    return lines.subList(from, to);
}

int lineStarting(List<String> lines, String start) {
    for (int i = 0; i < lines.size(); i++) {
        if (lines.get(i).startsWith(start)) return i;
    }
    refuse("no line begins with '" + start + "'");
    return -1;
}

void refuse(String reason) {
    System.err.println("The manual's figures were not written: " + reason + ".");
    System.exit(1);
}
