package moldau.tables.rows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.records.format.ValueType;
import moldau.tables.round.TableStop;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// A table's columns, which grow with the schemas of its records. They are only added or widened, at every depth.
public final class TableColumns {
    private static final String JSON_COLUMNS = "moldau.json-columns";
    /// What is nested deeper becomes JSON text.
    private static final int DEPTH_MAX = 16;
    private static final int FIELDS_MAX = 2_000;

    private Types.StructType columns;
    private int lastId;
    /// The ids of the strings that hold JSON text, which any later type fits.
    private SortedSet<Integer> jsonIds = new TreeSet<>();

    /// How one field of a decoded record gets into its column.
    ///
    /// @param start begins the field in a `RowFile`
    record FieldCell(String field, int id, byte[] start, Cell cell) {
        void write(Object value, RowFile out) {
            if (value == null) return;
            out.put(start);
            cell.writeAny(value, out);
        }
    }

    private record Bound(Type type, Cell cell) {}

    public TableColumns(Schema schema, int lastId, Map<String, String> properties) {
        this.columns = schema.asStruct();
        this.lastId = lastId;
        for (String each : properties.getOrDefault(JSON_COLUMNS, "").split(",")) {
            if (!each.isEmpty()) jsonIds.add(Integer.valueOf(each));
        }
    }

    public Schema schema() {
        return new Schema(columns.fields());
    }

    public Map<String, String> properties() {
        return Map.of(JSON_COLUMNS, jsonIds.stream().map(Object::toString).collect(Collectors.joining(",")));
    }

    /// Whether a schema has given the table columns for its fields.
    boolean hasFields() {
        return columns.fields().stream()
                .anyMatch(each -> !RecordColumns.has(each.name()) && !each.name().equals(RecordColumns.VALUE));
    }

    /// Gives each field of a record a column. Nothing changes if it throws.
    ///
    /// @throws TableStop if a column cannot take its field
    List<FieldCell> bind(ValueType.Struct record) {
        return new Growth().commit(growth -> growth.fields(record, growth.top, ""));
    }

    /// As [#bind], for a value without fields.
    FieldCell bindValue(ValueType value) {
        return new Growth().commit(growth ->
                growth.field(RecordColumns.VALUE, RecordColumns.VALUE, value, growth.top, RecordColumns.VALUE));
    }

    /// The columns as one schema needs them.
    private final class Growth {
        private final List<NestedField> top = new ArrayList<>(columns.fields());
        private final SortedSet<Integer> json = new TreeSet<>(jsonIds);
        /// How many records, lists and maps are around the current field.
        private int depth;
        private int id = lastId;

        <T> T commit(Function<Growth, T> binding) {
            T cells = binding.apply(this);
            // People look for their own columns first.
            top.sort(Comparator.comparing(each -> RecordColumns.has(each.name())));
            columns = Types.StructType.of(top);
            jsonIds = json;
            lastId = id;
            return cells;
        }

        private int newId() {
            if (id < FIELDS_MAX) return ++id;
            throw new TableStop(TableStop.Cause.SCHEMA, "the table would have more than " + FIELDS_MAX + " fields");
        }

        /// @param struct is changed to hold the fields
        /// @param prefix of their paths
        List<FieldCell> fields(ValueType.Struct record, List<NestedField> struct, String prefix) {
            var cells = new ArrayList<FieldCell>();
            var fieldsByColumn = new HashMap<String, String>();
            depth++;
            for (String field : record.fields().keySet()) {
                String name = RecordColumns.nameOf(field, struct == top);
                if (fieldsByColumn.put(name, field) instanceof String other) {
                    throw new TableStop(TableStop.Cause.SCHEMA, "the fields " + prefix + other + " and " + prefix
                            + field + " would both become the column " + name);
                }
                cells.add(field(field, name, record.field(field), struct, prefix + field));
            }
            depth--;
            return cells;
        }

        FieldCell field(String field, String name, ValueType declared, List<NestedField> struct, String path) {
            int index = 0;
            while (index < struct.size() && !struct.get(index).name().equals(name)) index++;
            NestedField have = index < struct.size() ? struct.get(index) : null;
            int ownId = have == null ? newId() : have.fieldId();
            Bound bound = bind(ownId, have == null ? null : have.type(), declared, path);
            if (have == null) struct.add(NestedField.optional(ownId, name, bound.type));
            else struct.set(index, NestedField.from(have).ofType(bound.type).build());
            return new FieldCell(field, ownId, RowFile.field(ownId), bound.cell);
        }

        /// @param have null for a new column
        private Bound bind(int ownId, Type have, ValueType declared, String path) {
            if (json.contains(ownId)) return new Bound(have, Cell.JSON);
            boolean mayNest = depth < DEPTH_MAX;
            return switch (declared) {
                // Parquet has no struct without fields.
                case ValueType.Struct record when mayNest && (have != null || !record.fields().isEmpty()) ->
                        struct(record, have, path);
                case ValueType.ListOf list when mayNest -> list(list, have, path);
                case ValueType.MapOf map when mayNest -> map(map, have, path);
                default -> scalar(ownId, have, ScalarColumn.of(declared, path), path);
            };
        }

        private Bound scalar(int ownId, Type have, ScalarColumn wanted, String path) {
            if (wanted == null) {
                if (have != null) throw conflict(path, have, "any of several types");
                json.add(ownId);
                return new Bound(Types.StringType.get(), Cell.JSON);
            }
            if (have == null || widens(have, wanted.type())) return new Bound(wanted.type(), wanted.cell());
            if (widens(wanted.type(), have)) return new Bound(have, wanted.cell());
            throw conflict(path, have, wanted.type().toString());
        }

        private static boolean widens(Type from, Type to) {
            return from.isPrimitiveType() && to.isPrimitiveType()
                    && TypeUtil.isPromotionAllowed(from, to.asPrimitiveType());
        }

        private Bound struct(ValueType.Struct record, Type have, String path) {
            if (have != null && !have.isStructType()) throw conflict(path, have, "struct");
            var struct = new ArrayList<>(have == null ? List.<NestedField>of() : have.asStructType().fields());
            List<FieldCell> cells = fields(record, struct, path + ".");
            return new Bound(Types.StructType.of(struct), (value, out) -> {
                if (!(value instanceof Map<?, ?> fields)) throw Misfit.of(path, "an object", value);
                int begun = out.begin();
                for (FieldCell each : cells) each.write(fields.get(each.field), out);
                out.end(begun, '{', '}');
            });
        }

        private Bound list(ValueType.ListOf list, Type have, String path) {
            if (have != null && !have.isListType()) throw conflict(path, have, "list");
            int elementId = have == null ? newId() : have.asListType().elementId();
            Bound element = inside(elementId, have == null ? null : have.asListType().elementType(),
                    list.element(), path);
            return new Bound(Types.ListType.ofOptional(elementId, element.type), (value, out) -> {
                if (!(value instanceof List<?> elements)) throw Misfit.of(path, "a list", value);
                int begun = out.begin();
                for (Object each : elements) {
                    out.put(',');
                    element.cell.writeAny(each, out);
                }
                out.end(begun, '[', ']');
            });
        }

        private Bound map(ValueType.MapOf map, Type have, String path) {
            if (have != null && !have.isMapType()) throw conflict(path, have, "map");
            int keyId = have == null ? newId() : have.asMapType().keyId();
            int valueId = have == null ? newId() : have.asMapType().valueId();
            Bound item = inside(valueId, have == null ? null : have.asMapType().valueType(), map.element(), path);
            String entryStart = ",{\"" + RowFile.ENTRY_KEY + "\":";
            byte[] valueStart = RowFile.field(RowFile.ENTRY_VALUE);
            Type type = Types.MapType.ofOptional(keyId, valueId, Types.StringType.get(), item.type);
            return new Bound(type, (value, out) -> {
                if (!(value instanceof Map<?, ?> entries)) throw Misfit.of(path, "an object", value);
                int begun = out.begin();
                entries.forEach((key, each) -> {
                    out.ascii(entryStart);
                    out.text(key.toString());
                    out.put(valueStart);
                    item.cell.writeAny(each, out);
                    out.put('}');
                });
                out.end(begun, '[', ']');
            });
        }

        private Bound inside(int itemId, Type have, ValueType item, String path) {
            depth++;
            Bound bound = bind(itemId, have, item, path + "[]");
            depth--;
            return bound;
        }

        private static TableStop conflict(String path, Type have, String wanted) {
            String column = have.isPrimitiveType() ? have.toString() : have.typeId().name().toLowerCase(Locale.ROOT);
            return new TableStop(TableStop.Cause.SCHEMA, "a schema gives the field " + path + " the type " + wanted
                    + ", but its column has the type " + column + ", and can only be widened");
        }
    }
}
