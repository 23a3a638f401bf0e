package moldau.cli.sql;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import moldau.records.format.NamedBranch;
import tools.jackson.core.io.JsonStringEncoder;

/// The fast path for values with a schema. It makes the cells of ordinary decoded values, without writing and parsing
/// the record's JSON. [JsonCells] would give the same cells, and decides about all other values.
final class DecodedCells {
    private DecodedCells() {}

    /// @return null if the value needs [JsonCells]
    static Object of(Object value, SqlType type) {
        Object cell;
        if (type.isNested()) {
            var json = new StringBuilder();
            cell = append(value, type, json) ? json.toString() : null;
        } else {
            cell = single(value, type);
        }
        return cell instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : cell;
    }

    private static Object single(Object value, SqlType type) {
        if (value instanceof BigDecimal number) {
            return type instanceof SqlType.Decimal decimal && decimal.holds(number) ? number.toPlainString() : null;
        }
        boolean fits = type == ColumnType.INTEGER && value instanceof Long
                || type == ColumnType.TEXT && value instanceof String
                || type == ColumnType.BOOLEAN && value instanceof Boolean
                || type == ColumnType.REAL && value instanceof Double number && Double.isFinite(number);
        return fits ? value : null;
    }

    private static boolean append(Object value, SqlType type, StringBuilder json) {
        if (value instanceof NamedBranch) return false;
        if (value instanceof Map<?, ?> fields) return type instanceof StructType it && appendStruct(fields, it, json);
        if (value instanceof List<?> list) return type instanceof SqlType.ListOf it && appendList(list, it, json);
        Object cell = single(value, type);
        if (cell instanceof String text) appendText(text, json);
        else json.append(cell);
        return cell != null || value == null;
    }

    private static boolean appendStruct(Map<?, ?> fields, StructType type, StringBuilder json) {
        for (Object each : fields.keySet()) {
            if (!type.members().containsKey(each) && type.selection().field((String) each) != null) return false;
        }
        json.append('{');
        for (var each : type.members().entrySet()) {
            StructType.Member member = each.getValue();
            if (member.position() > 0) json.append(',');
            appendText(member.name(), json);
            if (!append(fields.get(each.getKey()), member.type(), json.append(':'))) return false;
        }
        json.append('}');
        return true;
    }

    private static boolean appendList(List<?> list, SqlType.ListOf type, StringBuilder json) {
        json.append('[');
        for (int i = 0; i < list.size(); i++) {
            if (!append(list.get(i), type.element(), i > 0 ? json.append(',') : json)) return false;
        }
        json.append(']');
        return true;
    }

    private static void appendText(String text, StringBuilder json) {
        json.append('"');
        JsonStringEncoder.getInstance().quoteAsString(text, json);
        json.append('"');
    }
}
