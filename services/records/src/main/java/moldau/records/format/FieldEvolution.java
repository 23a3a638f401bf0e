package moldau.records.format;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// Gives a decoded value of Protobuf or JSON Schema the names and defaults of the reader's schema, at every level. No
/// field is removed, so a renamed one has both names. What does not change is not copied. For one thread.
final class FieldEvolution implements Evolution {
    /// How one of the reader's fields is filled.
    ///
    /// @param source its name in the writer's schema
    /// @param missing the value for a record without it; null to leave it out
    /// @param chars the length of the name and that value as JSON
    private record Step(String name, Declaration wanted, String source, Declaration written, Object missing,
            int chars) {}

    private final Declaration reader;
    private final Declaration writer;
    private final MemoryMeter meter;
    /// By the reader's and the writer's type.
    private final Map<List<DataType>, List<Step>> plans = new HashMap<>();
    /// The characters that were added to the current value. The record's size does not bound them.
    private long chars;

    FieldEvolution(Declaration reader, Declaration writer, MemoryMeter meter) {
        this.reader = reader;
        this.writer = writer;
        this.meter = meter;
    }

    @Override
    public Object apply(Object value) {
        chars = 0;
        return evolved(reader, writer, value);
    }

    @Override
    public FieldSelection withSources(FieldSelection wanted) {
        return withSources(wanted, reader.type(), writer.type());
    }

    private static FieldSelection withSources(FieldSelection wanted, DataType to, DataType from) {
        if (wanted.isAll() || !(to instanceof DataType.Fields record)) return FieldSelection.ALL;
        FieldSelection all = wanted;
        for (Step each : plan(record, from)) {
            FieldSelection part = wanted.field(each.name);
            if (part == null || each.source == null) continue;
            all = all.and(withSources(part, each.wanted.type(), each.written.type()).within(each.source));
        }
        return all;
    }

    private Object evolved(Declaration wanted, Declaration written, Object value) {
        if (value == null) return null;
        return switch (wanted.type()) {
            case DataType.Fields record when value instanceof Map<?, ?> map -> fields(record, written.type(), map);
            case DataType.ListOf(Declaration item) when value instanceof List<?> list -> {
                List<Object> copy = list.stream().map(each -> evolved(item, itemOf(written), each)).toList();
                yield copy.equals(list) ? list : copy;
            }
            // Protobuf lets a field become repeated. An empty text was not written, and so is no element.
            case DataType.ListOf(Declaration item) when wanted.number() > 0 ->
                    value.equals(written.defaultValue().get()) ? List.of() : List.of(evolved(item, written, value));
            case DataType.MapOf(Declaration item) when value instanceof Map<?, ?> map -> {
                var copy = new LinkedHashMap<Object, Object>(map);
                copy.replaceAll((_, each) -> evolved(item, itemOf(written), each));
                yield copy.equals(map) ? map : copy;
            }
            case DataType.Logical to when written.type() instanceof DataType.Logical from ->
                    LogicalType.recounted(value, from.type(), to.type());
            default -> wanted.number() > 0 ? retyped(wanted, written, value) : value;
        };
    }

    private static Declaration itemOf(Declaration container) {
        return switch (container.type()) {
            case DataType.ListOf list -> list.item();
            case DataType.MapOf map -> map.item();
            default -> Declaration.OPEN;
        };
    }

    /// Protobuf encodes strings as it does bytes, and enums and booleans as it does integers.
    private static Object retyped(Declaration wanted, Declaration written, Object value) {
        DataType to = wanted.type();
        if (to == written.type() && wanted.symbols().isEmpty()) return value;
        if (to == DataType.Simple.BYTES && written.type() == DataType.Simple.TEXT) {
            return Base64.getEncoder().encodeToString(value.toString().getBytes(StandardCharsets.UTF_8));
        }
        if (to == DataType.Simple.TEXT && written.type() == DataType.Simple.BYTES) {
            return new String(Base64.getDecoder().decode(value.toString()), StandardCharsets.UTF_8);
        }
        if (!isInteger(written) || !isInteger(wanted) || to.isNumber() && written.type().isNumber()) return value;
        Integer number = value instanceof Boolean flag ? Integer.valueOf(flag ? 1 : 0)
                : written.symbols().getOrDefault(value.toString(), ConnectMetadata.integer(value));
        if (number == null || number.equals(wanted.symbols().get(value.toString()))) return value;
        if (to == DataType.Simple.BOOLEAN) return number != 0;
        if (to.isNumber()) return BigDecimal.valueOf(number);
        return wanted.symbols().entrySet().stream().filter(each -> each.getValue().equals(number))
                .<Object>map(Map.Entry::getKey).findFirst().orElse(value);
    }

    private static boolean isInteger(Declaration place) {
        DataType type = place.type();
        return type == DataType.Simple.BOOLEAN || !place.symbols().isEmpty()
                || type.isNumber() && type != DataType.Simple.FLOAT && type != DataType.Simple.DOUBLE;
    }

    private Object fields(DataType.Fields to, DataType from, Map<?, ?> written) {
        Map<Object, Object> copy = null;
        for (Step each : plans.computeIfAbsent(List.of(to, from), _ -> plan(to, from))) {
            Object value = written.containsKey(each.source)
                    ? evolved(each.wanted, each.written, written.get(each.source)) : each.missing;
            if (value == written.get(each.name)) continue;
            chars += each.chars;
            DecodingLimits.check(0, chars);
            meter.need((long) each.chars * PlainJson.VALUE_BYTES);
            if (copy == null) copy = new LinkedHashMap<>(written);
            copy.put(each.name, value);
        }
        return copy == null ? written : copy;
    }

    private static List<Step> plan(DataType.Fields to, DataType writer) {
        var from = writer instanceof DataType.Fields record ? record : new DataType.Fields(null, ConnectMetadata.NONE);
        var byNumber = new HashMap<Integer, String>();
        for (String each : from.types().keySet()) byNumber.put(from.declaration(each).number(), each);
        byNumber.remove(0);
        var sources = new LinkedHashMap<String, String>();
        for (String name : to.types().keySet()) {
            String former = byNumber.get(to.declaration(name).number());
            if (former != null && reads(to.declaration(name), from.declaration(former))) sources.put(name, former);
        }
        var taken = new HashSet<>(sources.values());
        return to.types().keySet().stream().map(name -> {
            // A new field may have the name that a renamed one was written with.
            String source = sources.getOrDefault(name, taken.contains(name) ? null : name);
            Declaration wanted = to.declaration(name);
            boolean isNew = !from.types().containsKey(source);
            Object missing = isNew || wanted.number() > 0 ? wanted.defaultValue().get() : null;
            return new Step(name, wanted, source, from.declaration(source), missing,
                    name.length() + PlainJson.write(missing).length());
        }).toList();
    }

    /// Whether two fields of one number are the same field. Without compatibility checks, a number may be used again.
    private static boolean reads(Declaration wanted, Declaration written) {
        if (wanted.type() instanceof DataType.ListOf(Declaration item)) {
            return reads(item, written.type() instanceof DataType.ListOf list ? list.item() : written);
        }
        if (isInteger(wanted) || isInteger(written)) return isInteger(wanted) && isInteger(written);
        return wanted.type().getClass() == written.type().getClass()
                && wanted.type().isNumber() == written.type().isNumber();
    }
}
