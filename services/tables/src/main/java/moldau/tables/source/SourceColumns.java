package moldau.tables.source;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import moldau.tables.columns.Binding;
import moldau.tables.columns.ColumnGrowth;
import moldau.tables.columns.ColumnGrowth.Grown;
import moldau.tables.columns.Declared.Field;
import moldau.tables.columns.RecordColumns;
import moldau.tables.columns.TableColumns;
import moldau.tables.round.TableStop;
import moldau.tables.source.SourceTable.Column;
import org.apache.iceberg.types.Types.NestedField;

/// Compares the schema of a database's row with the columns of its copy.
public final class SourceColumns {
    private final TableColumns columns;
    private final SourceTable source;
    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final Map<String, Column> known = new LinkedHashMap<>();
    private final boolean keepsOrder;
    private final List<String> accepted;

    /// The copy after it has followed the database.
    ///
    /// @param added what the earlier rows have in each new column, by its id, as in [Column#fill]
    /// @param isSame whether the copy had these columns already
    public record Followed(Grown grown, SourceTable source, Map<Integer, String> added, FieldMoves moves,
            boolean isSame) {}

    /// One of the copy's columns, for a row that is older than they are.
    ///
    /// @param binding null if the row lacks it
    /// @param isCast whether the column has changed its type since
    public record Earlier(Column column, int id, Binding binding, boolean isCast) {}

    /// @param accepted the decisions of people, as in `TableProgress`
    public SourceColumns(TableColumns columns, SourceTable source, List<Field> row, boolean keepsOrder,
            List<String> accepted) {
        this.columns = columns;
        this.source = source;
        this.keepsOrder = keepsOrder;
        this.accepted = accepted;
        for (Field each : row) fields.put(each.name(), each);
        for (Column each : source.columns()) known.put(each.field(), each);
    }

    /// Takes the row's schema for the database's latest.
    ///
    /// @param fillOf as in [Column#fill]
    /// @throws TableStop if a person has to say whether a column was renamed
    public Followed follow(ChangeMark change, Function<Binding, String> fillOf) {
        Map<String, String> origins = ColumnAlignment.of(List.copyOf(known.keySet()), List.copyOf(fields.keySet()),
                keepsOrder, (gone, come) -> isRenamed(known.get(gone), fields.get(come), gone, come));
        Map<String, String> names = source.since() == null ? namesakes() : new HashMap<>();
        origins.forEach((field, origin) -> names.put(field, known.get(origin).name()));
        Set<String> dropped = dropped(names);
        Grown grown = ColumnGrowth.forSource(columns.without(dropped), List.copyOf(fields.values()), names);
        Map<Integer, String> grownNames = grown.columns().schema().idToName();
        var later = new ArrayList<Column>();
        var added = new HashMap<Integer, String>();
        for (Binding each : grown.bindings()) {
            String field = each.field().name();
            Column origin = known.get(origins.get(field));
            String fill = origin == null || grown.retyped().contains(each.id()) ? fillOf.apply(each) : origin.fill();
            if (!names.containsKey(field)) added.put(each.id(), fill);
            later.add(new Column(field, grownNames.get(each.id()), formerFields(origin, field), fill,
                    origin == null ? source.since() : origin.absentAt()));
        }
        boolean isSame = later.equals(source.columns()) && grown.retyped().isEmpty();
        return new Followed(grown, isSame ? source : source.withColumns(later, change), added,
                FieldMoves.of(known.keySet(), origins), isSame);
    }

    /// A table may have columns before it knows the database's, and nothing tells then which of them were dropped.
    private Map<String, String> namesakes() {
        var names = new HashMap<String, String>();
        for (String each : fields.keySet()) {
            String name = RecordColumns.nameOf(each, true);
            if (columns.find(name) != null && !names.containsValue(name)) names.put(each, name);
        }
        return names;
    }

    /// The columns that the database no longer has, and those whose names its new ones need.
    private Set<String> dropped(Map<String, String> kept) {
        var names = new HashSet<String>();
        for (Column each : known.values()) names.add(each.name());
        for (String each : fields.keySet()) names.add(RecordColumns.nameOf(each, true));
        names.removeAll(new HashSet<>(kept.values()));
        return names;
    }

    private static List<String> formerFields(Column origin, String field) {
        if (origin == null) return List.of();
        var former = new ArrayList<>(origin.formerFields());
        if (!origin.field().equals(field) && !former.contains(origin.field())) former.add(origin.field());
        return former;
    }

    /// Takes the row's schema for an earlier one. Its fields that have no column were dropped since.
    ///
    /// @throws TableStop if a person has to say whether a column was renamed
    public List<Earlier> earlier() {
        var byLaterName = new LinkedHashMap<String, Field>();
        for (Field each : fields.values()) {
            byLaterName.put(known.values().stream()
                    .filter(it -> it.formerFields().contains(each.name()) && !fields.containsKey(it.field()))
                    .map(Column::field).findFirst().orElse(each.name()), each);
        }
        Map<String, String> origins = ColumnAlignment.of(List.copyOf(byLaterName.keySet()), List.copyOf(known.keySet()),
                keepsOrder, (gone, come) -> isRenamed(known.get(come), byLaterName.get(gone), gone, come));
        return known.values().stream().map(each -> {
            NestedField column = columns.find(each.name());
            Field field = byLaterName.get(origins.get(each.field()));
            return field == null ? new Earlier(each, column.fieldId(), null, false) : earlier(each, column, field);
        }).toList();
    }

    private Earlier earlier(Column known, NestedField column, Field field) {
        Grown grown = ColumnGrowth.forSource(columns, List.of(field), Map.of(field.name(), column.name()));
        boolean isCast = !grown.retyped().isEmpty();
        return new Earlier(known, column.fieldId(), !isCast ? grown.bindings().getFirst()
                : new Binding(field, field.declared().type(), column.fieldId(), column.type(), false, List.of()),
                isCast);
    }

    private boolean isRenamed(Column column, Field field, String gone, String come) {
        if (!ColumnGrowth.isCopyOf(columns, column.name(), field)) return false;
        var doubt = new TableStop(TableStop.Cause.SOURCE_COLUMN, "after offset " + source.since().offset()
                + " of partition " + source.since().partition() + ", the database's column " + gone
                + " has gone, and " + come + " has come in its place with the same type");
        if (accepted.contains(doubt.signature(TableStop.RENAMED))) return true;
        if (accepted.contains(doubt.signature(TableStop.REPLACED))) return false;
        throw doubt;
    }
}
