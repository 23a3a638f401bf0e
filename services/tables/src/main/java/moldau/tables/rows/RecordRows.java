package moldau.tables.rows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import moldau.base.Utf8Text;
import moldau.client.Received;
import moldau.records.format.DataType;
import moldau.records.format.JsonSpelling;
import moldau.records.format.ValuePlan;
import moldau.records.format.ValueType;
import moldau.records.json.MemoryMeter;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaLookup;
import moldau.records.value.ByteText;
import moldau.records.value.Decoded;
import moldau.records.value.ReadAs;
import moldau.records.value.ReadingPlan;
import moldau.records.value.RecordDecoder;
import moldau.records.value.TypedValue;
import moldau.tables.columns.Declared;
import moldau.tables.columns.RecordColumns;
import moldau.tables.columns.TableColumns;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.source.ChangeMark;
import moldau.tables.source.DebeziumEnvelope;
import moldau.tables.source.SourceTable;
import org.apache.iceberg.TableMetadata;

/// Writes one row for each record of a round, and gives the table the columns that these need.
public final class RecordRows {
    private static final int LAYOUTS_MAX = 1_000;

    private final RoundRows rows;
    private final RowFile out;
    private final TableMode mode;
    private final RecordFormat format;
    private final RecordDecoder decoder;
    private final RecordKeys keys;
    private final RecordCells cells;
    private final List<String> accepted;
    /// For the user's schema; null without one.
    private final ReadingPlan described;
    private final ValueLayouts choice;
    /// By the plan for a schema, or else by the type that the user has chosen.
    private final Map<Object, ValueLayout> layouts = new IdentityHashMap<>();
    private boolean hasFields;
    private long misfits;
    private long fittingValues;
    private String firstError;

    public RecordRows(TableMetadata table, RecordFormat format, SchemaLookup registry, RowFile out) {
        TableRecord record = TableRecord.of(table.properties());
        this.rows = new RoundRows(out, TableColumns.of(table), SourceTable.of(table.properties()));
        this.out = out;
        this.mode = record.mode();
        this.format = format;
        this.decoder = new RecordDecoder(registry, JsonSpelling.STORED, MemoryMeter.UNLIMITED)
                .readAs(format.keyAs(), format.valueAs());
        this.keys = new RecordKeys(decoder, registry, table.properties());
        this.cells = new RecordCells(out, table.schema(), mode);
        this.accepted = record.progress().accepted();
        this.described = format.schema() == null ? null
                : new ReadingPlan(ValuePlan.of(format.schema(), null, null), MemoryMeter.UNLIMITED);
        this.choice = new ValueLayouts(rows, mode, described, new SourceRows.Context(keys, accepted));
        this.hasFields = rows.columns.hasFields();
    }

    /// The columns that the rows so far need.
    public TableColumns columns() {
        return rows.columns;
    }

    /// What the table has learned from the rows so far, beside its columns.
    public Map<String, String> properties() {
        var all = new HashMap<>(keys.properties());
        all.putAll(rows.source.properties());
        return all;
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
        return rows.unchangedIds;
    }

    /// Whether the table is the copy of a database's, or this record would make it one.
    public boolean isCopyWith(Received record) {
        if (rows.source.origin() != null || DebeziumEnvelope.isFromConnector(record)) return true;
        if (!(peek(record) instanceof TypedValue value)) return false;
        var declared = new Declared(value.type(), value.plan().storedType());
        return DebeziumEnvelope.rowOf(declared) != null || DebeziumEnvelope.isFlattened(declared, record);
    }

    /// As in [ChangeMark#lsn]. It is unknown for a record that cannot be read, which [#add] then reports.
    public long lsnOf(Received record) {
        long inHeader = DebeziumEnvelope.markOf(record).lsn();
        if (inHeader != ChangeMark.UNKNOWN) return inHeader;
        try {
            return peek(record) instanceof TypedValue value && value.treeWithBranches() instanceof Map<?, ?> change
                    ? DebeziumEnvelope.markOf(change, record).lsn() : ChangeMark.UNKNOWN;
        } catch (IllegalArgumentException _) {
            return ChangeMark.UNKNOWN;
        }
    }

    /// Returns null if the record has no value with a schema of its own, or if that cannot be had.
    private TypedValue peek(Received record) {
        try {
            return record.value() == null ? null : decoder.bySchema(record) instanceof TypedValue typed ? typed
                    : decoder.byEmbeddedSchema(ByteBuffer.wrap(record.value()));
        } catch (IllegalArgumentException | RegistryError _) {
            return null;
        }
    }

    /// Returns null if the record has become a row. It writes nothing if it returns a change, or throws.
    ///
    /// @throws TableStop if a person has to decide about this record
    /// @throws RegistryError if its schema cannot be had now
    public TableChange add(Received record) throws IOException {
        String key = keys.text(record);
        TableChange change = writeValue(record);
        if (change != null) return change;
        // The value comes first, because the truncation of a source table has no key either.
        if (key == null && mode == TableMode.LATEST) {
            if (rows.deletes || rows.keepsValue) out.dropRow();
            out.noteError("the record has no key");
        }
        if (out.error() != null) writeError(record);
        else if (record.value() != null) fittingValues++;
        endRow(record, key);
        return null;
    }

    /// As [#add], for the record of a row that has an error. Only a record that fits now is written, and counted among
    /// the [#fittingValues]. One that deletes its key is only counted.
    ///
    /// @param key as the row has it
    public TableChange.Reshaping repair(Received record, String key) throws IOException {
        TableChange change = writeValue(record);
        boolean fits = change == null && out.error() == null && !rows.keepsValue;
        if (fits) fittingValues++;
        if (fits && !rows.deletes) endRow(record, key);
        else out.dropRow();
        return change instanceof TableChange.Reshaping reshaping ? reshaping : null;
    }

    private TableChange writeValue(Received record) {
        rows.deletes = false;
        rows.keepsValue = false;
        try {
            TableChange change = record.value() == null ? writeTombstone() : writeBytes(record);
            if (change != null) out.dropRow();
            return change;
        } catch (Misfit | IllegalArgumentException e) {
            writeNothing(e.getMessage());
        } catch (TableStop stop) {
            out.dropRow();
            if (!accepted.contains(stop.signature())) throw stop;
            writeNothing(stop.getMessage());
        }
        return null;
    }

    private void writeNothing(String error) {
        out.dropRow();
        out.noteError(String.valueOf(error));
    }

    private TableChange writeTombstone() {
        if (mode == TableMode.LATEST) rows.writeDeletion();
        return null;
    }

    private TableChange writeBytes(Received record) {
        if (format.valueAs() == ReadAs.BYTES) return writeScalar(ValueType.Simple.BYTES, record.value(), record);
        if (decoder.bySchema(record) instanceof TypedValue typed) return write(typed, record);
        return writeText(format.valueAs() == ReadAs.AUTO ? ByteText.utf8(record.value())
                : ((Decoded.Text) decoder.value(record)).text(), record);
    }

    /// @param text null if the value is binary
    private TableChange writeText(String text, Received record) {
        if (text == null) throw new Misfit("the value names no schema, and is not UTF-8");
        boolean isAuto = format.valueAs() == ReadAs.AUTO;
        if (isAuto && decoder.byEmbeddedSchema(ByteBuffer.wrap(record.value())) instanceof TypedValue typed) {
            return write(typed, record);
        }
        if (described != null) {
            byte[] json = Utf8Text.withoutMark(text).getBytes(StandardCharsets.UTF_8);
            return write(new TypedValue(described, ByteBuffer.wrap(json)), record);
        }
        if (isAuto && mode == TableMode.LATEST && DebeziumEnvelope.spellsChange(text)) {
            // As a text, a deletion would stay as a row, and a placeholder would replace its value.
            throw new TableStop(TableStop.Cause.NOTHING_FITS, "the values are Debezium's changes without a schema:"
                    + " let the connector's converter send schemas");
        }
        if (hasFields) throw new Misfit("the value names no schema");
        return writeScalar(ValueType.Simple.TEXT, text, record);
    }

    private TableChange writeScalar(ValueType type, Object value, Received record) {
        ValueLayout layout = layouts.get(type);
        if (layout == null) layout = keep(type, choice.of(new Declared(type, DataType.Simple.ANY), null, record));
        return layout.write(value, record);
    }

    private TableChange write(TypedValue value, Received record) {
        ReadingPlan plan = value.plan();
        Object tree = value.treeWithBranches();
        ValueLayout layout = layouts.get(plan);
        if (layout != null) return layout.write(tree, record);
        TableChange change =
                keep(plan, choice.of(new Declared(value.type(), plan.storedType()), plan, record)).write(tree, record);
        hasFields = rows.columns.hasFields();
        return change;
    }

    private ValueLayout keep(Object identity, ValueLayout layout) {
        if (layouts.size() == LAYOUTS_MAX) layouts.clear();
        layouts.put(identity, layout);
        return layout;
    }

    private void writeError(Received record) {
        if (misfits++ == 0) firstError = out.error();
        rows.begin(RecordColumns.ERROR).text(RowFile.wellFormed(out.error()));
        if (record.value() != null) rows.begin(RecordColumns.RAW).binary(record.value());
    }

    private void endRow(Received record, String key) throws IOException {
        cells.write(record, key);
        out.endRow();
    }
}
