package moldau.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.Spelling;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.sql.BoundPlan.Operation;
import moldau.sql.SqlType.SomeTimes;

/// Runs one query, as it was written, over the topics that it names. It runs with the types of a sample, and again if a
/// record needs other ones. The result is held back in a file and checked, so that a failing query prints nothing.
public final class TopicQuery implements AutoCloseable {
    private static final Pattern MISSING_FIELD =
            Pattern.compile("(?:Referenced column|Referenced table|Could not find key|column named) \"([^\"]*)");

    private final LockedDatabase database;
    private final TopicSource source;
    private final String sql;
    private final List<TopicTable> tables = new ArrayList<>();
    private SyntaxTree query;
    /// Whether a run has lacked memory. Large rows need less if DuckDB stores them before it writes them.
    private boolean isShortOfMemory;

    /// Registers a shutdown hook that deletes DuckDB's temporary files.
    public TopicQuery(TopicSource source, QueryMemory memory, String sql) {
        this.database = new LockedDatabase(memory);
        this.source = source;
        this.sql = sql;
    }

    /// @return the result, which can be read until this query is closed
    /// @throws Failure if the query fails, or its result would be wrong
    public QueryResult run(ResultForm form) {
        return DeepThreads.<QueryResult>run(List.of(() -> result(form))).getFirst();
    }

    private QueryResult result(ResultForm form) {
        try {
            query = SyntaxTree.parse(database, sql);
            openTables();
            // Types only grow, and they hold all records after the first run.
            while (true) {
                if (tryRun(form) instanceof QueryResult result) return result;
            }
        } catch (SQLException e) {
            throw explained(e);
        } finally {
            tables.forEach(TopicTable::close);
        }
    }

    /// @return null if the query has to run again
    private QueryResult tryRun(ResultForm form) throws SQLException {
        boolean isGuess = isGuessed();
        List<Operation> plan;
        QueryResult result;
        try {
            plan = checkedPlan();
            result = store(form);
        } catch (SQLException | Failure e) {
            tables.forEach(TopicTable::checkReaders);
            if (mayPassAgain(e)) return null;
            throw e;
        }
        if (!settleTypes()) return null;
        if (isGuess) checkTimeTexts();
        checkNaN(plan);
        return result;
    }

    /// A failure counts only if the query has had the types of all its records.
    private boolean mayPassAgain(Exception failure) throws SQLException {
        boolean mayNeedLess = LockedDatabase.isOutOfMemory(failure) && !isShortOfMemory;
        isShortOfMemory |= mayNeedLess;
        if (!mayNeedLess && !isGuessed()) return false;
        boolean hasRun = tables.stream().anyMatch(TopicTable::hasRun);
        database.beginAgain();
        for (TopicTable each : tables) each.renewBounds();
        // A query that has not begun may still be helped by the types of records outside its bounds.
        return !settleTypes() || mayNeedLess || !hasRun;
    }

    private boolean isGuessed() {
        return tables.stream().anyMatch(TopicTable::isGuessed);
    }

    /// @return whether all columns are the same as before
    private boolean settleTypes() {
        boolean areSame = true;
        for (TopicTable each : tables) areSame &= each.settleTypes();
        return areSame;
    }

    private List<Operation> checkedPlan() throws SQLException {
        tables.forEach(TopicTable::forgetRun);
        interpolateDecimalsAsDoubles();
        if (!isGuessed()) completeTypes();
        tables.forEach(TopicTable::checkSpellings);
        List<Operation> plan = planMarking(_ -> false);
        Refusals.check(plan);
        checkTimeTexts();
        return plan;
    }

    private void openTables() throws SQLException {
        if (query.all().anyMatch(each -> each.text("show_type").equals("SHOW_SPECIAL"))) {
            throw LockedDatabase.failure("the tables are the cluster's topics").hint("to list them", "moldau topics");
        }
        Map<String, List<SyntaxTree>> references = query.all().filter(each -> each.is("BASE_TABLE")).collect(
                Collectors.groupingBy(each -> each.text("table_name").toLowerCase(Locale.ROOT), LinkedHashMap::new,
                        Collectors.toList()));
        List<String> topics = references.isEmpty() ? List.of() : source.topics();
        var names = new QueryNames(query);
        for (List<SyntaxTree> places : references.values()) {
            String topic = topic(places, topics);
            if (topic == null) continue;
            tables.add(new TopicTable(database, source, topic, names, new ScanBounds(database, query, places)));
        }
    }

    /// @return null if the name is only that of a WITH clause
    private String topic(List<SyntaxTree> places, List<String> topics) {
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
        if (query.all().anyMatch(each -> each.parts().get("key") instanceof String it && it.equalsIgnoreCase(name))) {
            return null;
        }
        Failure failure = Failure.of(Exit.NOT_FOUND, "M-1003 UNKNOWN_TOPIC_OR_PARTITION",
                "topic '" + Printable.escape(name) + "' does not exist, or you may not describe it");
        String nearest = Spelling.to(name, topics);
        throw nearest.isEmpty() ? failure : failure.hint("did you mean", nearest);
    }

    /// DuckDB's median of the decimals 0.1 and 0.2 is 0.1. An overload gives 0.15, as PostgreSQL does. A macro takes
    /// no `filter`, `distinct` or `order by`, so a query that has them does without, and meets [Refusals].
    private void interpolateDecimalsAsDoubles() throws SQLException {
        for (var each : Refusals.INTERPOLATING.entrySet()) {
            List<SyntaxTree> calls = query.all().filter(it -> it.function().equals(each.getKey())).toList();
            boolean arePlain = calls.stream().allMatch(it -> it.child("filter").isEmpty()
                    && it.child("filter_expr").isEmpty() && !it.text("distinct").equals("true")
                    && it.child("order_bys").values("orders").isEmpty());
            if (calls.isEmpty() || !arePlain) continue;
            database.execute(("create or replace temporary macro %1$s(x%2$s) as system.main.%1$s(x%2$s),"
                    + " (x decimal(38, 18)%2$s) as system.main.%1$s(x::double%2$s)")
                    .formatted(each.getKey(), each.getValue()));
        }
    }

    private QueryResult store(ResultForm form) throws SQLException {
        for (TopicTable each : tables) each.createView();
        String rows = "from query(" + LockedDatabase.literal(sql) + ")";
        if (form == ResultForm.PARQUET) {
            new ParquetResult(database, tables).write(rows, !isShortOfMemory);
            return QueryResult.ofParquet(database);
        }
        if (!isShortOfMemory) return QueryResult.of(database, rows, form);
        QueryResult.store(database, rows);
        return QueryResult.ofStored(database, tables.stream().mapToLong(TopicTable::rowBytes).sum(), form);
    }

    /// A field may be missing within the bounds, or have only nulls there, which makes it `VARCHAR`. A query must not
    /// fail for that. A name that looks like a typing error is not worth reading a whole topic.
    private void completeTypes() throws SQLException {
        List<TopicTable> partial = tables.stream().filter(TopicTable::isPartial).toList();
        if (partial.isEmpty()) return;
        for (TopicTable each : tables) each.createViewForPlan(_ -> false);
        String cause = firstLine(BoundPlan.error(database, sql));
        Matcher missing = MISSING_FIELD.matcher(cause);
        if (missing.find() ? suggestions(missing.group(1)).isEmpty() : cause.contains("VARCHAR")) {
            partial.forEach(TopicTable::findTypesOfAllRecords);
        }
    }

    /// The fields are first tried together, because most queries only show them.
    private void checkTimeTexts() throws SQLException {
        List<SomeTimes> fields = leaves().filter(SomeTimes.class::isInstance).map(SomeTimes.class::cast).toList();
        if (fields.isEmpty()) return;
        if (!TimeTexts.mixed().areMisorderedBy(planMarking(Set.copyOf(fields)::contains))) return;
        for (SomeTimes each : fields) {
            if (!each.texts().areMisorderedBy(planMarking(each::equals))) continue;
            // The query may compare the field with one that is spelled alike.
            List<Operation> plan = planMarking(
                    type -> type.equals(each) || type instanceof SomeTimes it && it.texts().isLike(each.texts()));
            if (each.texts().areMisorderedBy(plan)) throw Refusals.ofTimeTexts(each.field());
        }
    }

    /// Only the run shows which fields have NaN. They too are first tried together.
    private void checkNaN(List<Operation> plan) throws SQLException {
        tables.forEach(table -> table.withNaNInText().forEach(each -> NaNUses.checkExtracted(each, plan)));
        List<SqlType> fields = tables.stream().flatMap(each -> each.withNaN().stream()).toList();
        if (fields.isEmpty() || !NaNUses.computes(planMarking(Set.copyOf(fields)::contains))) return;
        for (SqlType each : fields) NaNUses.checkColumn(((SqlType.Real) each).field(), planMarking(each::equals));
    }

    /// Binds the query with stand-ins for some fields' types, to see what it does with these fields. Nothing runs.
    private List<Operation> planMarking(Predicate<SqlType> isMarked) throws SQLException {
        for (TopicTable each : tables) each.createViewForPlan(isMarked);
        return BoundPlan.operations(database, sql, query);
    }

    private Stream<SqlType> leaves() {
        return tables.stream().flatMap(TopicTable::leaves);
    }

    private Failure explained(SQLException e) {
        Failure failure = database.explained(e);
        String cause = firstLine(e.getMessage());
        Matcher missing = MISSING_FIELD.matcher(cause);
        if (missing.find()) {
            suggestions(missing.group(1)).forEach(each -> failure.hint("did you mean", TopicTable.quoted(each)));
            return failure.hint("to see the columns", "describe TOPIC")
                    .hint("for a field that may be absent", "_value->>'$.NAME.PART'")
                    .hint("text needs single quotes", "country = 'DE'");
        }
        return Refusals.withCastsFor(cause, failure);
    }

    private List<String> suggestions(String misspelt) {
        return tables.stream().map(each -> each.nearestField(misspelt)).filter(each -> !each.isEmpty()).toList();
    }

    private static String firstLine(String message) {
        return message.lines().findFirst().orElse("");
    }

    /// What the user should know beside the result.
    ///
    /// @param withCounts whether to say how many records were read
    public List<String> remarks(boolean withCounts) {
        return tables.stream().flatMap(table -> table.remarks(withCounts).stream().map(it -> table.topic + ": " + it))
                .toList();
    }

    @Override
    public void close() {
        database.close();
    }
}
