package moldau.cli.sql;

import static moldau.cli.sql.ColumnViews.quoted;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.cli.sql.TopicColumns.Column;
import moldau.cli.sql.TopicColumns.Own;
import moldau.cli.sql.TopicSource.Slice;
import moldau.records.format.DataType;
import moldau.records.json.FieldSelection;
import org.duckdb.DuckDBFunctions;

/// One topic as a view in DuckDB, with the records that were committed when the query began.
final class TopicTable {
    private static final int SAMPLE_OFFSETS = 1_000;
    private static final int FIRST_OFFSETS = 20;
    private static final int SAMPLE_PARTITIONS = 8;

    final String topic;
    final TopicColumns columns;
    private final TopicSource source;
    private final ScanBounds bounds;
    private final List<Slice> slices;
    private final List<Slice> undecided;
    private final RecordTypes types;
    private final StructPruning pruning;
    /// The SQL name of each column in the most recently created view.
    private final Map<Column, String> names = new LinkedHashMap<>();
    private final List<NameScope.Named> viewColumns = new ArrayList<>();
    private final List<Slice> sample = new ArrayList<>();
    private final Map<List<String>, SqlType> sampledTypes = new HashMap<>();
    private ColumnViews views;

    /// @param namesAllTypes whether the query asks for the names of the records' types
    TopicTable(TopicSource source, String topic, ScanBounds bounds, StructPruning pruning, Typing typing,
            boolean namesAllTypes) {
        this.pruning = pruning;
        this.source = source;
        this.topic = topic;
        this.bounds = bounds;
        this.columns = source.columns(topic, typing.inferredIn(topic), typing.release);
        this.types = new RecordTypes(topic, columns, source.latestSchemas(), namesAllTypes, typing.release);
        TopicSource.Extent whole = source.whole(topic);
        this.slices = source.within(whole.decided(), bounds);
        this.undecided = whole.undecided().stream().filter(each ->
                bounds.partitions.contains(each.partition().partition()) && each.from() <= bounds.offsets.most)
                .toList();
        chooseSample(whole.decided());
        learnSample();
        if (columns.nestsJson) return;
        // The topic's schema also counts if the topic is empty, or its records are plain JSON.
        DataType registered = types.hasSeenSchema() || !source.decoder(topic).valueAs().followsSchemas()
                ? DataType.Simple.ANY : types.ofLatest(null);
        if (registered != DataType.Simple.ANY) {
            types.assume(registered);
            learnSample();
        }
    }

    /// The sample has the first records that the query reads, and the topic's newest ones.
    private void chooseSample(List<Slice> whole) {
        slices.stream().limit(SAMPLE_PARTITIONS).forEach(each -> sample.add(
                new Slice(each.partition(), each.from(), Math.min(each.to(), each.from() + SAMPLE_OFFSETS))));
        whole.stream().limit(SAMPLE_PARTITIONS).filter(each -> !sample.contains(each)).forEach(each -> sample.add(
                new Slice(each.partition(), Math.max(each.from(), each.to() - SAMPLE_OFFSETS), each.to())));
    }

    private List<Slice> firstOfSample() {
        return sample.stream().limit(1).map(first ->
                new Slice(first.partition(), first.from(), Math.min(first.to(), first.from() + FIRST_OFFSETS)))
                .toList();
    }

    private void learnSample() {
        // Infer the columns from a few records first, so that most of the sample can then take the fast path.
        learn(firstOfSample(), columns, types, FieldSelection.ALL);
        learn(sample, columns, types, pruning.columns());
    }

    /// The type that the sample's values of a field would have without a schema. It shows whether strings are times.
    ///
    /// @param path as in [Origin]
    SqlType sampledType(List<String> path) {
        return sampledTypes.computeIfAbsent(path, _ -> {
            TopicColumns found = source.columns(topic, Set.of(path.getFirst()), ScriptRelease.LATER);
            var itsTypes = new RecordTypes(topic, found, types.latest, false, ScriptRelease.LATER);
            FieldSelection column = FieldSelection.ALL.within(path.getFirst());
            learn(firstOfSample(), found, itsTypes, column);
            if (!(found.typeAt(path) instanceof ColumnType type && type.isText())) {
                learn(sample, found, itsTypes, column);
            }
            return found.typeAt(path);
        });
    }

    /// The fields as the records have them, whatever a view makes of them, by their names in SQL.
    Map<String, Origin> fields() {
        var fields = new LinkedHashMap<String, Origin>();
        var taken = new HashSet<String>();
        for (Column each : columns.fix()) {
            String name = StructType.freeName(each.name(), taken);
            if (each.own() != null) continue;
            DataType declared = types.declared().field(each.name());
            fields.put(name, Origin.ofField(each.type(), declared, this, List.of(each.name())));
        }
        return fields;
    }

    /// The columns of the most recently created view.
    List<NameScope.Named> viewColumns() {
        return viewColumns;
    }

    /// Learns the fields from all records that the query reads.
    void survey() {
        learn(slices, columns, types, pruning.columns());
    }

    /// Returns the fields of the current view that the query mentions.
    Stream<String> fieldsIn(SyntaxTree query) {
        return names.keySet().stream().filter(each -> each.own() == null && query.mentions(names.get(each)))
                .map(Column::name);
    }

    private void learn(Collection<Slice> some, TopicColumns found, RecordTypes itsTypes, FieldSelection decoded) {
        if (some.isEmpty()) return;
        List<Column> known = found.fix().stream().filter(each -> each.own() == null).toList();
        var fields = new FieldReader(found, known, known.stream().map(Column::name).collect(Collectors.toSet()));
        var maker = new RowMaker(known, fields, new ScanBounds.Range(), source.decoder(topic), itsTypes);
        try (var reader = new SliceReader(source, maker.decoding(decoded), new ArrayDeque<>(some))) {
            while (!reader.next().isEmpty()) {
                // The rows are discarded. Reading them records their fields as a side effect.
            }
        }
    }

    /// Creates or replaces the view, with the columns as they are known now.
    ///
    /// @param function a name that no function has yet
    TopicScan declare(LockedDatabase database, SyntaxTree query, ColumnViews chosen, String function)
            throws SQLException {
        views = chosen;
        names.clear();
        viewColumns.clear();
        DataType declared = types.declared();
        var taken = new HashSet<String>();
        for (Column each : columns.fix()) {
            String name = StructType.freeName(each.name(), taken);
            DataType type = declared.field(each.name());
            names.put(each.own() == null ? pruning.of(views.of(each, name, type), name, type) : each, name);
        }
        List<Column> all = List.copyOf(names.keySet());
        Set<String> fields =
                all.stream().filter(each -> each.own() == null).map(Column::name).collect(Collectors.toSet());
        Set<String> expected = views.usesAllColumns() ? fields : null;
        var scan = new TopicScan(source, all, slices, database.threads(), wanted -> new RowMaker(wanted,
                new FieldReader(columns, wanted, expected), bounds.timesMs, source.decoder(topic), types));
        try (var builder = DuckDBFunctions.tableFunction()) {
            builder.withName(function).withProjectionPushdown().withFunction(scan).register(database.connection());
        }
        var selected = new ArrayList<String>();
        for (int i = 0; i < all.size(); i++) {
            Column each = all.get(i);
            String name = names.get(each);
            boolean isOnRequest = each.own() == Own.HEADERS || each.own() == Own.VALUE && !fields.isEmpty();
            if (isOnRequest && !query.mentions(name)) continue;
            viewColumns.add(NameScope.Named.of(topic, name, Origin.ofField(each.type(),
                    each.own() == null ? declared.field(each.name()) : DataType.Simple.ANY, this,
                    List.of(each.name()))));
            selected.add(each.type().converted("c" + i) + " as " + LockedDatabase.identifier(name));
        }
        database.execute("create or replace temporary view " + LockedDatabase.identifier(topic) + " as select "
                + String.join(", ", selected) + " from " + function + "()");
        return scan;
    }

    /// Says where the view may not show what the user expects of it.
    List<String> remarks(TopicScan scan) {
        Set<String> used = scan.used().stream().map(names::get).collect(Collectors.toSet());
        var remarks = new ArrayList<>(explainTypes(used::contains));
        if (!undecided.isEmpty()) {
            remarks.add("offsets that are missing from the result, because an open transaction holds them back: "
                    + undecided.stream().mapToLong(Slice::size).sum() + "; the first is " + undecided.getFirst().from()
                    + " in partition " + undecided.getFirst().partition().partition());
        }
        names.forEach((column, name) -> {
            List<Column> alike = names.keySet().stream()
                    .filter(each -> each.name().equalsIgnoreCase(column.name())).toList();
            if (alike.getFirst().equals(column) || alike.stream().noneMatch(scan.used()::contains)) return;
            remarks.add("SQL cannot tell " + quoted(alike.getFirst().name()) + " from the field "
                    + quoted(column.name()) + ", so that field is the column " + quoted(name));
        });
        scan.withNaN().stream().map(names::get).sorted().forEach(each -> remarks.add(NaNCells.remark(each)));
        if (types.hasSeenSchema() && types.latest.remark() != null) remarks.add(types.latest.remark());
        if (scan.isDeniedSchemas()) {
            remarks.add("keys or values of 8 or 16 bytes are not decoded, because you may not read schemas");
        }
        if (scan.misfits() > 0) {
            remarks.add("keys or values that are NULL, because they are not what --key-as or --value-as says: "
                    + scan.misfits());
        }
        return remarks;
    }

    /// Says which of these columns have another type than the user may expect.
    List<String> explainTypes(Predicate<String> isUsed) {
        return views.remarks(isUsed);
    }
}
