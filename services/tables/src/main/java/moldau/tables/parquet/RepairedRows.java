package moldau.tables.parquet;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import moldau.client.Received;
import moldau.records.json.PlainJson;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.FileChange;
import moldau.tables.round.StoredFile;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableRecord;
import moldau.tables.rows.RecordRows;
import moldau.tables.rows.RowFile;
import moldau.tables.rows.TableChange;
import moldau.wire.batch.Header;
import org.apache.iceberg.TableMetadata;
import org.roaringbitmap.RoaringBitmap;

/// Reads the records of one file's rows with errors again, from the bytes that these rows have kept.
public final class RepairedRows implements AutoCloseable {
    private final RoundFiles round;
    private final StoredFile file;
    private final DataFileReader reader;
    private final RoaringBitmap repaired = new RoaringBitmap();
    private TableChange.Reshaping needed;

    public RepairedRows(RoundFiles round, StoredFile file) {
        this.round = round;
        this.file = file;
        this.reader = new DataFileReader(round);
    }

    /// How many rows of a file have an error.
    public static long errors(RoundFiles round, StoredFile file, TableMetadata table) throws SQLException, IOException {
        try (var reader = new DataFileReader(round)) {
            return round.database()
                    .number("select count(" + RecordColumns.ERROR + ") from " + reader.live(file, table.schema()));
        }
    }

    /// Returns null, or else what the table needs before all of them can be read.
    public TableChange.Reshaping read(TableMetadata table, RecordRows rows) throws SQLException, IOException {
        TableRecord record = TableRecord.of(table.properties());
        String query = """
                select %s, %s, %s, coalesce(epoch_ms(%s), -1), %s, %s,
                    cast(to_json(list_transform(%s, lambda header: [header.key, base64(header.value)])) as varchar)
                from %s where %6$s is not null and %s""".formatted(DataFileReader.POSITION, RecordColumns.PARTITION,
                RecordColumns.OFFSET, RecordColumns.TIMESTAMP, RecordColumns.KEY, RecordColumns.RAW,
                RecordColumns.HEADERS, reader.live(file, table.schema()),
                record.mode() == TableMode.LATEST ? RecordColumns.KEY + " is not null" : "true");
        round.database().stream(query, row -> {
            long before = rows.fittingValues();
            if (needed == null) needed = rows.repair(recordOf(record.topic(), row), row.getString(5));
            if (rows.fittingValues() > before) repaired.add(row.getInt(1));
        });
        return needed;
    }

    private static Received recordOf(String topic, ResultSet row) throws SQLException {
        var headers = new ArrayList<Header>();
        for (Object each : (List<?>) PlainJson.read(row.getString(7))) {
            List<?> pair = (List<?>) each;
            headers.add(Header.of((String) pair.getFirst(),
                    pair.getLast() instanceof String value ? Base64.getDecoder().decode(value) : null));
        }
        return new Received(topic, row.getInt(2), row.getLong(3), row.getLong(4), false, null, row.getBytes(6), headers,
                -1);
    }

    /// Puts the rows that [#read] has written in the place of theirs.
    ///
    /// @param table with the columns of these rows
    public FileChange replace(TableMetadata table, RowFile rows) throws SQLException, IOException {
        var change = new FileChange();
        RoaringBitmap gone = RoaringBitmap.or(round.deleted(file), repaired);
        String others = reader.without(reader.all(file.data(), table.schema()), gone);
        change.remove(file);
        change.addAll(new DataFileWriter(round, table).write(rows.rows() == 0 ? others
                        : others + " union all by name (" + ColumnSql.read(rows, table.schema(), Map.of()) + ")"),
                file.data().recordCount() - gone.getCardinality() + rows.rows());
        return change;
    }

    @Override
    public void close() throws SQLException, IOException {
        reader.close();
    }
}
