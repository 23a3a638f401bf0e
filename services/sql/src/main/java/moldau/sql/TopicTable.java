package moldau.sql;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.Spelling;
import moldau.records.json.FieldSelection;
import moldau.sql.TopicSource.Slice;
import org.duckdb.DuckDBFunctions;

/// One topic as a view in DuckDB, with the records that were committed when the query began.
///
/// Its types are those of a sample and of all records within the query's bounds, however many of these DuckDB asks for.
/// A query first runs with the sample's types, and its scan checks them. [#settleTypes] checks the remaining records.
final class TopicTable implements AutoCloseable {
    /// A topic up to this size is its own sample.
    private static final int SMALL_TOPIC_OFFSETS = 20_000;
    private static final int SAMPLE_OFFSETS = 1_000;
    private static final int SAMPLE_PARTITIONS = 8;

    final String topic;
    private final LockedDatabase database;
    private final TopicSource source;
    private final TypeSurvey survey;
    private final List<Slice> whole;
    private ScanBounds bounds;
    private List<Slice> slices;
    private TopicColumns columns;
    /// Whether the types hold all records of the slices, and whether they hold all of the topic.
    private boolean isSettled = true;
    private boolean isComplete = true;
    private Cells cells = new Cells();
    /// That of the current run; null before it begins.
    private TopicScan scan;
    private int runs;
    private long recordsOfFormerRuns;

    /// Reads the sample.
    TopicTable(LockedDatabase database, TopicSource source, String topic, QueryNames names, ScanBounds bounds) {
        this.database = database;
        this.source = source;
        this.topic = topic;
        this.bounds = bounds;
        whole = source.whole(topic, bounds);
        slices = source.within(whole, bounds);
        FieldSelection wanted = names.columns();
        survey = new TypeSurvey(source.values(topic), wanted);
        if (wanted != FieldSelection.NONE) {
            if (whole.stream().mapToLong(Slice::size).sum() <= SMALL_TOPIC_OFFSETS) survey(whole);
            else sample();
            if (survey.declared.isEmpty()) survey.declare(survey.values.registered());
        }
        columns = new TopicColumns(survey, names, source.options);
    }

    /// The first records within the bounds, and the newest of the topic, so that a query about the last hour has
    /// columns also if that hour has no records.
    private void sample() {
        boolean hasLimit = bounds.rowsMax < Long.MAX_VALUE;
        List<Slice> heads = hasLimit ? slices.stream().map(each -> each.first(bounds.rowsMax)).toList()
                : slices.stream().limit(SAMPLE_PARTITIONS).map(each -> each.first(SAMPLE_OFFSETS)).toList();
        survey(heads);
        if (survey.rows() >= bounds.rowsMax) slices = heads;
        survey(whole.stream().filter(each -> !heads.contains(each)).limit(SAMPLE_PARTITIONS)
                .map(each -> each.last(SAMPLE_OFFSETS)).toList());
        isSettled = slices.equals(heads);
        isComplete = heads.equals(whole);
    }

    /// Whether a record within the bounds may still need other columns.
    boolean isGuessed() {
        return !isSettled || scan != null && scan.hasMisfit();
    }

    /// Whether the topic has records outside the bounds that were not read for their types.
    boolean isPartial() {
        return !isComplete && !slices.equals(whole);
    }

    /// Reads what the last run has left unchecked. The result does not depend on how far that run has come, so that
    /// `describe`, which reads nothing, finds the same types.
    ///
    /// @return whether the columns are the same as before
    boolean settleTypes() {
        if (!isGuessed()) return true;
        surveyPieces(scan == null ? pieces(slices) : pieces(slices).stream().map(scan::unread).toList());
        if (scan != null) scan.surveys().forEach(survey::add);
        isSettled = true;
        return mapColumns();
    }

    void findTypesOfAllRecords() {
        survey(whole);
        isComplete = true;
        mapColumns();
    }

    /// @return whether the columns are the same as before
    private boolean mapColumns() {
        TopicColumns before = columns;
        columns = before.by(survey);
        return columns.areLike(before);
    }

    /// Finds the slices again after the database has begun a new transaction.
    void renewBounds() throws SQLException {
        List<Slice> before = source.within(whole, bounds);
        bounds = bounds.renewed();
        List<Slice> now = source.within(whole, bounds);
        if (now.equals(before)) return;
        slices = now;
        isSettled = isComplete;
    }

    private List<Slice> pieces(List<Slice> some) {
        return Slice.inPieces(some, database.threads());
    }

    private void survey(List<Slice> some) {
        surveyPieces(pieces(some));
    }

    /// Each thread takes a run of the pieces. Their findings are added in order, so the fields keep that of the log.
    private void surveyPieces(List<Slice> pieces) {
        int each = Math.max(1, Math.ceilDiv(pieces.size(), database.threads()));
        List<Supplier<TypeSurvey>> parts = pieces.stream().gather(Gatherers.windowFixed(each))
                .map(run -> run.stream().filter(piece -> piece.size() > 0).toList()).filter(run -> !run.isEmpty())
                .<Supplier<TypeSurvey>>map(run -> () -> surveyed(run, survey.copy(source.values(topic)))).toList();
        DeepThreads.run(parts).forEach(survey::add);
    }

    private TypeSurvey surveyed(List<Slice> run, TypeSurvey part) {
        try (var reader = new SliceReader(source, part, new ArrayDeque<>(run))) {
            reader.readOn();
        }
        return part;
    }

    void forgetRun() {
        if (scan != null) recordsOfFormerRuns += scan.records();
        close();
        scan = null;
        cells = new Cells();
    }

    void checkSpellings() {
        columns.checkSpellings();
    }

    /// Makes the topic's name stand for its records, for one run.
    void createView() throws SQLException {
        var run = new RowMaker.Run(columns, bounds.timesMs, cells, !isSettled);
        scan = new TopicScan(source, columns.all, pieces(slices),
                wanted -> new RowMaker(run, wanted, survey.copy(source.values(topic))));
        String function = "scan " + ++runs + " " + topic;
        try (var builder = DuckDBFunctions.tableFunction()) {
            builder.withName(function).withProjectionPushdown().withFunction(scan).register(database.connection());
        }
        createView(columns.from(LockedDatabase.identifier(function) + "()"));
    }

    /// Makes it stand for a row of nulls, because DuckDB does not describe a plan that has a function of Java.
    ///
    /// @param isMarked as in [SqlType#inSql]
    void createViewForPlan(Predicate<SqlType> isMarked) throws SQLException {
        createView(columns.nulls(isMarked));
    }

    private void createView(String query) throws SQLException {
        database.execute("create or replace temporary view " + LockedDatabase.identifier(topic) + " as " + query);
    }

    /// The scalar types of the fields that the query can reach, at all levels.
    Stream<SqlType> leaves() {
        return columns.all.stream().flatMap(each -> each.type().leaves());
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
        List<Slice> newest = slices.stream().limit(1).map(each -> each.last(SAMPLE_OFFSETS)).toList();
        TypeSurvey all = surveyed(newest, new TypeSurvey(source.values(topic), FieldSelection.ALL));
        List<String> known = List.copyOf(all.type().fields().keySet());
        return known.stream().anyMatch(name::equalsIgnoreCase) ? "" : Spelling.to(name, known);
    }

    static String quoted(String name) {
        return Printable.escape(LockedDatabase.identifier(name));
    }

    void checkReaders() {
        if (scan != null) scan.checkReaders();
    }

    boolean hasRun() {
        return scan != null;
    }

    /// The average size of a record of the sample; 0 if the query needs none.
    long sampleBytes() {
        return survey.recordBytes();
    }

    /// The average size of the texts that the run has read of a record.
    long rowBytes() {
        return scan.rowBytes();
    }

    List<String> remarks(boolean withCounts) {
        var remarks = new ArrayList<String>();
        long forTypes = survey.rows() + recordsOfFormerRuns;
        if (withCounts) remarks.add("records read: " + scan.records());
        if (withCounts && forTypes > 0) remarks.add("records read for their types: " + forTypes);
        if (scan.skipped() > 0) remarks.add("records that cannot be decoded, and are left out: " + scan.skipped());
        return remarks;
    }

    @Override
    public void close() {
        if (scan != null) scan.close();
    }
}
