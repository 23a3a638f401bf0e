package moldau.tables.columns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.records.format.Declaration;
import moldau.records.format.ValueType;
import moldau.tables.columns.Declared.Field;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// Changes a table's columns so that they hold the values of one more schema.
///
/// A new field gets a column, and a renamed one takes its column along. A column becomes wider if that lets it hold
/// both its values and the new ones. Values of another kind get a column of their own, so that a stray record cannot
/// change what queries rely on. Only in the copy of a database's table does a column take whatever type it has there.
public final class ColumnGrowth {
    /// What is nested deeper becomes JSON text.
    private static final int DEPTH_MAX = 16;
    /// Further fields get no column.
    private static final int FIELDS_MAX = 2_000;

    private final List<NestedField> top;
    private final SortedSet<Integer> jsonIds;
    private final SortedMap<Integer, ColumnNote> notes;
    private final Set<Integer> retyped = new HashSet<>();
    private final long timeMs;
    private final boolean copiesTypes;
    private boolean isWholeValue;
    private int lastId;
    private int count;
    /// How many records, lists and maps are around the current field.
    private int depth;
    /// The id of the outermost column that the current field is a part of.
    private int outermost;

    /// @param retyped the ids of the outermost columns in which a type has changed, so that their cells must be
    ///     converted
    public record Grown(TableColumns columns, List<Binding> bindings, Set<Integer> retyped) {}

    private ColumnGrowth(TableColumns before, long timeMs, boolean copiesTypes) {
        this.top = new ArrayList<>(before.top);
        this.jsonIds = new TreeSet<>(before.jsonIds);
        this.notes = new TreeMap<>(before.notes);
        this.lastId = before.lastId;
        this.count = before.schema().idToName().size();
        this.timeMs = timeMs;
        this.copiesTypes = copiesTypes;
    }

    /// @param timeMs the timestamp of a record that has these fields
    public static Grown forRecord(TableColumns before, List<Field> fields, long timeMs) {
        var growth = new ColumnGrowth(before, timeMs, false);
        return growth.grown(growth.fields(fields, growth.top));
    }

    /// As [#forRecord], for a value without fields.
    public static Grown forValue(TableColumns before, Declared value) {
        var growth = new ColumnGrowth(before, 0, false);
        growth.isWholeValue = true;
        var whole = new Field(RecordColumns.VALUE, value, Declaration.OPEN, Set.of(), null, false);
        return growth.grown(growth.fields(List.of(whole), growth.top));
    }

    /// @param columnNames by the names of the fields that have a column already
    public static Grown forSource(TableColumns before, List<Field> fields, Map<String, String> columnNames) {
        var growth = new ColumnGrowth(before, 0, true);
        var matches = new HashMap<String, NestedField>();
        columnNames.forEach((field, column) -> matches.put(field, before.find(column)));
        return growth.grown(growth.fields(fields, growth.top, matches));
    }

    /// Whether a column has exactly the type of a database's column.
    public static boolean isCopyOf(TableColumns columns, String name, Field field) {
        return forSource(columns, List.of(field), Map.of(field.name(), name)).retyped.isEmpty();
    }

    private Grown grown(List<Binding> bindings) {
        return new Grown(new TableColumns(top, lastId, jsonIds, notes), bindings, retyped);
    }

    private List<Binding> fields(List<Field> fields, List<NestedField> struct) {
        return fields(fields, struct, FieldMatching.of(fields, struct, notes, name -> nameOf(name, struct),
                (column, field) -> takes(column.fieldId(), column.type(), field.declared())));
    }

    /// @param struct is changed to hold the fields
    private List<Binding> fields(List<Field> fields, List<NestedField> struct, Map<String, NestedField> matches) {
        Set<Integer> claimed =
                matches.values().stream().map(NestedField::fieldId).collect(Collectors.toCollection(HashSet::new));
        Map<Integer, String> names = names(fields, struct, matches);
        var bindings = new ArrayList<Binding>();
        var changed = new HashMap<Integer, NestedField>();
        depth++;
        for (Field each : fields) {
            NestedField have = matches.get(each.name());
            if (have == null && count >= FIELDS_MAX) continue;
            int id = have == null ? newId() : have.fieldId();
            if (struct == top) outermost = id;
            Binding bound = bind(each, id, have == null ? null : have.type(), each.declared());
            if (have == null) {
                names.put(id, newName(bound, nameOf(each.name(), struct), names, claimed));
                claimed.add(id);
                struct.add(NestedField.optional(id, names.get(id), bound.column()));
            } else {
                changed.put(id, NestedField.from(have).withName(names.get(id)).ofType(bound.column()).build());
            }
            mark(id, each.aliases().stream().map(alias -> nameOf(alias, struct)).toList());
            if (each.number() != null) mark(id, List.of(each.number()));
            bindings.add(bound);
        }
        depth--;
        struct.replaceAll(each -> changed.getOrDefault(each.fieldId(), each));
        return bindings;
    }

    private String nameOf(String field, List<NestedField> struct) {
        return struct == top && isWholeValue ? field : RecordColumns.nameOf(field, struct == top);
    }

    /// The names of a struct's columns by their ids, after those of renamed fields have followed them.
    private Map<Integer, String> names(List<Field> fields, List<NestedField> struct, Map<String, NestedField> matches) {
        var names = new HashMap<Integer, String>();
        for (NestedField each : struct) names.put(each.fieldId(), each.name());
        List<Field> renamed = fields.stream().filter(each -> matches.get(each.name()) instanceof NestedField column
                && isRenamed(column, each, nameOf(each.name(), struct))).toList();
        for (Field each : renamed) names.remove(matches.get(each.name()).fieldId());
        for (Field each : renamed) {
            NestedField column = matches.get(each.name());
            String wanted = nameOf(each.name(), struct);
            names.put(column.fieldId(), unused(names.containsValue(wanted) ? column.name() : wanted, names));
            mark(column.fieldId(), List.of(column.name(), wanted));
            notes.computeIfPresent(column.fieldId(), (_, note) -> note.namedAt(timeMs));
        }
        return names;
    }

    /// Partitions are read in any order, so a name that is new to the table may still be the field's earlier one.
    private boolean isRenamed(NestedField column, Field field, String name) {
        ColumnNote note = notes.getOrDefault(column.fieldId(), ColumnNote.NONE);
        if (column.name().equals(name)) return false;
        if (copiesTypes) return true;
        if (note.marks().contains(name) || note.marks().contains(ColumnNote.spelling(field.name()))) return false;
        if (field.number() == null || timeMs >= note.namedMs()) return true;
        mark(column.fieldId(), List.of(name));
        return false;
    }

    /// @param claimed the ids of the columns that other fields of this schema have
    private String newName(Binding bound, String wanted, Map<Integer, String> names, Set<Integer> claimed) {
        if (bound.field().number() != null) mark(bound.id(), List.of(bound.field().number()));
        notes.computeIfPresent(bound.id(), (_, note) -> note.namedAt(timeMs));
        if (!names.containsValue(wanted)) return wanted;
        boolean isOfSibling = claimed.stream().anyMatch(each -> names.get(each).equals(wanted));
        mark(bound.id(), List.of(isOfSibling ? ColumnNote.spelling(bound.field().name()) : wanted));
        String kind = bound.isJson() ? "json" : bound.column().typeId().name().toLowerCase(Locale.ROOT);
        return unused(isOfSibling ? wanted : wanted + "_" + kind, names);
    }

    private static String unused(String wanted, Map<Integer, String> names) {
        String name = wanted;
        for (int number = 2; names.containsValue(name); number++) name = wanted + "_" + number;
        return name;
    }

    private void mark(int id, List<String> marks) {
        if (!marks.isEmpty() && !copiesTypes) notes.put(id, notes.getOrDefault(id, ColumnNote.NONE).with(marks));
    }

    private int newId() {
        count++;
        return ++lastId;
    }

    private boolean takes(int id, Type column, Declared declared) {
        return copiesTypes || jsonIds.contains(id) || switch (declared.type()) {
            case ValueType.Struct _ -> column.isStructType();
            case ValueType.ListOf _ -> column instanceof Types.ListType list
                    && takes(list.elementId(), list.elementType(), declared.element());
            case ValueType.MapOf _ -> column instanceof Types.MapType map
                    && takes(map.valueId(), map.valueType(), declared.element());
            case ValueType.Mixed _ -> declared.branches().stream().anyMatch(each -> takes(id, column, each));
            default -> ColumnTypes.common(column, declared.type()) != null;
        };
    }

    /// @param have null for a new column
    private Binding bind(Field field, int id, Type have, Declared declared) {
        boolean wasJson = copiesTypes ? jsonIds.remove(id) : jsonIds.contains(id);
        Binding bound = wasJson && !copiesTypes ? null : switch (declared.type()) {
            case ValueType.Struct _ when depth < DEPTH_MAX -> struct(field, id, have, declared);
            case ValueType.ListOf _ when depth < DEPTH_MAX -> list(field, id, have, declared);
            case ValueType.MapOf _ when depth < DEPTH_MAX -> map(field, id, have, declared);
            default -> scalar(field, id, have, declared.type());
        };
        if (bound == null) {
            jsonIds.add(id);
            bound = new Binding(field, declared.type(), id, Types.StringType.get(), true, List.of());
        }
        boolean isSame = have == null || wasJson == bound.isJson()
                && (have.isNestedType() ? have.typeId() == bound.column().typeId() : have.equals(bound.column()));
        if (!isSame) retyped.add(outermost);
        return bound;
    }

    /// Returns null if only JSON can hold the values.
    private Binding scalar(Field field, int id, Type have, ValueType declared) {
        Type column = have == null || copiesTypes && !ColumnTypes.isOf(have, declared) ? ColumnTypes.of(declared)
                : ColumnTypes.common(have, declared);
        return column == null ? null : new Binding(field, declared, id, column, false, List.of());
    }

    /// Returns null if it would have no fields, which Parquet does not allow.
    private Binding struct(Field field, int id, Type have, Declared declared) {
        var struct = new ArrayList<>(have instanceof Types.StructType it ? it.fields() : List.<NestedField>of());
        List<Binding> parts = fields(declared.fields(), struct);
        return struct.isEmpty() ? null
                : new Binding(field, declared.type(), id, Types.StructType.of(struct), false, parts);
    }

    private Binding list(Field field, int id, Type have, Declared declared) {
        Binding element = have instanceof Types.ListType it ? inside(it.elementId(), it.elementType(), declared)
                : inside(newId(), null, declared);
        return new Binding(field, declared.type(), id, Types.ListType.ofOptional(element.id(), element.column()), false,
                List.of(element));
    }

    private Binding map(Field field, int id, Type have, Declared declared) {
        int keyId = have instanceof Types.MapType it ? it.keyId() : newId();
        Binding value = have instanceof Types.MapType it ? inside(it.valueId(), it.valueType(), declared)
                : inside(newId(), null, declared);
        Type column = Types.MapType.ofOptional(keyId, value.id(), Types.StringType.get(), value.column());
        return new Binding(field, declared.type(), id, column, false, List.of(value));
    }

    private Binding inside(int id, Type have, Declared container) {
        depth++;
        Binding bound = bind(null, id, have, container.element());
        depth--;
        return bound;
    }
}
