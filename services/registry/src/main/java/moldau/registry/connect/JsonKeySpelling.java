package moldau.registry.connect;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.records.format.DataType;
import moldau.records.format.Declaration;
import moldau.records.json.PlainJson;
import moldau.wire.batch.SchemaMark;

/// How the keys of a topic spell what JSON Schema leaves open. Confluent's converter writes decimals in Base64, and
/// null fields as null. Release 0.6.0 wrote numbers, and left null fields out.
record JsonKeySpelling(boolean hasBase64, boolean hasNulls) {
    static final JsonKeySpelling OF_CONFLUENT = new JsonKeySpelling(true, true);

    /// Goes by the newest key that shows each of the two, and by Confluent's converter if none does.
    ///
    /// @param keys as they are stored, the newest first
    static JsonKeySpelling of(List<byte[]> keys, Declaration declared) {
        var base64 = new ArrayList<Boolean>();
        var nulls = new ArrayList<Boolean>();
        for (byte[] each : keys) {
            ByteBuffer bytes = ByteBuffer.wrap(each);
            if (SchemaMark.KEY.read(bytes, List.of()) == SchemaMark.NONE) continue;
            try {
                collect(PlainJson.read(StandardCharsets.UTF_8.decode(bytes).toString()), declared, base64, nulls);
            } catch (IllegalArgumentException _) {
                // A key of another format says nothing about this one.
            }
        }
        return new JsonKeySpelling(base64.isEmpty() || base64.getFirst(), nulls.isEmpty() || nulls.getFirst());
    }

    private static void collect(Object value, Declaration place, List<Boolean> base64, List<Boolean> nulls) {
        switch (place.type()) {
            case DataType.Logical it when it.isDecimal() && it.isNumber() && value != null ->
                    base64.add(value instanceof String);
            case DataType.ListOf list when value instanceof List<?> all ->
                    all.forEach(each -> collect(each, list.item(), base64, nulls));
            case DataType.Fields record when value instanceof Map<?, ?> fields -> {
                for (String name : record.types().keySet()) {
                    if (fields.get(name) == null) nulls.add(fields.containsKey(name));
                    else collect(fields.get(name), record.declaration(name), base64, nulls);
                }
            }
            default -> { }
        }
    }

    /// Whether values of this type can be spelled in more than one way.
    ///
    /// @param ofDecimals false if a setting says how decimals are spelled
    static boolean matters(DataType type, boolean ofDecimals, Set<DataType> seen) {
        if (!seen.add(type)) return false;
        return switch (type) {
            case DataType.Logical it -> ofDecimals && it.isDecimal() && it.isNumber();
            case DataType.ListOf list -> matters(list.element(), ofDecimals, seen);
            case DataType.Fields record -> record.types().keySet().stream().map(record::declaration).anyMatch(
                    each -> !each.isRequired() && each.connect().index() != null
                            || matters(each.type(), ofDecimals, seen));
            default -> false;
        };
    }
}
