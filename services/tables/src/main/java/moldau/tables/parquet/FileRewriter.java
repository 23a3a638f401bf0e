package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.literal;
import static moldau.tables.parquet.RoundDatabase.name;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.FileChange;
import moldau.tables.round.StoredFile;
import moldau.tables.source.ChangeMark;
import org.apache.iceberg.TableMetadata;

/// Writes the rows of a table's data files into new ones: all of them, or those that are to stay.
public final class FileRewriter {
    private final RoundFiles round;
    private final TableMetadata table;
    private final DataFileWriter writer;

    /// Says which rows go.
    public record Doomed(String condition) {
        public static Doomed withKey(String key) {
            // A key may have any character, and SQL's strings cannot hold them all.
            return new Doomed("encode(" + RecordColumns.KEY + ") = unhex("
                    + literal(HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8))) + ")");
        }

        public static Doomed before(long timeMs) {
            return new Doomed("epoch_us(" + RecordColumns.TIMESTAMP + ") < " + timeMs * 1_000);
        }

        /// As [ChangeMark#wasSentBefore].
        public static Doomed sentBefore(ChangeMark change, TableMetadata table) {
            boolean hasPositions = table.schema().findField(RecordColumns.LSN) != null;
            return new Doomed("%s = %d or %s or epoch_us(%s) = %d and %s".formatted(RecordColumns.PARTITION,
                    change.partition(), before(change.sentMs()).condition, RecordColumns.TIMESTAMP,
                    change.sentMs() * 1_000, hasPositions ? name(RecordColumns.LSN) + " < " + change.lsn() : "false"));
        }
    }

    public FileRewriter(RoundFiles round, TableMetadata table) {
        this.round = round;
        this.table = table;
        this.writer = new DataFileWriter(round, table);
    }

    public FileChange merge(List<StoredFile> files) throws SQLException, IOException {
        var change = new FileChange();
        var parts = new ArrayList<String>();
        long rows = 0;
        try (var reader = new DataFileReader(round)) {
            for (StoredFile each : files) {
                parts.add(reader.live(each, table.schema()));
                rows += each.data().recordCount() - round.deleted(each).getCardinality();
                change.remove(each);
            }
            change.addAll(writer.write(String.join(" union all ", parts)), rows);
        }
        return change;
    }

    /// Leaves the file alone if it has no such row, not even a deleted one.
    public void remove(StoredFile file, Doomed rows, FileChange change) throws SQLException, IOException {
        try (var reader = new DataFileReader(round)) {
            String all = reader.all(file.data(), table.schema());
            if (round.database().number("select count(*) from " + all + " where " + rows.condition) == 0) return;
            replace(file, reader.without(all, round.deleted(file)), rows, change);
        }
    }

    /// As [#remove], but it replaces the file in any case. The new one has bounds that another program's may lack.
    public void rewrite(StoredFile file, Doomed rows, FileChange change) throws SQLException, IOException {
        try (var reader = new DataFileReader(round)) {
            replace(file, reader.live(file, table.schema()), rows, change);
        }
    }

    private void replace(StoredFile file, String live, Doomed rows, FileChange change)
            throws SQLException, IOException {
        change.remove(file);
        change.addAll(writer.write("from " + live + " where (" + rows.condition + ") is not true"));
    }
}
