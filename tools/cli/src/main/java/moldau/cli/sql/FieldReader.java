package moldau.cli.sql;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.Utf8Text;
import moldau.cli.sql.TopicColumns.Column;
import moldau.records.format.DataType;
import moldau.records.format.NamedBranch;
import moldau.records.json.FieldSelection;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/// Takes the wanted fields out of JSON objects, and reads no further in each than it must. For one thread.
final class FieldReader {

    private final TopicColumns known;
    private final List<Column> wanted;
    /// The position in `wanted`, by field name.
    private final Map<String, Integer> positions = new HashMap<>();
    /// The fields that have a column; null if other fields do not matter to the query.
    private final Set<String> expected;
    private final Set<String> wantedInAnyCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final FieldScanner scanner;
    /// In such a column, only the schema tells a text from a decimal in Base64.
    private final boolean hasMixedColumn;

    /// @param known is told of each value that does not fit its column, and of each field that is not expected
    FieldReader(TopicColumns known, List<Column> wanted, Set<String> expected) {
        this.known = known;
        this.wanted = wanted;
        this.expected = expected;
        for (int i = 0; i < wanted.size(); i++) {
            if (wanted.get(i).own() == null) positions.put(wanted.get(i).name(), i);
        }
        wantedInAnyCase.addAll(positions.keySet());
        hasMixedColumn = wanted.stream().anyMatch(each -> each.type() == ColumnType.TEXT_AND_NUMBERS);
        scanner = new FieldScanner(wanted, positions, expected == null, this::needsColumn);
    }

    /// Names in SQL ignore letter case, so a query must learn of a field that differs only in that from one it uses.
    private boolean needsColumn(String name) {
        if (expected != null) return !expected.contains(name);
        return wantedInAnyCase.contains(name) && !positions.containsKey(name) && !known.has(name);
    }

    /// What has to be decoded of a value with a schema.
    FieldSelection selection() {
        if (expected != null) return FieldSelection.ALL;
        return wanted.stream().filter(each -> each.own() == null).map(it -> it.type().selection().within(it.name()))
                .reduce(FieldSelection.NONE, FieldSelection::and);
    }

    boolean wantsAny() {
        return expected != null || !positions.isEmpty();
    }

    /// @param declared by the record's schema
    /// @return false if the bytes are not a JSON object; all cells are then null
    boolean read(byte[] json, int from, int length, DataType declared, Object[] cells) {
        int mark = Utf8Text.markLength(json, from, length);
        if (mark > 0) return read(json, from + mark, length - mark, declared, cells);
        boolean mayScan = declared == DataType.Simple.ANY || !hasMixedColumn;
        return mayScan && scan(json, from, length, cells) || parse(json, from, length, declared, cells);
    }

    /// The fast path for a value that was decoded with a schema.
    ///
    /// @return false if the record needs [#read]; all cells are then null
    boolean take(Object decoded, Object[] cells) {
        if (!(decoded instanceof Map<?, ?> fields) || decoded instanceof NamedBranch) return false;
        for (var each : fields.entrySet()) {
            if (take((String) each.getKey(), each.getValue(), cells)) continue;
            Arrays.fill(cells, null);
            return false;
        }
        return true;
    }

    private boolean take(String name, Object value, Object[] cells) {
        Integer position = positions.get(name);
        if (position == null || value == null) return !needsColumn(name);
        cells[position] = DecodedCells.of(value, wanted.get(position).type());
        return cells[position] != null;
    }

    /// @return false if the record needs [#parse]; all cells are then null
    boolean scan(byte[] json, int from, int length, Object[] cells) {
        if (endsLikeObject(json, from, length) && scanner.scan(json, from, from + length, cells)) return true;
        Arrays.fill(cells, null);
        return false;
    }

    /// The last wanted field ends the reading, so only this shows that a value was cut off.
    private static boolean endsLikeObject(byte[] json, int from, int length) {
        int last = from + length - 1;
        while (last > from && json[last] >= 0 && json[last] <= ' ') last--;
        return length > 0 && json[last] == '}';
    }

    boolean parse(byte[] json, int from, int length, DataType declared, Object[] cells) {
        if (!endsLikeObject(json, from, length)) return false;
        try (JsonParser parser = JsonCells.JSON.createParser(ObjectReadContext.empty(), json, from, length)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return false;
            int missing = positions.size();
            var misfits = new HashSet<String>();
            for (String name; (missing > 0 || expected != null) && (name = parser.nextName()) != null; ) {
                boolean isNull = parser.nextToken() == JsonToken.VALUE_NULL;
                Integer position = positions.get(name);
                if (position != null && cells[position] == null && !isNull) {
                    SqlType type = wanted.get(position).type();
                    cells[position] = JsonCells.of(parser, type, known.declaredType(declared, name));
                    if (cells[position] == null) misfits.add(name);
                    else missing--;
                } else if (needsColumn(name)) {
                    misfits.add(name);
                }
                parser.skipChildren();
            }
            if (!misfits.isEmpty()) widen(json, from, length, declared, misfits);
            return true;
        } catch (JacksonException e) {
            Arrays.fill(cells, null);
            return false;
        }
    }

    /// Widens the columns whose values did not fit. The record is parsed again, because a mismatch in a nested value is
    /// found only after part of the value was consumed.
    private void widen(byte[] json, int from, int length, DataType declared, Set<String> misfits) {
        try (JsonParser parser = JsonCells.JSON.createParser(ObjectReadContext.empty(), json, from, length)) {
            parser.nextToken();
            for (String name; (name = parser.nextName()) != null; parser.skipChildren()) {
                parser.nextToken();
                if (misfits.contains(name)) known.widen(name, parser, known.declaredType(declared, name));
            }
        }
        assert known.hasWidened() || known.isCut() : "the query would not run again for " + misfits;
    }
}
