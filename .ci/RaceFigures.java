import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A row of the race that the README repeats.
record Headline(String section, String row) {}

/// The rows of the README's table, in their order.
static final List<Headline> HEADLINES = List.of(
        new Headline("Node", "from an empty directory to the first record"),
        new Headline("Node", "idle memory"),
        new Headline("Broker, 1 event loop", "produce 1 KB records in batches of 16 KB"),
        new Headline("Broker, 8 event loops", "produce 1 KB records in batches of 16 KB"),
        new Headline("Broker, 1 event loop", "producer to consumer, 1,000 records/s"),
        new Headline("Broker, 8 event loops", "producer to consumer, 1,000 records/s"),
        new Headline("Streams", "count in windows"));
static final String ORIGIN = "These tables were measured with ";

/// Writes the results of `moldau race` into the manual: `RaceFigures PERFORMANCE_MD BENCHMARKS_MD README_MD`.
/// Nothing is written unless all results have their place.
void main(String[] files) throws IOException {
    List<String> race = Files.readAllLines(Path.of(files[0]));
    var page = new ArrayList<>(Files.readAllLines(Path.of(files[1])));
    var readme = new ArrayList<>(Files.readAllLines(Path.of(files[2])));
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
    writeHeadlines(tableUnder(readme, "## Performance"), measured);
    Files.write(Path.of(files[1]), page);
    Files.write(Path.of(files[2]), readme);
}

/// @param older the sections that this run did not measure, because their peer is not installed
String origin(String race, List<String> older) {
    var found = Pattern.compile("`: (.+? beside Apache Kafka [^,]+),.*?loads share: (.+?)\\.\n", Pattern.DOTALL)
            .matcher(race);
    if (!found.find()) refuse("the race's results name no versions and no machine");
    return ORIGIN + found.group(1) + ", on " + found.group(2) + "."
            + (older.isEmpty() ? "" : " An earlier run measured these: " + String.join("; ", older) + ".");
}

void writeHeadlines(List<String> table, Map<String, List<String>> measured) {
    if (table.size() != HEADLINES.size() + 2) refuse("the README's table must have " + HEADLINES.size() + " rows");
    for (int i = 0; i < HEADLINES.size(); i++) {
        Headline headline = HEADLINES.get(i);
        List<String> rows = measured.getOrDefault(headline.section, List.of());
        String[] cells = cells(rows.get(lineStarting(rows, "| " + headline.row + " |")));
        String unit = " " + firstWord(cells[4]);
        table.set(i + 2, "| " + cells(table.get(i + 2))[0] + " | " + firstWord(cells[2]) + unit + " | "
                + firstWord(cells[3]) + unit + " |");
    }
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

String[] cells(String row) {
    return row.substring(1).strip().split(" *\\| *");
}

String firstWord(String cell) {
    return cell.split("[ ,]")[0];
}

void refuse(String reason) {
    System.err.println("The manual's figures were not written: " + reason + ".");
    System.exit(1);
}
