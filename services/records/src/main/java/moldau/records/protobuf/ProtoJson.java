package moldau.records.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Printable;
import moldau.records.format.DecodingLimits;
import moldau.records.format.JsonSpelling;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// Protobuf's standard JSON mapping, with corrections for the cases in which the library would silently change a value.
final class ProtoJson {
    /// The estimated memory of one parsed nested message.
    private static final int MESSAGE_BYTES = 160;
    /// The estimated memory per payload byte of a parsed message with long fields.
    private static final int BYTES_PER_BYTE = 8;
    private static final int SHORT_LENGTH_MAX = 8;
    private static final BigDecimal BELOW_ANY_DOUBLE = new BigDecimal("-1e-400");

    private ProtoJson() {}

    /// Estimates the memory for parsing a payload, which cannot be metered while it runs. Short nested messages cost
    /// most for their size, so each byte that could be the length of one is counted as a message.
    static long messageBytes(ByteBuffer payload) {
        long bytes = (long) payload.remaining() * BYTES_PER_BYTE;
        for (int i = payload.position(); i < payload.limit(); i++) {
            if (payload.get(i) >= 0 && payload.get(i) <= SHORT_LENGTH_MAX) bytes += MESSAGE_BYTES;
        }
        return bytes;
    }

    /// Returns what turns the messages of one record into JSON.
    static ProtoParts.Printing printing(JsonFormat.TypeRegistry types, JsonSpelling spelling, MemoryMeter meter) {
        var text = new BoundedJson(meter);
        // Print default values too, or a search for `value.count = 0` would find nothing.
        JsonFormat.Printer printer = JsonFormat.printer().usingTypeRegistry(types).alwaysPrintFieldsWithNoPresence()
                .omittingInsignificantWhitespace();
        JsonFormat.Printer spelled = spelling == JsonSpelling.STANDARD ? printer : printer.preservingProtoFieldNames();
        return message -> print(message, spelled, spelling, text);
    }

    private static Object print(Message message, JsonFormat.Printer spelled, JsonSpelling spelling, BoundedJson text)
            throws IOException {
        try {
            return text.print(spelled, message);
        } catch (DecodingLimits.Exceeded e) {
            throw e;
        } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
            return ProtoParts.read(message, spelling, part -> text.print(spelled, part));
        }
    }

    /// Rejects fields with the wrong wire type. The library treats them as unknown fields, and would show their
    /// defaults.
    static void checkTypes(Message message) {
        for (int number : message.getUnknownFields().asMap().keySet()) {
            FieldDescriptor field = message.getDescriptorForType().findFieldByNumber(number);
            // In proto2, an unknown enum value also becomes an unknown field. That is valid, and it is shown as
            // missing.
            if (field == null || field.legacyEnumFieldTreatedAsClosed()) continue;
            throw new IllegalArgumentException(field.getFullName() + " is not a valid " + ProtoNormalForm.type(field));
        }
        for (Object value : message.getAllFields().values()) {
            for (Object each : value instanceof List<?> list ? list : List.of(value)) {
                if (each instanceof Message below) checkTypes(below);
            }
        }
    }

    static Message write(Descriptor type, Object value, JsonFormat.TypeRegistry types) throws IOException {
        // Only the whole message shows whether a required field is missing.
        return ProtoParts.write(type, value, (part, json) -> parse(part, json, types)).toBuilder().build();
    }

    private static Message parse(Descriptor type, Object value, JsonFormat.TypeRegistry types) throws IOException {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        checkValues(type, value);
        JsonFormat.parser().usingTypeRegistry(types).merge(PlainJson.write(signed(type, value)), message);
        return message.buildPartial();
    }

    /// Replaces each double `-0.0` with a negative number that underflows. The library would drop the sign of the
    /// former, but keeps that of the latter.
    private static Object signed(Descriptor type, Object value) {
        if (type.getFullName().equals("google.protobuf.DoubleValue")) return signed(type.getFields().getFirst(), value);
        if (!(value instanceof Map<?, ?> given) || ProtoTypes.isWellKnown(type)) return value;
        var fields = new LinkedHashMap<Object, Object>(given);
        for (FieldDescriptor field : type.getFields()) {
            fields.computeIfPresent(fields.containsKey(field.getName()) ? field.getName() : field.getJsonName(),
                    (_, each) -> signed(field, each));
        }
        return fields;
    }

    private static Object signed(FieldDescriptor field, Object value) {
        if (field.isMapField() && value instanceof Map<?, ?> given) {
            var entries = new LinkedHashMap<Object, Object>(given);
            FieldDescriptor held = field.getMessageType().findFieldByNumber(2);
            if (held != null) entries.replaceAll((_, each) -> signed(held, each));
            return entries;
        }
        if (value instanceof List<?> list) return list.stream().map(each -> signed(field, each)).toList();
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) return signed(field.getMessageType(), value);
        boolean isNegativeZero = value instanceof BigDecimal number && Double.compare(number.doubleValue(), -0.0) == 0;
        return isNegativeZero && field.getType() == FieldDescriptor.Type.DOUBLE ? BELOW_ANY_DOUBLE : value;
    }

    /// The library would turn the 30th of February into a day in March, and NaN in a string field into a word.
    private static void checkValues(Descriptor type, Object value) {
        if (type.getFullName().equals("google.protobuf.Timestamp") && value instanceof String text) {
            try {
                OffsetDateTime.parse(text);
            } catch (DateTimeException e) {
                throw new IllegalArgumentException(
                        Printable.of(text) + " is not a timestamp such as 2026-01-31T12:00:00Z", e);
            }
        }
        if (!(value instanceof Map<?, ?> fields) || ProtoTypes.isWellKnown(type)) return;
        for (FieldDescriptor field : type.getFields()) {
            Object given = fields.get(fields.containsKey(field.getName()) ? field.getName() : field.getJsonName());
            FieldDescriptor held = field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
            if (given == null || held == null) continue;
            if (held.getJavaType() == FieldDescriptor.JavaType.STRING && PlainJson.hasNotFinite(given)) {
                throw new IllegalArgumentException(field.getName() + " must be a string, not NaN or an infinity");
            }
            if (held.getJavaType() != FieldDescriptor.JavaType.MESSAGE) continue;
            Iterable<?> all = field.isMapField() && given instanceof Map<?, ?> map ? map.values()
                    : given instanceof List<?> list ? list : List.of(given);
            for (Object each : all) checkValues(held.getMessageType(), each);
        }
    }

    /// Limits the size and depth of the printed JSON. Even an empty message prints all its fields, and the library's
    /// own depth limit restarts inside each `Any`.
    private static final class BoundedJson implements Appendable {
        private final StringBuilder all = new StringBuilder();
        private boolean isQuoted;
        private boolean isEscaped;
        private int depth;
        private final MemoryMeter meter;

        BoundedJson(MemoryMeter meter) {
            this.meter = meter;
        }

        /// Prints a message and parses the JSON. All calls share one size limit.
        Object print(JsonFormat.Printer printer, Message message) throws IOException {
            int start = all.length();
            isQuoted = false;
            isEscaped = false;
            depth = 0;
            printer.appendTo(message, this);
            return PlainJson.read(all.substring(start));
        }

        @Override
        public Appendable append(char next) {
            if (isEscaped) isEscaped = false;
            else if (next == '\\') isEscaped = true;
            else if (next == '"') isQuoted = !isQuoted;
            else if (!isQuoted) depth += next == '{' ? 1 : next == '}' ? -1 : 0;
            DecodingLimits.check(depth, all.length());
            boolean beginsValue = !isQuoted && (next == '{' || next == '[' || next == ',' || next == ':');
            meter.need(DecodingLimits.CHAR_BYTES + (beginsValue ? 2 * PlainJson.VALUE_BYTES : 0));
            all.append(next);
            return this;
        }

        @Override
        public Appendable append(CharSequence text) {
            return append(text, 0, text.length());
        }

        @Override
        public Appendable append(CharSequence text, int start, int end) {
            for (int i = start; i < end; i++) append(text.charAt(i));
            return this;
        }
    }
}
