package moldau.sql;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.IntStream;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.Shape;
import moldau.records.format.NamedRecord;
import moldau.records.format.ValueTree;
import moldau.records.json.PlainJson;
import moldau.records.value.ByteText;
import moldau.records.value.ReadAs;
import moldau.records.value.ReadingPlan;
import moldau.records.value.TypedValue;
import moldau.sql.Column.Own;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;

/// Converts records into the cells that a query uses, and checks on the way that the columns hold them. For one thread.
final class RowMaker implements RecordReader {
    /// A record needs other columns than those with which the query runs.
    static final class Misfit extends RuntimeException {
        private static final long serialVersionUID = 1;

        Misfit() {
            super("a record does not fit the columns", null, false, false);
        }
    }

    /// What all threads of one run share.
    ///
    /// @param checksAll whether the records may have other types, so that those that give no field are checked too
    record Run(TopicColumns columns, ScanBounds.Range timesMs, Cells cells, boolean checksAll) {}

    final Chunk chunk;
    final TypeSurvey survey;
    private final Run run;
    private final List<Column> wanted;
    /// The positions of the wanted columns that are no fields.
    private final int[] owns;
    private final TopicValues values;
    private final RowSink sink;
    private final boolean needsBytes;
    private final Set<ReadingPlan> checked = Collections.newSetFromMap(new WeakHashMap<>());
    private ReadingPlan lastChecked;
    private long skipped;

    /// @param survey knows the types of the columns, and belongs to this maker
    RowMaker(Run run, List<Column> wanted, TypeSurvey survey) {
        this.run = run;
        this.wanted = wanted;
        this.survey = survey;
        this.values = survey.values;
        this.owns = IntStream.range(0, wanted.size()).filter(i -> wanted.get(i).own() != null).toArray();
        this.chunk = new Chunk(wanted);
        this.sink = new RowSink(wanted, run.columns.names, run.cells, chunk);
        this.needsBytes = run.checksAll
                || wanted.stream().anyMatch(each -> each.own() == null || each.own().compareTo(Own.KEY) >= 0);
    }

    @Override
    public void read(TopicPartition partition, Batch batch, Records at) {
        boolean isRow = run.timesMs.contains(at.timestamp());
        if (!isRow && !run.checksAll) return;
        Received record = needsBytes ? Shape.RECEIVED.of(partition, batch, at) : null;
        if (at.hasValue() && isRow && sink.wantsFields()) {
            if (!putFields(record)) return;
        } else if (at.hasValue() && run.checksAll && survey.see(record) == TypeSurvey.Seen.LEARNED) {
            checkColumns();
        }
        if (isRow && putOwns(partition, at, record)) chunk.endRow();
    }

    @Override
    public boolean isFull() {
        return chunk.isFull();
    }

    /// @return false if the record is left out
    private boolean putFields(Received record) {
        try {
            TypedValue value = checked(values.typed(record));
            if (survey.fits(value, sink.begin())) return true;
            Object tree = survey.learn(value);
            checkColumns();
            chunk.clearRow();
            ValueTree.push(tree, sink.begin());
            return true;
        } catch (IllegalArgumentException e) {
            return undecodable("the fields", record, e);
        }
    }

    /// Most of what a survey learns changes no column, as when a number has one more digit.
    private void checkColumns() {
        if (!run.columns.by(survey).areLike(run.columns)) throw new Misfit();
    }

    /// @return false if the record is left out
    private boolean putOwns(TopicPartition partition, Records at, Received record) {
        for (int i : owns) {
            Column column = wanted.get(i);
            try {
                switch (column.own()) {
                    case TIMESTAMP -> putTime(i, at.timestamp());
                    case PARTITION -> chunk.setNumber(i, partition.partition());
                    case OFFSET -> chunk.setNumber(i, at.offset());
                    case KEY -> chunk.set(i, whole(column, values.key(record)));
                    case VALUE -> chunk.set(i, whole(column, run.cells.ofWhole(values.value(record))));
                    case HEADERS -> chunk.setText(i, headers(at.headers()));
                }
            } catch (IllegalArgumentException e) {
                return undecodable(column.name(), record, e);
            }
        }
        return true;
    }

    /// Without the latest version of its schema, a record cannot get that version's defaults and names.
    private TypedValue checked(TypedValue value) {
        if (value.plan() == lastChecked) return value;
        lastChecked = value.plan();
        if (!checked.add(lastChecked)) return value;
        for (Column each : wanted) {
            boolean isField = each.own() == null && !each.field().equals(NamedRecord.TYPE_FIELD);
            if (isField && value.plan().doubtAbout(each.field()) instanceof String doubt) {
                throw Failure.of(Exit.FAILED, "M-2086 LATEST_SCHEMA_UNKNOWN", values.topic + ": " + doubt)
                        .hint("for the field as it was written", "_value->>'NAME'");
            }
        }
        return value;
    }

    /// @return false, if such records are to be left out
    private boolean undecodable(String part, Received record, IllegalArgumentException why) {
        if (values.skipsUndecodable) {
            chunk.clearRow();
            skipped++;
            return false;
        }
        throw Failure.of(Exit.FAILED, "M-2083 UNDECODABLE_RECORD", part + " of offset " + record.offset() + " in "
                        + record.topic() + "-" + record.partition() + " cannot be decoded: "
                        + Printable.escape(why.getMessage()))
                .hint("to leave out such records", ReadOptions.SKIP)
                .hint("to read them in another way", "--key-as or --value-as " + String.join("|", ReadAs.words()));
    }

    /// How many records were left out, because they cannot be decoded.
    long skipped() {
        return skipped;
    }

    /// The cell stays null for no time, and for one that SQL cannot hold.
    private void putTime(int column, long timestampMs) {
        if (timestampMs >= 0 && timestampMs < Long.MAX_VALUE / 1_000) chunk.setNumber(column, timestampMs * 1_000);
    }

    private static Object whole(Column column, String text) {
        return text != null && column.type() == SqlType.Simple.BIGINT ? Long.valueOf(text) : text;
    }

    private static String headers(List<Header> headers) {
        var byName = new LinkedHashMap<String, Object>();
        for (Header each : headers) byName.put(each.key(), ByteText.shown(each.valueBytes()));
        return PlainJson.write(byName);
    }
}
