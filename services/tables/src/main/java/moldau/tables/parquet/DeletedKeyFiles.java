package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.rowsOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.objectstore.StoreFault;
import moldau.tables.round.DeletedKeys;
import org.apache.iceberg.Schema;

/// Remembers which keys a `latest` table has deleted, so that an older record from another partition does not bring one
/// back. A file has only the digest of a key, because the key itself may be what was to be deleted.
public final class DeletedKeyFiles {
    /// No merge makes a larger file.
    private static final long MERGED_ROWS_MAX = 2_000_000;

    private final RoundFiles round;
    private final RoundDatabase database;
    private final List<DeletedKeys> files;
    private final long forgottenMs;
    private final boolean remembers;

    /// @param completeMs when the table last had all records
    /// @param remembers false for a topic with one partition, whose records come in their order
    public DeletedKeyFiles(RoundFiles round, Map<String, String> properties, long completeMs, boolean remembers) {
        this.round = round;
        this.database = round.database();
        this.forgottenMs = completeMs - DeletedKeys.KEEP_MS;
        this.remembers = remembers;
        this.files = new ArrayList<>(DeletedKeys.of(properties));
        files.removeIf(each -> each.writtenMs() < forgottenMs);
    }

    public Map<String, String> properties() {
        return DeletedKeys.properties(files);
    }

    /// Takes the records out of the table `winners` whose keys were deleted later. Most are later than all deletions,
    /// and need no file.
    void dropLate() throws SQLException, IOException {
        if (files.isEmpty()) return;
        long earliest = database.number("select coalesce(min(epoch_us(time)), " + Long.MAX_VALUE + ") from winners");
        for (DeletedKeys each : files) {
            Path copy = each.latestTime() > earliest ? download(each) : null;
            if (copy == null) continue;
            database.execute("""
                    delete from winners where number in (
                        select number from %s gone join winners on gone.digest = unhex(md5(winners.key))
                        where gone.part <> winners.part and gone.time > epoch_us(winners.time))"""
                    .formatted(rowsOf(List.of(copy))));
            Files.delete(copy);
        }
    }

    /// Adds the deletions of the table `winners`. The new file takes in those that are not much larger.
    void remember() throws SQLException, IOException {
        String deletions = " from winners where deletes and time is not null";
        long rows = remembers ? database.number("select count(*)" + deletions) : 0;
        if (rows == 0) return;
        long nowMs = System.currentTimeMillis();
        String query = "select unhex(md5(key)) as digest, part, epoch_us(time) as time, " + nowMs + " as ms"
                + deletions;
        while (!files.isEmpty() && files.getLast().rows() <= Math.min(2 * rows, MERGED_ROWS_MAX - rows)) {
            DeletedKeys last = files.removeLast();
            rows += last.rows();
            if (download(last) instanceof Path copy) {
                query += " union all from " + rowsOf(List.of(copy)) + " where ms >= " + forgottenMs;
            }
        }
        Path file = database.newFile();
        database.copy(query, new Schema(), file);
        String[] found = database.query("select count(*), max(time) from " + rowsOf(List.of(file))).getFirst();
        files.add(new DeletedKeys(Long.parseLong(found[0]), Files.size(file), Long.parseLong(found[1]), nowMs,
                round.files().upload(file)));
    }

    /// Returns null if the file is gone. No snapshot names it, so an engine's removal of orphans takes it after some
    /// days.
    private Path download(DeletedKeys file) throws IOException {
        Path copy = database.newFile();
        try {
            round.files().download(file.location(), file.bytes(), copy);
            return copy;
        } catch (StoreFault e) {
            if (e.isMissing()) return null;
            throw e;
        }
    }
}
