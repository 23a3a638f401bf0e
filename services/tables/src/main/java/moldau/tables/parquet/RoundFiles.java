package moldau.tables.parquet;

import java.io.IOException;
import java.sql.SQLException;
import moldau.tables.place.TableFiles;
import moldau.tables.round.StoredFile;
import org.apache.iceberg.DeleteFile;
import org.roaringbitmap.RoaringBitmap;

/// What a round needs to read and write the files of one table.
///
/// @param keys null unless the round is to keep the indexes of a `latest` table's keys
public record RoundFiles(RoundDatabase database, TableFiles files, DeleteFiles deletes, KeyIndexes keys) {
    /// The positions of a file's deleted rows, in a set that the caller may change.
    RoaringBitmap deleted(StoredFile file) throws SQLException, IOException {
        var all = new RoaringBitmap();
        for (DeleteFile each : file.deletes()) all.or(deletes.positions(each, this));
        return all;
    }
}
