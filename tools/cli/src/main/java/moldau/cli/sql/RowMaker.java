package moldau.cli.sql;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.cli.sql.TopicColumns.Column;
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
final class RowMaker implements Shape<RowMaker.Row> {
    /// @param cells null for a record outside the query's times
    /// @param isUnstructured whether fields were wanted of a value that has none
    record Row(long offset, Object[] cells, boolean isUnstructured) {}

    private final List<Column> wanted;
    private final FieldReader fields;
    private final ScanBounds.Range timesMs;
    private final RecordDecoder decoder;
    private ParsedSchema lastSchema;
    private Set<String> numbersOfLastSchema;

    RowMaker(List<Column> wanted, FieldReader fields, ScanBounds.Range timesMs, RecordDecoder decoder) {
        this.wanted = wanted;
        this.fields = fields;
        this.timesMs = timesMs;
        this.decoder = decoder;
    }

    @Override
    public Row of(TopicPartition partition, Batch batch, Records at) {
        if (!timesMs.contains(at.timestamp())) return new Row(at.offset(), null, false);
        var cells = new Object[wanted.size()];
        boolean isUnstructured = fields.wantsAny() && at.hasValue() && !readFields(partition, batch, at, cells);
        for (int i = 0; i < cells.length; i++) {
            TopicColumns.Own own = wanted.get(i).own();
            if (own == null) continue;
            cells[i] = switch (own) {
                case TIMESTAMP -> micros(at.timestamp());
                case PARTITION -> (long) partition.partition();
                case OFFSET -> at.offset();
                case KEY -> utf8(text(decoder.key(RECEIVED.of(partition, batch, at)), at.key()));
                case VALUE -> utf8(text(decoder.value(RECEIVED.of(partition, batch, at)), at.value()));
                case HEADERS -> utf8(headers(at.headers()));
            };
        }
        return new Row(at.offset(), cells, isUnstructured);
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
            Received record = RECEIVED.of(partition, batch, at);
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
