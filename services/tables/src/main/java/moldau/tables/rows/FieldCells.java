package moldau.tables.rows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.records.format.Declaration;
import moldau.tables.columns.Binding;
import org.apache.iceberg.types.Types;

/// Writes the fields of an object into their columns, at every depth. Its rest has the shape of the object.
final class FieldCells {
    private static final String ENTRY_START = ",{\"" + RowFile.ENTRY_KEY + "\":";
    private static final byte[] ENTRY_VALUE = RowFile.field(RowFile.ENTRY_VALUE);

    private final List<FieldCell> cells;
    private final Set<String> declared;

    /// How one field gets into its column.
    ///
    /// @param start begins the field in a `RowFile`
    record FieldCell(Binding binding, String path, byte[] start, Cell cell) {
        static FieldCell of(Binding binding, String prefix) {
            String path = prefix + binding.field().name();
            return new FieldCell(binding, path, RowFile.field(binding.id()), cellOf(binding, path));
        }

        String field() {
            return binding.field().name();
        }

        /// Returns the value's rest.
        Object write(Object value, RowFile out) {
            out.put(start);
            return cell.writeAny(value, out);
        }

        private void checkNull(boolean isPresent, RowFile out) {
            Declaration declaration = binding.field().declaration();
            boolean isNeeded = declaration.isRequired() && declaration.defaultValue() == Declaration.NO_DEFAULT;
            if (isNeeded || !isPresent && binding.field().isDemanded()) {
                out.noteError(path + " is required, but is " + (isPresent ? "null" : "missing"));
            }
        }
    }

    /// @param prefix of the fields' paths
    FieldCells(List<Binding> bindings, String prefix) {
        cells = bindings.stream().map(each -> FieldCell.of(each, prefix)).toList();
        declared = cells.stream().map(FieldCell::field).collect(Collectors.toSet());
    }

    List<FieldCell> all() {
        return cells;
    }

    /// Returns the rest, or null if the columns have all.
    Map<Object, Object> write(Map<?, ?> fields, RowFile out) {
        Map<Object, Object> rest = null;
        int found = 0;
        for (FieldCell each : cells) {
            Object value = fields.get(each.field());
            boolean isPresent = value != null || fields.containsKey(each.field());
            if (isPresent) found++;
            if (value == null) each.checkNull(isPresent, out);
            else rest = with(rest, each.field(), each.write(value, out));
        }
        if (found == fields.size()) return rest;
        for (var each : fields.entrySet()) {
            if (!declared.contains(each.getKey())) rest = with(rest, each.getKey(), each.getValue());
        }
        return rest;
    }

    /// @param rest null if it is empty so far
    static Map<Object, Object> with(Map<Object, Object> rest, Object name, Object part) {
        if (part == null) return rest;
        Map<Object, Object> all = rest == null ? new LinkedHashMap<>() : rest;
        all.put(name, part);
        return all;
    }

    private static Cell cellOf(Binding binding, String path) {
        if (binding.isJson()) return Cell.JSON;
        return switch (binding.column()) {
            case Types.StructType struct -> struct(new FieldCells(binding.parts(), path + "."), struct, path);
            case Types.ListType _ when !binding.parts().isEmpty() ->
                    list(cellOf(binding.parts().getFirst(), path + "[]"), path);
            case Types.MapType _ when !binding.parts().isEmpty() ->
                    map(cellOf(binding.parts().getFirst(), path + "[]"), path);
            default -> ScalarCells.of(binding.declared(), binding.column(), path);
        };
    }

    private static Cell struct(FieldCells parts, Types.StructType column, String path) {
        int width = column.fields().size();
        return (value, out) -> {
            if (!(value instanceof Map<?, ?> fields)) throw Misfit.of(path, "an object", value);
            out.countCells(width);
            int begun = out.begin();
            Object rest = parts.write(fields, out);
            out.end(begun, '{', '}');
            return rest;
        };
    }

    /// The rest of a list has null for each element that has none, so that the others keep their indexes.
    private static Cell list(Cell element, String path) {
        return (value, out) -> {
            if (!(value instanceof List<?> elements)) throw Misfit.of(path, "a list", value);
            out.countCells(elements.size());
            int begun = out.begin();
            List<Object> rest = null;
            for (int i = 0; i < elements.size(); i++) {
                out.put(',');
                Object part = element.writeAny(elements.get(i), out);
                if (part == null) continue;
                if (rest == null) rest = new ArrayList<>(Collections.nCopies(elements.size(), null));
                rest.set(i, part);
            }
            out.end(begun, '[', ']');
            return rest;
        };
    }

    private static Cell map(Cell item, String path) {
        return (value, out) -> {
            if (!(value instanceof Map<?, ?> entries)) throw Misfit.of(path, "an object", value);
            out.countCells(2 * entries.size());
            int begun = out.begin();
            Map<Object, Object> rest = null;
            for (var each : entries.entrySet()) {
                out.ascii(ENTRY_START);
                out.text(each.getKey().toString());
                out.put(ENTRY_VALUE);
                rest = with(rest, each.getKey(), item.writeAny(each.getValue(), out));
                out.put('}');
            }
            out.end(begun, '[', ']');
            return rest;
        };
    }
}
