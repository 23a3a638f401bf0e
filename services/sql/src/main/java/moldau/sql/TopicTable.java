package moldau.sql;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.Spelling;
import moldau.records.format.NamedRecord;
import moldau.records.format.ValueType;
import moldau.records.json.FieldSelection;
import moldau.sql.Column.Own;
import moldau.sql.TopicSource.Slice;
import org.duckdb.DuckDBFunctions;

/// One topic as a view in DuckDB, with the records that were committed when the query began.
final class TopicTable implements AutoCloseable {
    /// A topic up to this size gets its types from all its records, whatever a query reads of them.
    private static final int SMALL_TOPIC_OFFSETS = 20_000;
    private static final int NEWEST_OFFSETS = 1_000;
    private static final int NEWEST_PARTITIONS = 8;

    final String topic;
    private final LockedDatabase database;
    private final TopicSource source;
    private final QueryNames names;
    private final List<Column> columns = new ArrayList<>();
    private final Cells cells = new Cells();
    private final TopicScan scan;
    private final TypeSurvey survey;
    private final List<Slice> whole;
    private List<Slice> slices;
    private boolean isSampled;

    /// Reads the records for their types.
    TopicTable(LockedDatabase database, TopicSource source, String topic, QueryNames names, ScanBounds bounds)
            throws SQLException {
        this.database = database;
        this.source = source;
        this.topic = topic;
        this.names = names;
        whole = source.whole(topic, bounds);
        slices = source.within(whole, bounds);
        survey = new TypeSurvey(source.values(topic), names.columns());
        if (names.columns() != FieldSelection.NONE) findTypes(bounds.rowsMax);
        addColumns();
        scan = new TopicScan(source, columns, Slice.inPieces(slices, database.threads()), bounds.timesMs,
                wanted -> new RowMaker(wanted, names, source.values(topic), cells));
        try (var builder = DuckDBFunctions.tableFunction()) {
            builder.withName(function()).withProjectionPushdown().withFunction(scan).register(database.connection());
        }
    }

    /// A large topic gets its types from its newest records and from all that the query reads, so that a query about
    /// the last hour need not read a year.
    private void findTypes(long rowsMax) {
        if (whole.stream().mapToLong(Slice::size).sum() <= SMALL_TOPIC_OFFSETS) {
            survey(whole);
        } else {
            List<Slice> heads = slices.stream().map(each -> each.first(rowsMax)).toList();
            survey(heads);
            if (survey.rows() >= rowsMax) slices = heads;
            else if (!heads.equals(slices)) survey(slices);
            survey(whole.stream().filter(each -> !slices.contains(each)).limit(NEWEST_PARTITIONS)
                    .map(each -> each.last(NEWEST_OFFSETS)).toList());
            isSampled = !slices.equals(whole);
        }
        if (survey.declared.isEmpty()) survey.declare(source.values(topic).registered());
    }

    /// Whether its types are those of only some records.
    boolean isSampled() {
        return isSampled;
    }

    void findTypesOfAllRecords() {
        survey(whole);
        columns.clear();
        addColumns();
    }

    /// Each thread takes a run of the pieces. Their findings are added in order, so the fields keep that of the log.
    private void survey(List<Slice> some) {
        List<Slice> pieces = Slice.inPieces(some, database.threads());
        int each = Math.max(1, Math.ceilDiv(pieces.size(), database.threads()));
        List<Supplier<TypeSurvey>> parts = pieces.stream().gather(Gatherers.windowFixed(each))
                .<Supplier<TypeSurvey>>map(run -> () -> surveyed(run, names.columns())).toList();
        DeepThreads.run(parts).forEach(survey::add);
    }

    private TypeSurvey surveyed(List<Slice> run, FieldSelection wanted) {
        var part = new TypeSurvey(source.values(topic), wanted);
        try (var reader = new SliceReader(source, part, new ScanBounds.Range(), new ArrayDeque<>(run))) {
            while (!reader.next().isEmpty()) {
                // The survey keeps what it learns, and its rows are empty.
            }
        }
        return part;
    }

    private void addColumns() {
        var mapping = new TypeMapping(survey);
        Map<String, SqlType.Member> fields = mapping.columns(
                Arrays.stream(Own.values()).map(each -> each.column).collect(Collectors.toSet()));
        for (Own each : Own.values()) {
            boolean isOnRequest = each == Own.HEADERS || each == Own.VALUE && !fields.isEmpty();
            if (isOnRequest && !names.mentions(each.column)) continue;
            columns.add(each.readAs(each == Own.KEY ? source.options.keyAs().apply(topic)
                    : each == Own.VALUE ? source.options.valueAs().apply(topic) : null));
        }
        fields.forEach((field, member) -> columns.add(new Column(member.name(), member.type(), field, null)));
        if (!fields.containsKey(NamedRecord.TYPE_FIELD) && needsTypeName()) {
            columns.add(new Column(NamedRecord.TYPE_FIELD, SqlType.Simple.VARCHAR, NamedRecord.TYPE_FIELD, null));
        }
        mapping.renamed.forEach((field, name) -> {
            if (!names.spells(field)) return;
            throw LockedDatabase.failure("SQL ignores letter case, so it would take " + quoted(field)
                            + " for another field of " + topic)
                    .hint("for this field, write", quoted(name));
        });
    }

    /// Without the name, a deposit and a withdrawal that have the same fields would be the same row.
    private boolean needsTypeName() {
        Set<ValueType.Struct> all = survey.declared;
        return names.mentions(NamedRecord.TYPE_FIELD) && all.stream().anyMatch(each -> each.name() != null)
                || all.stream().anyMatch(one -> all.stream().anyMatch(one::isLike));
    }

    private String function() {
        return "scan " + topic;
    }

    /// Makes the topic's name stand for its records.
    void createView() throws SQLException {
        createView(LockedDatabase.identifier(function()) + "()", _ -> false);
    }

    /// Makes it stand for a row of nulls, because DuckDB does not describe a plan that has a function of Java.
    ///
    /// @param isMarked as in [SqlType#converted]
    void createViewForPlan(Predicate<SqlType> isMarked) throws SQLException {
        var nulls = new StringJoiner(", ", "(select ", ")");
        for (int i = 0; i < columns.size(); i++) nulls.add("null::" + columns.get(i).type().carrier() + " as c" + i);
        createView(nulls.toString(), isMarked);
    }

    private void createView(String rows, Predicate<SqlType> isMarked) throws SQLException {
        var view = new StringJoiner(", ", "create or replace temporary view " + LockedDatabase.identifier(topic)
                + " as select ", " from " + rows);
        for (int i = 0; i < columns.size(); i++) {
            Column each = columns.get(i);
            view.add(each.type().converted("c" + i, isMarked) + " as " + LockedDatabase.identifier(each.name()));
        }
        database.execute(view.toString());
    }

    /// The scalar types of the fields that the query can reach, at all levels.
    Stream<SqlType> leaves() {
        return columns.stream().flatMap(each -> each.type().leaves());
    }

    /// The fields in which the query has met NaN.
    List<SqlType> withNaN() {
        return leaves().filter(cells.withNaN::contains).toList();
    }

    Set<String> withNaNInText() {
        return cells.withNaNInText;
    }

    /// The field that a misspelt name may mean, or an empty text. DuckDB cannot tell, because the view has only the
    /// fields that the query names.
    String nearestField(String name) {
        List<Slice> newest = slices.stream().limit(1).map(each -> each.last(NEWEST_OFFSETS)).toList();
        List<String> known = List.copyOf(surveyed(newest, FieldSelection.ALL).type().fields().keySet());
        return known.stream().anyMatch(name::equalsIgnoreCase) ? "" : Spelling.to(name, known);
    }

    static String quoted(String name) {
        return Printable.escape(LockedDatabase.identifier(name));
    }

    void checkReaders() {
        scan.checkReaders();
    }

    long rowBytes() {
        return scan.rowBytes();
    }

    List<String> remarks(boolean withCounts) {
        var remarks = new ArrayList<String>();
        if (withCounts) remarks.add("records read: " + scan.records());
        if (withCounts && survey.rows() > 0) remarks.add("records read for their types: " + survey.rows());
        if (scan.skipped() > 0) remarks.add("records that cannot be decoded, and are left out: " + scan.skipped());
        return remarks;
    }

    @Override
    public void close() {
        scan.close();
    }
}
