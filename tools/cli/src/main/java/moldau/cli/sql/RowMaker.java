package moldau.cli.sql;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.cli.sql.TopicColumns.Column;
import moldau.cli.sql.TopicColumns.Own;
import moldau.client.Received;
import moldau.client.Shape;
import moldau.client.TopicPartition;
import moldau.registry.format.FieldType;
import moldau.registry.format.ParsedSchema;
import moldau.registry.json.PlainJson;
import moldau.registry.record.Decoded;
import moldau.registry.record.RecordDecoder;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;

/// Turns records into the cells that a query uses, where their bytes lie. For one thread.
final class RowMaker {
    /// For each cell, the part of the record that it shows; null for a field.
    private final Own[] own;
    private final boolean wantsFields;
    private final boolean needsOnlyFields;
    private final FieldReader fields;
    private final ScanBounds.Range timesMs;
    private final RecordDecoder decoder;
    private long unstructured;
    private ParsedSchema lastSchema;
    private Set<String> numbersOfLastSchema;

    RowMaker(List<Column> wanted, FieldReader fields, ScanBounds.Range timesMs, RecordDecoder decoder) {
        this.own = wanted.stream().map(Column::own).toArray(Own[]::new);
        this.wantsFields = fields.wantsAny();
        this.needsOnlyFields =
                Arrays.stream(own).noneMatch(each -> each == Own.KEY || each == Own.VALUE || each == Own.HEADERS);
        this.fields = fields;
        this.timesMs = timesMs;
        this.decoder = decoder;
    }

    /// Whether [#scan] can make rows, because the query uses neither keys, headers nor whole values.
    boolean needsOnlyFields() {
        return needsOnlyFields;
    }

    boolean wantsTime(long timestampMs) {
        return timesMs.contains(timestampMs);
    }

    /// The fast path, for values that are ordinary JSON.
    ///
    /// @return null if the record needs [#read]
    Object[] scan(TopicPartition partition, PlainRecords at) {
        var cells = new Object[own.length];
        boolean hasFields = wantsFields && at.valueSize >= 0;
        if (hasFields && !fields.scan(at.bytes, at.valuePosition, at.valueSize, cells)) return null;
        for (int i = 0; i < cells.length; i++) {
            if (own[i] != null) cells[i] = place(own[i], partition, at.offset, at.timestampMs);
        }
        return cells;
    }

    Object[] read(TopicPartition partition, Batch batch, Records at) {
        var cells = new Object[own.length];
        if (wantsFields && at.hasValue() && !readFields(partition, batch, at, cells)) unstructured++;
        for (int i = 0; i < cells.length; i++) {
            if (own[i] == null) continue;
            cells[i] = switch (own[i]) {
                case KEY -> utf8(text(decoder.key(Shape.RECEIVED.of(partition, batch, at)), at.key()));
                case VALUE -> utf8(text(decoder.value(Shape.RECEIVED.of(partition, batch, at)), at.value()));
                case HEADERS -> utf8(headers(at.headers()));
                default -> place(own[i], partition, at.offset(), at.timestamp());
            };
        }
        return cells;
    }

    /// How many of the records had a value without fields, where fields were wanted.
    long unstructured() {
        return unstructured;
    }

    private static Long place(Own column, TopicPartition partition, long offset, long timestampMs) {
        if (column == Own.TIMESTAMP) return micros(timestampMs);
        return column == Own.OFFSET ? offset : partition.partition();
    }

    /// @return null for no time, and for one that SQL cannot hold
    private static Long micros(long timestampMs) {
        return timestampMs < 0 || timestampMs >= Long.MAX_VALUE / 1_000 ? null : timestampMs * 1_000;
    }

    private boolean readFields(TopicPartition partition, Batch batch, Records at, Object[] cells) {
        int length = at.valueSize();
        ByteBuffer window = at.window();
        byte[] bytes = window.hasArray() ? window.array() : at.valueBytes();
        int from = window.hasArray() ? window.arrayOffset() + at.valuePosition() : 0;
        // A header may name the schema of a value that happens to begin like JSON.
        if (length == 0 || bytes[from] != '{' || at.headerCount() > 0) {
            Received record = Shape.RECEIVED.of(partition, batch, at);
            if (answered(decoder.value(record)) instanceof Decoded.Text decoded) {
                byte[] json = decoded.searched().getBytes(StandardCharsets.UTF_8);
                boolean hasSchema = !decoded.format().equals("CBOR") && !decoded.format().equals("MSGPACK");
                return fields.read(json, 0, json.length, hasSchema ? declaredNumbers() : Set.of(), cells);
            }
        }
        return fields.read(bytes, from, length, Set.of(), cells);
    }

    private Set<String> declaredNumbers() {
        ParsedSchema schema = decoder.lastSchema();
        if (schema != lastSchema) {
            lastSchema = schema;
            numbersOfLastSchema = schema.fields(null).entrySet().stream()
                    .filter(each -> each.getValue().kind() == FieldType.Kind.NUMBER)
                    .map(Map.Entry::getKey).collect(Collectors.toSet());
        }
        return numbersOfLastSchema;
    }

    /// A registry that does not answer ends the query, because its result would miss records.
    private static Decoded answered(Decoded decoded) {
        if (decoded instanceof Decoded.Unanswered silence) throw silence.why();
        return decoded;
    }

    private static byte[] utf8(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(Decoded decoded, ByteBuffer bytes) {
        return answered(decoded) instanceof Decoded.Text text ? text.searched() : text(bytes);
    }

    /// Bytes that are not UTF-8 are written in hexadecimal, so that different keys stay different.
    private static String text(ByteBuffer bytes) {
        if (bytes == null) return null;
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException e) {
            var copy = new byte[bytes.remaining()];
            bytes.get(bytes.position(), copy);
            return "0x" + HexFormat.of().formatHex(copy);
        }
    }

    private static String headers(List<Header> headers) {
        var byName = new LinkedHashMap<String, Object>();
        for (Header each : headers) byName.put(each.key(), text(each.value()));
        return PlainJson.write(byName);
    }
}
