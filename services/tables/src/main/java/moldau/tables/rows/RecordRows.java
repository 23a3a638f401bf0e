package moldau.tables.rows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.base.Utf8Text;
import moldau.client.Received;
import moldau.records.format.EmbeddedSchema;
import moldau.records.format.JsonSpelling;
import moldau.records.format.NamedBranch;
import moldau.records.format.ValuePlan;
import moldau.records.format.ValueType;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.value.ByteText;
import moldau.records.value.Decoded;
import moldau.records.value.ReadAs;
import moldau.records.value.ReadingPlan;
import moldau.records.value.RecordDecoder;
import moldau.records.value.TypedValue;
import moldau.registry.rest.RegistryClient;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableStop;
import moldau.tables.rows.TableColumns.FieldCell;
import moldau.wire.batch.Header;

/// Writes one row for each record of a round, and gives the table the columns that these need.
public final class RecordRows {
    private static final int LAYOUTS_MAX = 1_000;
    private static final Pattern HEXADECIMAL = Pattern.compile("0x([0-9a-f]{2})+");
    private static final byte[] NUMBER = RowFile.field(RowFile.NUMBER);
    private static final byte[] DELETES = RowFile.field(RowFile.DELETES);
    private static final byte[] UNCHANGED = RowFile.field(RowFile.UNCHANGED);

    private final TableColumns columns;
    private final TableMode mode;
    private final RecordFormat format;
    private final RecordDecoder decoder;
    private final List<String> accepted;
    private final RowFile out;
    /// The bytes that begin each of the [RecordColumns], by its name.
    private final Map<String, byte[]> starts = new HashMap<>();
    /// By the plan for a schema, or else by the type that the user has chosen.
    private final Map<Object, ValueLayout> layouts = new IdentityHashMap<>();
    /// For the user's schema; null without one.
    private final ReadingPlan described;
    private final SortedSet<Integer> unchangedIds = new TreeSet<>();
    private boolean hasFields;
    private long misfits;
    private long fittingValues;
    private String firstError;

    /// Writes the cells of the values of one schema.
    private interface ValueLayout {
        void write(Object value, Received record);
    }

    /// @param accepted the signatures of the stops whose records become errors
    public RecordRows(TableColumns columns, TableMode mode, RecordFormat format, RegistryClient registry,
            List<String> accepted, RowFile out) {
        this.columns = columns;
        this.mode = mode;
        this.format = format;
        this.decoder = new RecordDecoder(registry, JsonSpelling.STORED, MemoryMeter.UNLIMITED)
                .readAs(format.keyAs(), format.valueAs());
        this.described = format.schema() == null ? null
                : new ReadingPlan(ValuePlan.of(format.schema(), null, null), MemoryMeter.UNLIMITED);
        this.accepted = accepted;
        this.out = out;
        this.hasFields = columns.hasFields();
        columns.schema().idToName().forEach((id, name) -> starts.put(name, RowFile.field(id)));
    }

    /// How many records did not fit.
    public long misfits() {
        return misfits;
    }

    /// How many records did fit, without the tombstones, which fit however values are read.
    public long fittingValues() {
        return fittingValues;
    }

    public String firstError() {
        return firstError;
    }

    /// The ids of the columns that keep their earlier value in some row.
    public SortedSet<Integer> unchangedIds() {
        return unchangedIds;
    }

    /// Writes nothing if it throws.
    ///
    /// @throws TableStop if a person has to decide about this record
    /// @throws RegistryError if its schema cannot be had now
    public void add(Received record) throws IOException {
        String key = key(record);
        try {
            // The value comes first, because the truncation of a source table has no key either.
            writeValue(record);
            if (key == null && mode == TableMode.LATEST) throw new Misfit("the record has no key");
            if (record.value() != null) fittingValues++;
        } catch (Misfit e) {
            writeError(record, e.getMessage());
        } catch (TableStop stop) {
            out.dropRow();
            if (!accepted.contains(stop.signature())) throw stop;
            writeError(record, stop.getMessage());
        }
        writeRecord(record, key);
        out.endRow();
    }

    /// Equal keys give equal texts, also if their schemas have other ids or new optional fields.
    private String key(Received record) {
        if (record.key() == null) return null;
        if (answered(decoder.key(record)) instanceof Decoded.Text decoded && isDeclared(decoded, format.keyAs())) {
            if (decoded.plan() == null) return decoded.text();
            return keyText(NamedBranch.unnamed(decoded.tree()));
        }
        String text = ByteText.text(record.key());
        if (text != null && EmbeddedSchema.of(ByteBuffer.wrap(record.key())) instanceof EmbeddedSchema own) {
            return keyText(PlainJson.readRecord(StandardCharsets.UTF_8.decode(own.payload()).toString()));
        }
        boolean looksBinary = text == null || text.startsWith("0x") && HEXADECIMAL.matcher(text).matches();
        return looksBinary ? ByteText.hex(record.key()) : text;
    }

    private static String keyText(Object key) {
        if (key instanceof Map<?, ?> fields) fields.values().removeIf(Objects::isNull);
        return key instanceof String text ? wellFormed(text) : PlainJson.write(PlainJson.sorted(key));
    }

    /// The decoder also recognizes CBOR and MessagePack, but that is a guess.
    private static boolean isDeclared(Decoded.Text decoded, ReadAs choice) {
        return decoded.plan() != null || choice != ReadAs.AUTO;
    }

    private static Decoded answered(Decoded decoded) {
        if (decoded instanceof Decoded.Unanswered(RegistryError why)) throw why;
        return decoded;
    }

    private void writeValue(Received record) {
        if (record.value() == null) {
            flag(mode == TableMode.LATEST ? DELETES : starts.get(RecordColumns.TOMBSTONE), true);
            return;
        }
        try {
            if (format.valueAs() == ReadAs.BYTES) writeScalar(ValueType.Simple.BYTES, record.value(), record);
            else if (decoder.bySchema(record) instanceof TypedValue typed) write(typed, record);
            else if (format.valueAs() == ReadAs.AUTO) writeText(ByteText.utf8(record.value()), record);
            else writeText(((Decoded.Text) decoder.value(record)).text(), record);
        } catch (IllegalArgumentException e) {
            throw new Misfit(e.getMessage());
        }
    }

    /// @param text null if the value is binary
    private void writeText(String text, Received record) {
        if (text == null) throw new Misfit("the value names no schema, and is not UTF-8");
        boolean isAuto = format.valueAs() == ReadAs.AUTO;
        if (isAuto && decoder.byEmbeddedSchema(ByteBuffer.wrap(record.value())) instanceof TypedValue typed) {
            write(typed, record);
        } else if (described != null) {
            byte[] json = Utf8Text.withoutMark(text).getBytes(StandardCharsets.UTF_8);
            write(new TypedValue(described, ByteBuffer.wrap(json)), record);
        } else if (isAuto && mode == TableMode.LATEST && DebeziumEnvelope.spellsChange(text)) {
            // As a text, a deletion would stay as a row, and a placeholder would replace its value.
            throw new TableStop(TableStop.Cause.NOTHING_FITS, "the values are Debezium's changes without a schema:"
                    + " describe their rows with --schema, or let the connector's converter send schemas");
        } else if (hasFields) {
            throw new Misfit("the value names no schema");
        } else {
            writeScalar(ValueType.Simple.TEXT, text, record);
        }
    }

    private void writeScalar(ValueType type, Object value, Received record) {
        layout(type, () -> bind(type, null)).write(value, record);
    }

    private void write(TypedValue value, Received record) {
        Object tree = value.treeWithBranches();
        layout(value.plan(), () -> bind(value.type(), value.plan())).write(tree, record);
    }

    private ValueLayout layout(Object identity, Supplier<ValueLayout> binding) {
        ValueLayout layout = layouts.get(identity);
        if (layout != null) return layout;
        try {
            layout = binding.get();
            hasFields = columns.hasFields();
        } catch (TableStop stop) {
            layout = failing(stop);
        }
        if (layouts.size() == LAYOUTS_MAX) layouts.clear();
        layouts.put(identity, layout);
        return layout;
    }

    private static ValueLayout failing(TableStop stop) {
        return (_, _) -> {
            throw stop;
        };
    }

    private ValueLayout bind(ValueType type, ReadingPlan plan) {
        if (plan != null && plan.isTooDeep()) {
            throw new TableStop(TableStop.Cause.SCHEMA, "a schema is nested too deeply");
        }
        if (!(type instanceof ValueType.Struct value)) {
            FieldCell cell = columns.bindValue(type);
            return (decoded, _) -> cell.write(decoded, out);
        }
        ValueType.Struct row = mode == TableMode.LATEST ? DebeziumEnvelope.rowOf(value) : null;
        List<FieldCell> cells = columns.bind(row == null ? value : row);
        if (row != null) return (decoded, record) -> writeChange(object(decoded, "the value"), cells, record);
        // The user's schema may describe only the row of a change.
        boolean mayBeChange = mode == TableMode.LATEST && !value.fields().containsKey(DebeziumEnvelope.ROW);
        return (decoded, record) -> {
            if (mayBeChange && DebeziumEnvelope.isChange(decoded)) {
                var change = new HashMap<Object, Object>((Map<?, ?>) decoded);
                change.put(DebeziumEnvelope.ROW, plan.meaningOf(change.get(DebeziumEnvelope.ROW)));
                writeChange(change, cells, record);
            } else if (decoded != null) {
                writeFields(object(decoded, "the value"), cells);
            }
        };
    }

    private static Map<?, ?> object(Object value, String path) {
        if ((value instanceof NamedBranch branch ? branch.value() : value) instanceof Map<?, ?> fields) return fields;
        throw Misfit.of(path, "an object", value);
    }

    private void writeFields(Map<?, ?> fields, List<FieldCell> cells) {
        for (FieldCell each : cells) each.write(fields.get(each.field()), out);
    }

    private void writeChange(Map<?, ?> change, List<FieldCell> cells, Received record) {
        Object operation = change.get(DebeziumEnvelope.OPERATION);
        if (DebeziumEnvelope.TRUNCATE.equals(operation)) {
            throw new TableStop(TableStop.Cause.TRUNCATED_SOURCE, "the source table was truncated, at offset "
                    + record.offset() + " of partition " + record.partition());
        }
        if (DebeziumEnvelope.DELETE.equals(operation)) {
            flag(DELETES, true);
            return;
        }
        Map<?, ?> row = object(change.get(DebeziumEnvelope.ROW), DebeziumEnvelope.ROW);
        writeFields(row, cells);
        out.put(UNCHANGED);
        int begun = out.begin();
        for (FieldCell each : cells) {
            if (!DebeziumEnvelope.isPlaceholder(row.get(each.field()))) continue;
            unchangedIds.add(each.id());
            out.put(',');
            out.number(each.id());
        }
        out.end(begun, '[', ']');
    }

    private void writeError(Received record, String error) {
        out.dropRow();
        if (misfits++ == 0) firstError = error;
        out.put(starts.get(RecordColumns.ERROR));
        out.text(wellFormed(error));
        if (record.value() == null) return;
        out.put(starts.get(RecordColumns.RAW));
        out.binary(record.value());
    }

    private void writeRecord(Received record, String key) {
        number(starts.get(RecordColumns.PARTITION), record.partition());
        number(starts.get(RecordColumns.OFFSET), record.offset());
        if (record.timestampMs() >= 0 && record.timestampMs() / 1_000 < ScalarColumn.SECONDS_MAX) {
            number(starts.get(RecordColumns.TIMESTAMP), record.timestampMs() * 1_000);
        }
        if (mode == TableMode.LATEST) number(NUMBER, out.rows());
        else if (record.value() != null) flag(starts.get(RecordColumns.TOMBSTONE), false);
        if (key != null) {
            out.put(starts.get(RecordColumns.KEY));
            out.text(key);
        }
        out.put(starts.get(RecordColumns.HEADERS));
        int list = out.begin();
        for (Header each : record.headers()) writeHeader(each);
        out.end(list, '[', ']');
    }

    private void writeHeader(Header header) {
        out.put(',');
        int begun = out.begin();
        out.put(starts.get(RecordColumns.HEADER_KEY));
        out.text(header.key());
        if (header.value() != null) {
            out.put(starts.get(RecordColumns.HEADER_VALUE));
            out.binary(header.valueBytes());
        }
        out.end(begun, '{', '}');
    }

    private void number(byte[] start, long value) {
        out.put(start);
        out.number(value);
    }

    private void flag(byte[] start, boolean value) {
        out.put(start);
        out.ascii(Boolean.toString(value));
    }

    /// Replaces halves of surrogate pairs.
    private static String wellFormed(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
