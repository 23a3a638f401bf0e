package moldau.tables.parquet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.StoredFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;

/// The [KeyIndex] of each data file of a `latest` table. They are made again after a restart.
public final class KeyIndexes {
    /// The cells that an index has of each row.
    static final String CELLS = "encode(%s), %s, coalesce(epoch_us(%s), %d)"
            .formatted(RecordColumns.KEY, RecordColumns.PARTITION, RecordColumns.TIMESTAMP, KeyIndex.NO_TIME);

    private final Path folder;
    /// By the data file's location, whose content never changes.
    private final Map<String, KeyIndex> indexes = new HashMap<>();
    private long lastNumber;

    public KeyIndexes(WorkFolder work, String table) throws IOException {
        folder = work.emptyFolder("keys-" + UUID.nameUUIDFromBytes(table.getBytes(StandardCharsets.UTF_8)));
    }

    /// @param rows all of the file's, in their order
    void add(RoundDatabase database, DataFile file, String rows) throws SQLException, IOException {
        try (var writer = new KeyIndex.Writer(Files.createDirectories(folder).resolve(Long.toString(++lastNumber)))) {
            int[] position = {0};
            database.stream("select " + CELLS + " from " + rows, row -> {
                if (row.getBytes(1) instanceof byte[] key) writer.add(key, position[0], row.getInt(2), row.getLong(3));
                position[0]++;
            });
            assert position[0] == file.recordCount() : file.location();
            indexes.put(file.location(), writer.finish());
        }
    }

    /// Makes the indexes those of exactly these files, and returns them in the same order.
    List<KeyIndex> of(List<StoredFile> files, Schema schema, RoundFiles round) throws SQLException, IOException {
        indexes.keySet().retainAll(files.stream().map(each -> each.data().location()).collect(Collectors.toSet()));
        Set<Path> kept = indexes.values().stream().map(KeyIndex::path).collect(Collectors.toSet());
        try (Stream<Path> all = Files.list(Files.createDirectories(folder))) {
            for (Path each : all.toList()) if (!kept.contains(each)) Files.delete(each);
        }
        var found = new ArrayList<KeyIndex>();
        for (StoredFile each : files) {
            // A cleaner of temporary directories may have deleted the index of a file that rarely changes.
            if (!(indexes.get(each.data().location()) instanceof KeyIndex known && Files.exists(known.path()))) {
                try (var reader = new DataFileReader(round)) {
                    add(round.database(), each.data(), reader.all(each.data(), schema));
                }
            }
            found.add(indexes.get(each.data().location()));
        }
        return found;
    }
}
