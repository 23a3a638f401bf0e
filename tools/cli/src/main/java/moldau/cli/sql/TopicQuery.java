package moldau.cli.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.base.Printable;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Spelling;

/// One query: finds the topics that it names, and runs it until their columns have held all that was read. The result
/// is left in a table, so that a query that fails has printed nothing.
final class TopicQuery {
    /// No topic can have this name.
    static final String RESULT = "\"the result\"";
    private static final int RUNS_MAX = 7;

    private final LockedDatabase database;
    private final TopicSource source;
    private final String sql;
    private final Map<TopicTable, TopicScan> scans = new LinkedHashMap<>();
    private SyntaxTree query;
    private int functionCount;

    TopicQuery(LockedDatabase database, TopicSource source, String sql) {
        this.database = database;
        this.source = source;
        this.sql = sql;
    }

    void run() {
        try {
            query = SyntaxTree.parse(database, sql);
            List<TopicTable> tables = tables();
            for (int run = 0; run < RUNS_MAX; run++) {
                runOnce(tables);
                if (tables.stream().noneMatch(each -> each.columns.hasWidened())) return;
            }
            throw LockedDatabase.failure("the records keep showing new fields or types; select fields by name");
        } catch (SQLException e) {
            scans.values().forEach(TopicScan::checkReaders);
            Failure failure = database.explained(e);
            scans.keySet().forEach(table -> table.columns.explainMixed(query::mentions)
                    .forEach(each -> failure.hint("in " + table.topic, each)));
            if (!e.getMessage().contains("Referenced column")) throw failure;
            throw failure.hint("to see the columns", "describe TOPIC")
                    .hint("for a field that few records have", "_value->>'NAME'")
                    .hint("text needs single quotes", "country = 'DE'");
        }
    }

    private void runOnce(List<TopicTable> tables) throws SQLException {
        scans.clear();
        try {
            for (TopicTable each : tables) scans.put(each, each.declare(database, query, "scan_" + functionCount++));
            database.execute("create or replace temporary table " + RESULT + " as from query("
                    + LockedDatabase.literal(sql) + ")");
        } finally {
            scans.values().forEach(TopicScan::close);
        }
    }

    private List<TopicTable> tables() throws SQLException {
        if (query.all().anyMatch(each -> each.text("show_type").equals("SHOW_SPECIAL"))) {
            throw LockedDatabase.failure("the tables are the cluster's topics").hint("to list them", "moldau topics");
        }
        Map<String, List<SyntaxTree>> references = query.all().filter(each -> each.is("BASE_TABLE"))
                .collect(Collectors.groupingBy(each -> each.text("table_name").toLowerCase(Locale.ROOT)));
        List<String> topics = references.isEmpty() ? List.of() : source.topics();
        var tables = new ArrayList<TopicTable>();
        for (List<SyntaxTree> places : references.values()) {
            String topic = topic(places, topics, query);
            if (topic == null) continue;
            tables.add(new TopicTable(source, topic, new ScanBounds(database, query, places), query));
        }
        return tables;
    }

    /// @return null if the name is only that of a WITH clause
    private static String topic(List<SyntaxTree> places, List<String> topics, SyntaxTree query) {
        List<String> names = places.stream().map(place -> place.child("qualified_name").values("path").stream()
                .map(String.class::cast).collect(Collectors.joining("."))).distinct().toList();
        String name = names.getFirst();
        if (!name.equals(places.getFirst().text("table_name"))) {
            throw LockedDatabase.failure("a topic name with a dot needs double quotes")
                    .hint("write", Printable.escape(LockedDatabase.identifier(name)));
        }
        if (names.size() == 1 && topics.contains(name)) return name;
        List<String> alike = topics.stream().filter(name::equalsIgnoreCase).toList();
        if (alike.size() == 1) return alike.getFirst();
        if (alike.size() > 1) {
            throw LockedDatabase.failure("SQL cannot tell the topics " + String.join(" and ", alike) + " apart");
        }
        if (query.all().anyMatch(each -> each.text("key").equalsIgnoreCase(name))) return null;
        Failure failure = Failure.of(Exit.NOT_FOUND, "M-1003 UNKNOWN_TOPIC_OR_PARTITION",
                "topic '" + Printable.escape(name) + "' does not exist, or you may not describe it");
        String nearest = Spelling.to(name, topics);
        throw nearest.isEmpty() ? failure : failure.hint("did you mean", nearest);
    }

    /// About how large a row of the result is, if it has all that was read of a record of each topic.
    long rowBytes() {
        return scans.values().stream().mapToLong(TopicScan::rowBytes).sum();
    }

    /// What the user should know beside the result.
    List<String> remarks(boolean withCounts) {
        var remarks = new ArrayList<String>();
        scans.forEach((table, scan) -> {
            if (withCounts) remarks.add(table.topic + ": records read: " + scan.records());
            if (scan.unstructured() > 0) {
                remarks.add(table.topic + ": values that are not JSON objects and cannot be decoded to one: "
                        + scan.unstructured() + "; their fields are NULL, and _value has their text");
            }
            Predicate<String> isUsed = field -> scan.used().stream().anyMatch(each -> each.name().equals(field));
            table.columns.explainMixed(isUsed).forEach(each -> remarks.add(table.topic + ": " + each));
            table.columns.explainInexact(isUsed).forEach(each -> remarks.add(table.topic + ": " + each));
            table.remarks(scan).forEach(each -> remarks.add(table.topic + ": " + each));
            if (scan.deleted() > 0) {
                remarks.add(table.topic + ": offsets that were deleted while the query ran, and are missing from its"
                        + " result: " + scan.deleted());
            }
            if (table.columns.isCut()) {
                remarks.add(table.topic + ": only the first " + TopicColumns.FIELDS_MAX + " fields are columns");
            }
        });
        return remarks;
    }
}
