package moldau.cli.kafka;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import moldau.base.failure.Failure;
import moldau.client.Received;
import moldau.wire.batch.Header;

/// Kafka's default formatter: the parts of a record that were asked for, with a separator between.
final class Formatter {
    static final List<String> PROPERTIES = List.of("print.timestamp", "print.partition", "print.offset",
            "print.delivery", "print.epoch", "print.headers", "print.key", "print.value", "key.separator",
            "line.separator", "headers.separator", "null.literal", "key.deserializer", "value.deserializer",
            "headers.deserializer");

    private final PrintStream out;
    private final Map<String, String> properties;
    private final byte[] keySeparator;
    private final byte[] lineSeparator;
    private final byte[] headersSeparator;
    private final byte[] nullLiteral;
    private final Kind keys;
    private final Kind values;
    private final Kind headers;

    /// What bytes stand for.
    private enum Kind {
        BYTES(0), SHORT(2), INTEGER(4), LONG(8), FLOAT(4), DOUBLE(8), UUID(0), BOOLEAN(1);

        /// The number of bytes, or 0 if it varies.
        private final int size;

        Kind(int size) {
            this.size = size;
        }
    }

    Formatter(PrintStream out, Map<String, String> properties) {
        this.out = out;
        this.properties = properties;
        keySeparator = bytes(properties.getOrDefault("key.separator", "\t"));
        lineSeparator = bytes(properties.getOrDefault("line.separator", "\n"));
        headersSeparator = bytes(properties.getOrDefault("headers.separator", ","));
        nullLiteral = bytes(properties.getOrDefault("null.literal", "null"));
        keys = kind("key.deserializer");
        values = kind("value.deserializer");
        headers = kind("headers.deserializer");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Kind kind(String property) {
        String name = properties.getOrDefault(property, "").trim();
        String simple = name.startsWith("org.apache.kafka.common.serialization.")
                ? name.substring(name.lastIndexOf('.') + 1) : name;
        return switch (simple) {
            case "", "StringDeserializer", "ByteArrayDeserializer", "BytesDeserializer" -> Kind.BYTES;
            case "ShortDeserializer" -> Kind.SHORT;
            case "IntegerDeserializer" -> Kind.INTEGER;
            case "LongDeserializer" -> Kind.LONG;
            case "FloatDeserializer" -> Kind.FLOAT;
            case "DoubleDeserializer" -> Kind.DOUBLE;
            case "UUIDDeserializer" -> Kind.UUID;
            case "BooleanDeserializer" -> Kind.BOOLEAN;
            default -> throw Failure.usage("Class " + name + " could not be found: only Kafka's deserializers for"
                    + " strings, bytes, numbers, booleans and UUIDs are supported");
        };
    }

    private boolean prints(String what, boolean otherwise) {
        String value = properties.get("print." + what);
        return value == null ? otherwise : value.trim().equalsIgnoreCase("true");
    }

    void print(Received record, int deliveries) {
        var fields = new ArrayList<byte[]>();
        if (prints("timestamp", false)) {
            fields.add(bytes(record.timestampMs() < 0 ? "NO_TIMESTAMP"
                    : (record.appendTime() ? "LogAppendTime:" : "CreateTime:") + record.timestampMs()));
        }
        if (prints("partition", false)) fields.add(bytes("Partition:" + record.partition()));
        if (prints("offset", false)) fields.add(bytes("Offset:" + record.offset()));
        if (prints("delivery", false)) fields.add(bytes("Delivery:" + (deliveries > 0 ? deliveries : "NOT_PRESENT")));
        if (prints("epoch", false)) fields.add(bytes("Epoch:" + record.leaderEpoch()));
        if (prints("headers", false)) fields.add(headers(record));
        if (prints("key", false)) fields.add(text(keys, record.key()));
        if (prints("value", true)) fields.add(text(values, record.value()));
        var line = new ByteArrayOutputStream();
        for (int i = 0; i < fields.size(); i++) {
            if (i > 0) line.writeBytes(keySeparator);
            line.writeBytes(fields.get(i));
        }
        line.writeBytes(lineSeparator);
        out.write(line.toByteArray(), 0, line.size());
    }

    private byte[] headers(Received record) {
        if (record.headers().isEmpty()) return bytes("NO_HEADERS");
        var text = new ByteArrayOutputStream();
        for (Header each : record.headers()) {
            if (text.size() > 0) text.writeBytes(headersSeparator);
            text.writeBytes(bytes(each.key() + ":"));
            text.writeBytes(text(headers, each.valueBytes()));
        }
        return text.toByteArray();
    }

    private byte[] text(Kind kind, byte[] bytes) {
        if (bytes == null) return nullLiteral;
        if (kind.size > 0 && bytes.length != kind.size) throw notOf(kind);
        var in = ByteBuffer.wrap(bytes);
        try {
            return switch (kind) {
                case BYTES -> bytes;
                case SHORT -> bytes(Short.toString(in.getShort()));
                case INTEGER -> bytes(Integer.toString(in.getInt()));
                case LONG -> bytes(Long.toString(in.getLong()));
                case FLOAT -> bytes(Float.toString(in.getFloat()));
                case DOUBLE -> bytes(Double.toString(in.getDouble()));
                case UUID -> bytes(UUID.fromString(new String(bytes, StandardCharsets.UTF_8)).toString());
                case BOOLEAN -> bytes(Boolean.toString(in.get() != 0));
            };
        } catch (IllegalArgumentException e) {
            throw notOf(kind);
        }
    }

    private static Failure notOf(Kind kind) {
        return Failure.usage("The record has bytes that the deserializer cannot read as " + kind);
    }
}
