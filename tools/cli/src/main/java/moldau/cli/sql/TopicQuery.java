package moldau.cli.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.Spelling;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.records.format.TypeNames;

/// Runs one query over the topics that it names, and repeats it until no record has required a wider column type. The
/// result is stored in a table, so that a failing query prints nothing.
///
/// A query gets its meaning while it is bound. Once it has run on a record, any failure is final, except for a lack of
/// memory.
final class TopicQuery {
    /// The name of the result table. It contains a space, so it cannot collide with a topic.
    static final String RESULT = "\"the result\"";
    private static final int RUNS_MAX = 7;
    private static final String UNKNOWN_COLUMN = "Referenced column";
    /// What DuckDB says about a nested field that the sample lacks, or that has only nulls there and so is text.
    private static final Pattern MISSING_FIELD = Pattern.compile("Could not find key|Cannot extract field");
    private static final Pattern MISSING_PART = Pattern.compile(MISSING_FIELD + "|VARCHAR");

    private final LockedDatabase database;
    private final TopicSource source;
    private final String sql;
    private final Map<TopicTable, TopicScan> scans = new LinkedHashMap<>();
    private final boolean isForParquet;
    private final Typing typing;
    private final boolean printsJson;
    /// Why the query does not bind with the usual types, if it has the meaning of 0.5.0 for that reason; else null.
    private Failure refusal;
    private boolean hasRun;
    private TimeNotices times;
    private SyntaxTree written;
    /// The query as it was written, or with the casts of [NumbersAsText].
    private SyntaxTree query;
    private List<FieldUse> uses;
    private ListSubscripts subscripts;
    private int functionCount;

    /// @param format of the result. Parquet keeps the types, and the others are texts.
    TopicQuery(LockedDatabase database, TopicSource source, String sql, String format, ScriptRelease release) {
        this.database = database;
        this.source = source;
        this.sql = sql;
        this.isForParquet = format.equals("parquet");
        this.printsJson = format.equals("json");
        this.typing = new Typing(release);
    }

    void run() {
        try {
            written = SyntaxTree.parse(database, sql);
            query = written;
            uses = usesOf(query);
            while (!attempt()) database.startOver();
        } catch (SQLException e) {
            throw refusal != null && isOfBinding(e) ? refusal : explained(e);
        }
    }

    private Failure explained(SQLException e) {
        Failure failure = database.explained(e);
        scans.keySet().forEach(table -> table.explainTypes(query::mentions)
                .forEach(each -> failure.hint("in " + table.topic, each)));
        if (!e.getMessage().contains(UNKNOWN_COLUMN)) return failure;
        return failure.hint("to see the columns", "describe TOPIC")
                .hint("for a field that few records have", "_value->>'NAME'")
                .hint("text needs single quotes", "country = 'DE'");
    }

    /// @return false if the query does not fit the columns' types, and the next attempt will have other ones
    private boolean attempt() throws SQLException {
        List<TopicTable> tables = tables();
        try {
            for (int run = 0; run < RUNS_MAX; run++) {
                runOnce(tables);
                hasRun = true;
                if (tables.stream().noneMatch(each -> each.columns.hasWidened())) return true;
            }
        } catch (SQLException e) {
            scans.values().forEach(TopicScan::checkReaders);
            if (LockedDatabase.isOutOfMemory(e) && saveMemory(tables)) return false;
            if (hasRun || !isOfBinding(e) || e.getMessage().contains(UNKNOWN_COLUMN)) throw e;
            if (reconsider(tables, e.getMessage()) || castNumbers(tables)) return false;
            if (chooseJson(tables, explained(e))) return false;
            throw e;
        }
        throw LockedDatabase.failure("the records keep showing new fields or types; select fields by name");
    }

    private static boolean isOfBinding(SQLException e) {
        return e.getMessage().startsWith("Binder Error");
    }

    private static Stream<SqlType> columnTypes(List<TopicTable> tables, Predicate<String> name) {
        return tables.stream().flatMap(each -> each.viewColumns().stream()).filter(each -> name.test(each.name()))
                .map(each -> each.origin().type());
    }

    private boolean saveMemory(List<TopicTable> tables) {
        if (typing.savesMemory || !isForParquet || !parquet(tables).isWide()) return false;
        typing.savesMemory = columnTypes(tables, name -> !query.mentions(name)).anyMatch(SqlType::isNested);
        return typing.savesMemory;
    }

    private ParquetResult parquet(List<TopicTable> tables) {
        return new ParquetResult(database,
                columnTypes(tables, name -> !FieldUse.of(name, uses).isEmpty()).mapToLong(SqlType::size).sum());
    }

    /// @return whether the next attempt has casts that make texts of nested numbers
    private boolean castNumbers(List<TopicTable> tables) throws SQLException {
        if (typing.release != ScriptRelease.UNNAMED || query != written) return false;
        if (new JsonMeaning(usesAsJson(written), tables).applies()) return false;
        database.startOver();
        SyntaxTree cast = new NumbersAsText(written, tables, false).cast(database);
        if (cast.equals(written)) return false;
        query = cast;
        uses = usesOf(query);
        return true;
    }

    private List<FieldUse> usesOf(SyntaxTree statement) {
        return FieldUses.in(statement, isForParquet ? FieldUse.Kind.TYPED : FieldUse.Kind.TEXT);
    }

    private List<FieldUse> usesAsJson(SyntaxTree statement) {
        return FieldUses.asJson(statement, printsJson ? FieldUse.Kind.JSON : FieldUse.Kind.SHOWN);
    }

    /// Gives the meaning of 0.5.0 to a query that was evidently written for it, unless that could change its result.
    ///
    /// @param why it does not bind with the usual types
    /// @throws Failure that shows how to write the query, if it seems to expect texts or JSON
    private boolean chooseJson(List<TopicTable> tables, Failure why) throws SQLException {
        if (typing.release == ScriptRelease.UP_TO_0_5) return false;
        SyntaxTree statement = written;
        if (query != written) {
            database.startOver();
            statement = new NumbersAsText(written, tables, true).cast(database);
        }
        List<FieldUse> asJson = usesAsJson(statement);
        var meaning = new JsonMeaning(asJson, tables);
        boolean mayChoose = typing.release == ScriptRelease.UNNAMED;
        if (mayChoose && meaning.applies()) {
            // The judgement must hold for all records, and not only for the sample.
            tables.forEach(TopicTable::survey);
            meaning = new JsonMeaning(asJson, tables);
        }
        if (!mayChoose || !meaning.applies()) {
            if (meaning.advice() == null) return false;
            throw why.hint("for the text of a nested value", meaning.advice())
                    .hint("for a query of 0.5.0", ScriptRelease.VARIABLE + "=0.5.0. " + ColumnViews.AS_JSON);
        }
        query = statement;
        uses = usesOf(query);
        typing.release = ScriptRelease.UP_TO_0_5;
        typing.inferred.clear();
        typing.surveyed.clear();
        refusal = why;
        return true;
    }

    /// After a type error, changes how the column types are found, in case the query is right and the types are not.
    ///
    /// @return false if there is nothing left to try
    private boolean reconsider(List<TopicTable> tables, String error) {
        for (TopicTable table : tables) {
            Set<String> texts = table.fieldsIn(query).filter(table.columns::isDeclaredText)
                    .filter(each -> FieldUse.of(each, uses).contains(FieldUse.whole(FieldUse.Kind.TYPED)))
                    .filter(each -> !query.onlyShows(each)).collect(Collectors.toSet());
            if (error.contains("VARCHAR") && !texts.isEmpty()
                    && typing.inferred.putIfAbsent(table.topic, texts) == null) {
                return true;
            }
            if (MISSING_PART.matcher(error).find() && table.fieldsIn(query).anyMatch(table.columns::mayHaveMore)
                    && typing.surveyed.add(table.topic)) {
                return true;
            }
        }
        // In release 0.6.0, a field that no record has was an error.
        if (typing.release == ScriptRelease.OF_0_6) return false;
        if (typing.addsMissingFields || !MISSING_FIELD.matcher(error).find()) return false;
        typing.addsMissingFields = true;
        return true;
    }

    private void runOnce(List<TopicTable> tables) throws SQLException {
        scans.clear();
        subscripts = new ListSubscripts(typing.release);
        try {
            for (TopicTable each : tables) {
                var views = new ColumnViews(query, uses, subscripts, typing);
                scans.put(each, each.declare(database, query, views, "scan_" + functionCount++));
            }
            times = new TimeNotices(database, "no_time_" + functionCount++);
            SyntaxTree withTimes = typing.release == ScriptRelease.UP_TO_0_5 ? query
                    : TimeRewriting.of(query, tables, database, times);
            SyntaxTree rewritten = subscripts.adjusted(database, withTimes);
            String text = rewritten.equals(written) ? sql : rewritten.asStatement(database);
            store("from query(" + LockedDatabase.literal(text) + ")", tables);
        } finally {
            scans.values().forEach(TopicScan::close);
        }
    }

    private void store(String rows, List<TopicTable> tables) throws SQLException {
        if (isForParquet && (parquet(tables).isWide() || typing.savesMemory)) {
            parquet(tables).writeQuery(rows);
            return;
        }
        database.execute("create or replace temporary table " + RESULT + " as " + rows);
        if (isForParquet && tables.stream().noneMatch(each -> each.columns.hasWidened())) {
            parquet(tables).writeTable(RESULT, rowBytes());
        }
    }

    private boolean asksForTypeNames() {
        return query.mentions(TypeNames.FIELD) || query.all().map(SyntaxTree::string).anyMatch(TypeNames.FIELD::equals);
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
            var bounds = new ScanBounds(database, query, places);
            tables.add(new TopicTable(source, topic, bounds, new StructPruning(query), typing, asksForTypeNames()));
            if (typing.surveyed.contains(topic)) tables.getLast().survey();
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

    /// Whether the query has read structs, lists or maps from a topic.
    boolean hasNestedFields() {
        return scans.values().stream().flatMap(each -> each.used().stream()).anyMatch(each -> each.type().isNested());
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
            for (TopicColumns.Column each : scan.used()) {
                if (!typing.inferredIn(table.topic).contains(each.name())) continue;
                if (each.type() instanceof ColumnType type && type.isText()) continue;
                remarks.add(table.topic + ": " + ColumnViews.quoted(each.name()) + " is text by its schema, and is read"
                        + " as " + each.type().sql() + " because the query computes with it");
            }
            table.remarks(scan).forEach(each -> remarks.add(table.topic + ": " + each));
            if (scan.deleted() > 0) {
                remarks.add(table.topic + ": offsets that were deleted while the query ran, and are missing from its"
                        + " result: " + scan.deleted());
            }
            if (table.columns.isCut()) {
                remarks.add(table.topic + ": only the first " + TopicColumns.FIELDS_MAX + " fields are columns");
            }
        });
        remarks.addAll(times.all());
        if (typing.savesMemory) {
            remarks.add("the nested columns that the query does not name are JSON, because they have too many fields"
                    + " for its memory; to keep their types, select fewer columns or raise " + QueryMemory.OPTION);
        }
        if (refusal != null) {
            remarks.add("the query ran as with " + ScriptRelease.VARIABLE + "=0.5.0, where nested fields are JSON. "
                    + ColumnViews.AS_JSON + ". With the usual types it failed: "
                    + refusal.getMessage().lines().findFirst().orElse(""));
        }
        subscripts.remark().ifPresent(remarks::add);
        return remarks;
    }
}
