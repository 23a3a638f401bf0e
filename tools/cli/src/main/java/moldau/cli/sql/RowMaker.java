package moldau.cli.sql;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.cli.sql.TopicColumns.Column;
import moldau.cli.sql.TopicColumns.Own;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.Shape;
import moldau.records.format.DataType;
import moldau.records.json.FieldSelection;
import moldau.records.json.PlainJson;
import moldau.records.value.ByteText;
import moldau.records.value.Decoded;
import moldau.records.value.ReadAs;
import moldau.records.value.RecordDecoder;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;

/// Converts records into the cells that a query uses, reading their bytes in place. Not thread-safe.
final class RowMaker {
    /// For each cell, its built-in column, such as the key or the offset; null for a field of the record's value.
    private final Own[] own;
    private final boolean wantsFields;
    private final boolean needsOnlyFields;
    private final FieldReader fields;
    private FieldSelection selection;
    private final ScanBounds.Range timesMs;
    private final RecordDecoder decoder;
    private final RecordTypes types;
    private long unstructured;
    private long misfits;
    private boolean isDeniedSchemas;

    RowMaker(List<Column> wanted, FieldReader fields, ScanBounds.Range timesMs, RecordDecoder decoder,
            RecordTypes types) {
        this.types = types;
        this.own = wanted.stream().map(Column::own).toArray(Own[]::new);
        ReadAs valueAs = decoder.valueAs();
        boolean mayBeJson = valueAs == ReadAs.AUTO || valueAs == ReadAs.JSON;
        this.wantsFields = fields.wantsAny() && (mayBeJson || valueAs == ReadAs.SCHEMA);
        this.needsOnlyFields = (mayBeJson || !wantsFields)
                && Arrays.stream(own).noneMatch(each -> each == Own.KEY || each == Own.VALUE || each == Own.HEADERS);
        this.fields = fields;
        this.selection = fields.selection();
        this.timesMs = timesMs;
        this.decoder = decoder;
    }

    /// Overrides which fields are decoded of values with a schema. The cells of other fields then mean nothing.
    RowMaker decoding(FieldSelection only) {
        selection = only;
        return this;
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
                case KEY -> whole(decoder.keyAs(), decoder.key(Shape.RECEIVED.of(partition, batch, at)), at.key());
                case VALUE ->
                        whole(decoder.valueAs(), decoder.value(Shape.RECEIVED.of(partition, batch, at)), at.value());
                case HEADERS -> utf8(headers(at.headers()));
                default -> place(own[i], partition, at.offset(), at.timestamp());
            };
        }
        return cells;
    }

    /// How many record values could not be read as objects, although the query uses their fields.
    long unstructured() {
        return unstructured;
    }

    /// How many keys and values could not be decoded as the type of `--key-as` or `--value-as`.
    long misfits() {
        return misfits;
    }

    /// Whether keys or values that seem to start with a schema id were left undecoded, because the registry denied
    /// access.
    boolean isDeniedSchemas() {
        return isDeniedSchemas;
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
        boolean mayBeEncoded = length == 0 || bytes[from] != '{' || at.headerCount() > 0;
        if (decoder.valueAs() == ReadAs.SCHEMA || decoder.valueAs() == ReadAs.AUTO && mayBeEncoded) {
            Received record = Shape.RECEIVED.of(partition, batch, at);
            if (answered(decoder.valueBy(types.latest, record, selection), length) instanceof Decoded.Text decoded) {
                return readDecoded(decoded, cells);
            }
            if (decoder.valueAs() == ReadAs.SCHEMA) return false;
        }
        return fields.read(bytes, from, length, DataType.Simple.ANY, cells);
    }

    private boolean readDecoded(Decoded.Text decoded, Object[] cells) {
        RecordTypes.Typed value = types.of(decoded, decoder);
        if (fields.take(value.tree(), cells)) return true;
        byte[] json = utf8(value.json().get());
        return fields.read(json, 0, json.length, value.type(), cells);
    }

    /// Fails the query if a schema lookup has failed, because the result would miss records. Denied lookups are
    /// tolerated for 8 or 16 bytes: a long or a UUID can start like a schema id, and needs no registry permission.
    private Decoded answered(Decoded decoded, int length) {
        if (!(decoded instanceof Decoded.Unanswered silence)) return decoded;
        boolean isDenied = silence.why().status() == 401 || silence.why().status() == 403;
        if (!isDenied || length != Long.BYTES && length != 2 * Long.BYTES) throw silence.why();
        isDeniedSchemas = true;
        return null;
    }

    private static byte[] utf8(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /// The cell of a whole key or value.
    private Object whole(ReadAs choice, Decoded decoded, ByteBuffer bytes) {
        if (bytes == null) return null;
        if (answered(decoded, bytes.remaining()) instanceof Decoded.Text text) {
            return choice == ReadAs.INTEGER ? Long.valueOf(text.text()) : utf8(text.searched());
        }
        if (choice == ReadAs.AUTO) return utf8(text(bytes));
        misfits++;
        return null;
    }

    private static String text(ByteBuffer bytes) {
        if (bytes == null) return null;
        var copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return ByteText.shown(copy);
    }

    private static String headers(List<Header> headers) {
        var byName = new LinkedHashMap<String, Object>();
        for (Header each : headers) byName.put(each.key(), text(each.value()));
        return PlainJson.write(byName);
    }
}
