package moldau.sql;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.Shape;
import moldau.records.format.NamedRecord;
import moldau.records.json.FieldSelection;
import moldau.records.json.PlainJson;
import moldau.records.value.ByteText;
import moldau.records.value.ReadAs;
import moldau.records.value.ReadingPlan;
import moldau.records.value.TypedValue;
import moldau.sql.Column.Own;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;

/// Converts records into the cells that a query uses. For one thread.
final class RowMaker implements RecordReader {
    private final List<Column> wanted;
    private final TopicValues values;
    private final Cells cells;
    private final RowSink sink;
    private final FieldSelection selection;
    private final boolean needsBytes;
    private final Set<ReadingPlan> checked = Collections.newSetFromMap(new WeakHashMap<>());

    RowMaker(List<Column> wanted, QueryNames names, TopicValues values, Cells cells) {
        this.wanted = wanted;
        this.values = values;
        this.cells = cells;
        this.sink = new RowSink(wanted);
        this.selection = wanted.stream().filter(each -> each.own() == null)
                .map(each -> names.within(each.name()).within(each.field()))
                .reduce(FieldSelection.NONE, FieldSelection::and);
        this.needsBytes = wanted.stream().anyMatch(each -> each.own() == null || each.own().compareTo(Own.KEY) >= 0);
    }

    @Override
    public Object[] read(TopicPartition partition, Batch batch, Records at) {
        var row = new Object[wanted.size()];
        Received record = needsBytes ? Shape.RECEIVED.of(partition, batch, at) : null;
        try {
            if (selection != FieldSelection.NONE && at.hasValue()) {
                checked(values.typed(record)).into(selection, sink.into(row));
            }
        } catch (IllegalArgumentException e) {
            return undecodable("the fields", record, e);
        }
        for (int i = 0; i < row.length; i++) {
            Column column = wanted.get(i);
            try {
                row[i] = switch (column.own()) {
                    case null -> cells.of(column.type(), row[i]);
                    case TIMESTAMP -> micros(at.timestamp());
                    case PARTITION -> (long) partition.partition();
                    case OFFSET -> at.offset();
                    case KEY -> whole(column, values.key(record));
                    case VALUE -> whole(column, cells.ofWhole(values.value(record)));
                    case HEADERS -> whole(column, headers(at.headers()));
                };
            } catch (IllegalArgumentException e) {
                return undecodable(column.name(), record, e);
            }
        }
        return row;
    }

    /// Without the latest version of its schema, a record cannot get that version's defaults and names.
    private TypedValue checked(TypedValue value) {
        if (!checked.add(value.plan())) return value;
        for (Column each : wanted) {
            boolean isField = each.own() == null && !each.field().equals(NamedRecord.TYPE_FIELD);
            if (isField && value.plan().doubtAbout(each.field()) instanceof String doubt) {
                throw Failure.of(Exit.FAILED, "M-2086 LATEST_SCHEMA_UNKNOWN", values.topic + ": " + doubt)
                        .hint("for the field as it was written", "_value->>'NAME'");
            }
        }
        return value;
    }

    /// @return null, if such records are to be left out
    private Object[] undecodable(String part, Received record, IllegalArgumentException why) {
        if (values.skipsUndecodable) return null;
        throw Failure.of(Exit.FAILED, "M-2083 UNDECODABLE_RECORD", part + " of offset " + record.offset() + " in "
                        + record.topic() + "-" + record.partition() + " cannot be decoded: "
                        + Printable.escape(why.getMessage()))
                .hint("to leave out such records", ReadOptions.SKIP)
                .hint("to read them in another way", "--key-as or --value-as " + String.join("|", ReadAs.words()));
    }

    /// @return null for no time, and for one that SQL cannot hold
    private static Long micros(long timestampMs) {
        return timestampMs < 0 || timestampMs >= Long.MAX_VALUE / 1_000 ? null : timestampMs * 1_000;
    }

    private static Object whole(Column column, String text) {
        if (text == null) return null;
        return column.type() == SqlType.Simple.BIGINT ? Long.valueOf(text) : text.getBytes(StandardCharsets.UTF_8);
    }

    private static String headers(List<Header> headers) {
        var byName = new LinkedHashMap<String, Object>();
        for (Header each : headers) byName.put(each.key(), ByteText.shown(each.valueBytes()));
        return PlainJson.write(byName);
    }
}
