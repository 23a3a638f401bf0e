package moldau.tables.rows;

import moldau.client.Received;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.TableMode;
import moldau.wire.batch.Header;
import org.apache.iceberg.Schema;

/// Writes the cells that every row has beside those of its value.
final class RecordCells {
    private static final byte[] NUMBER = RowFile.field(RowFile.NUMBER);

    private final RowFile out;
    private final byte[] partition;
    private final byte[] offset;
    private final byte[] timestamp;
    private final byte[] key;
    private final byte[] headers;
    private final byte[] headerKey;
    private final byte[] headerValue;
    /// Null in the mode `latest`.
    private final byte[] tombstone;

    RecordCells(RowFile out, Schema schema, TableMode mode) {
        this.out = out;
        partition = start(schema, RecordColumns.PARTITION);
        offset = start(schema, RecordColumns.OFFSET);
        timestamp = start(schema, RecordColumns.TIMESTAMP);
        key = start(schema, RecordColumns.KEY);
        headers = start(schema, RecordColumns.HEADERS);
        headerKey = start(schema, RecordColumns.HEADER_KEY);
        headerValue = start(schema, RecordColumns.HEADER_VALUE);
        tombstone = mode == TableMode.LATEST ? null : start(schema, RecordColumns.TOMBSTONE);
    }

    private static byte[] start(Schema schema, String column) {
        return RowFile.field(schema.findField(column).fieldId());
    }

    /// @param keyText null if the record has no key
    void write(Received record, String keyText) {
        number(partition, record.partition());
        number(offset, record.offset());
        if (record.timestampMs() >= 0 && record.timestampMs() / 1_000 < ScalarCells.SECONDS_MAX) {
            number(timestamp, record.timestampMs() * 1_000);
        }
        if (tombstone == null) {
            number(NUMBER, out.rows());
        } else {
            out.put(tombstone);
            out.flag(record.value() == null);
        }
        if (keyText != null) {
            out.put(key);
            out.text(keyText);
        }
        out.put(headers);
        int list = out.begin();
        for (Header each : record.headers()) write(each);
        out.end(list, '[', ']');
    }

    private void write(Header header) {
        out.put(',');
        int begun = out.begin();
        out.put(headerKey);
        out.text(header.key());
        if (header.value() != null) {
            out.put(headerValue);
            out.binary(header.valueBytes());
        }
        out.end(begun, '{', '}');
    }

    private void number(byte[] start, long value) {
        out.put(start);
        out.number(value);
    }
}
