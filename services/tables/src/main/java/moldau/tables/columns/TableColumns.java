package moldau.tables.columns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// A table's columns at every depth, with what the table's properties say about them. It never changes.
public final class TableColumns {
    private static final String JSON_COLUMNS = "moldau.json-columns";
    private static final String NOTES = "moldau.column-notes";

    final List<NestedField> top;
    final int lastId;
    /// The ids of the strings that hold JSON text, which any later type fits.
    final SortedSet<Integer> jsonIds;
    final SortedMap<Integer, ColumnNote> notes;

    TableColumns(List<NestedField> top, int lastId, SortedSet<Integer> jsonIds, SortedMap<Integer, ColumnNote> notes) {
        // People look for their own columns first.
        this.top = top.stream().sorted(Comparator.comparing(each -> RecordColumns.has(each.name()))).toList();
        this.lastId = lastId;
        this.jsonIds = jsonIds;
        this.notes = notes;
    }

    public static TableColumns of(TableMetadata table) {
        var jsonIds = new TreeSet<Integer>();
        for (String each : table.property(JSON_COLUMNS, "").split(",")) {
            if (!each.isEmpty()) jsonIds.add(Integer.valueOf(each));
        }
        var notes = new TreeMap<Integer, ColumnNote>();
        JsonFields.read(table.property(NOTES, "{}")).all().forEach((id, note) -> {
            List<?> parts = (List<?>) note;
            notes.put(Integer.valueOf(id), ColumnNote.NONE.namedAt(((Number) parts.getFirst()).longValue())
                    .with(parts.stream().skip(1).map(Object::toString).toList()));
        });
        List<NestedField> top = table.schema().columns();
        // In a table of the first format, fields may have the names that are ours now.
        if (!table.properties().containsKey(NOTES)) top = top.stream().map(TableColumns::outOfOurWay).toList();
        return new TableColumns(top, table.lastColumnId(), jsonIds, notes).with(RecordColumns.REST);
    }

    private static NestedField outOfOurWay(NestedField column) {
        return !RecordColumns.LATER.containsKey(column.name()) ? column
                : NestedField.from(column).withName(RecordColumns.nameOf(column.name(), true)).build();
    }

    public Schema schema() {
        return new Schema(top);
    }

    public Map<String, String> properties() {
        Set<Integer> ids = schema().idToName().keySet();
        var noted = new LinkedHashMap<String, Object>();
        notes.forEach((id, note) -> {
            if (!ids.contains(id)) return;
            var parts = new ArrayList<Object>(note.marks());
            parts.addFirst(note.namedMs());
            noted.put(id.toString(), parts);
        });
        return Map.of(NOTES, PlainJson.write(noted), JSON_COLUMNS,
                jsonIds.stream().filter(ids::contains).map(Object::toString).collect(Collectors.joining(",")));
    }

    /// Returns null if the top of a row has no such column.
    public NestedField find(String name) {
        return top.stream().filter(each -> each.name().equals(name)).findAny().orElse(null);
    }

    public boolean isJson(int id) {
        return jsonIds.contains(id);
    }

    /// Whether a schema has given the table columns for its fields.
    public boolean hasFields() {
        return top.stream().anyMatch(each -> !RecordColumns.has(each.name()) && !isOfWholeValue(each.name()));
    }

    private static boolean isOfWholeValue(String name) {
        return name.equals(RecordColumns.VALUE) || name.matches(RecordColumns.VALUE + "_.+");
    }

    /// Adds one of the [RecordColumns], unless it is there.
    public TableColumns with(String own) {
        if (find(own) != null) return this;
        var all = new ArrayList<>(top);
        all.add(NestedField.optional(lastId + 1, own, RecordColumns.LATER.get(own)));
        return new TableColumns(all, lastId + 1, jsonIds, notes);
    }

    public TableColumns without(Set<String> names) {
        return new TableColumns(top.stream().filter(each -> !names.contains(each.name())).toList(), lastId, jsonIds,
                notes);
    }

    /// Gives these columns and their parts new ids. In Iceberg, a field keeps its type for as long as it has its id.
    public TableColumns renumbered(Set<Integer> ids) {
        var id = new AtomicInteger(lastId);
        List<NestedField> all = top.stream().map(each -> !ids.contains(each.fieldId()) ? each
                : TypeUtil.assignFreshIds(Types.StructType.of(each), id::incrementAndGet).asStructType().fields()
                        .getFirst()).toList();
        Map<String, Integer> later = TypeUtil.indexByName(Types.StructType.of(all));
        var successors = new HashMap<Integer, Integer>();
        TypeUtil.indexByName(Types.StructType.of(top)).forEach((path, each) -> successors.put(each, later.get(path)));
        var movedNotes = new TreeMap<Integer, ColumnNote>();
        notes.forEach((each, note) -> movedNotes.put(successors.getOrDefault(each, each), note));
        return new TableColumns(all, id.get(), jsonIds.stream().map(each -> successors.getOrDefault(each, each))
                .collect(Collectors.toCollection(TreeSet::new)), movedNotes);
    }
}
