package moldau.tables.parquet;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import moldau.tables.round.StoredFile;
import org.apache.iceberg.Schema;
import org.roaringbitmap.RoaringBitmap;

/// Finds the rows of a table that the last records of a round replace.
final class ReplacedRows {
    /// So many keys are looked up in one pass over the indexes.
    private static final int PROBES_MAX = 1 << 18;
    private static final int PROBE_BYTES_MAX = 16 << 20;

    /// The numbers of the records that come too late, because their keys have later rows from other partitions.
    final RoaringBitmap late = new RoaringBitmap();
    final List<InFile> files = new ArrayList<>();
    private final List<byte[]> keys = new ArrayList<>();
    private final List<Winner> winners = new ArrayList<>();
    private int keyBytes;

    /// @param deleted the positions of the rows that were deleted before
    /// @param replaced the positions of the rows that go now
    /// @param needed those of them of which the new rows keep a value
    record InFile(StoredFile file, KeyIndex index, RoaringBitmap deleted, RoaringBitmap replaced,
            RoaringBitmap needed) {}

    private record Winner(int partition, long time, int number, boolean keepsValue) {}

    /// @param query gives the [KeyIndexes#CELLS] of each record, its number, and whether it keeps an earlier value
    ReplacedRows(RoundFiles round, List<StoredFile> stored, Schema schema, String query)
            throws SQLException, IOException {
        List<KeyIndex> indexes = round.keys().of(stored, schema, round);
        for (int i = 0; i < stored.size(); i++) {
            files.add(new InFile(stored.get(i), indexes.get(i), round.deleted(stored.get(i)), new RoaringBitmap(),
                    new RoaringBitmap()));
        }
        if (stored.isEmpty()) return;
        round.database().stream(query, row -> {
            keys.add(row.getBytes(1));
            winners.add(new Winner(row.getInt(2), row.getLong(3), row.getInt(4), row.getBoolean(5)));
            keyBytes += keys.getLast().length;
            if (keys.size() == PROBES_MAX || keyBytes >= PROBE_BYTES_MAX) lookUp();
        });
        lookUp();
    }

    private void lookUp() throws IOException {
        var probes = new KeyIndex.Probes(keys);
        for (InFile each : files) {
            each.index.find(probes, (probe, position, partition, time) -> {
                if (each.deleted.contains(position)) return;
                Winner winner = winners.get(probe);
                if (partition != winner.partition && time > winner.time && winner.time != KeyIndex.NO_TIME) {
                    late.add(winner.number);
                    return;
                }
                each.replaced.add(position);
                if (winner.keepsValue) each.needed.add(position);
            });
        }
        keys.clear();
        winners.clear();
        keyBytes = 0;
    }
}
