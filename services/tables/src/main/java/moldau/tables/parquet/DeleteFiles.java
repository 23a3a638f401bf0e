package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.literal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.tables.round.FileChange;
import moldau.tables.round.StoredFile;
import moldau.tables.round.TableContents;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.roaringbitmap.RoaringBitmap;

/// Writes and reads a table's position delete files. Each names the rows of one data file, so that it can go with that.
/// Their positions stay in memory from round to round, where they take at most two bytes each.
public final class DeleteFiles {
    private static final int PATH_ID = MetadataColumns.DELETE_FILE_PATH.fieldId();
    private static final int POSITION_ID = MetadataColumns.DELETE_FILE_POS.fieldId();

    /// By the delete file's location, whose content never changes.
    private final Map<String, RoaringBitmap> known = new HashMap<>();

    /// Forgets the files that the table no longer has.
    public void keepOnly(TableContents contents) {
        known.keySet().retainAll(contents.files().stream().flatMap(each -> each.deletes().stream())
                .map(DeleteFile::location).collect(Collectors.toSet()));
    }

    RoaringBitmap positions(DeleteFile file, RoundFiles round) throws SQLException, IOException {
        RoaringBitmap positions = known.get(file.location());
        if (positions != null) return positions;
        Path copy = round.database().newFile();
        round.files().download(file, copy);
        var read = new RoaringBitmap();
        round.database().stream("select pos from " + RoundDatabase.rowsOf(List.of(copy)),
                row -> read.add(Math.toIntExact(row.getLong(1))));
        Files.delete(copy);
        known.put(file.location(), read);
        return read;
    }

    /// Deletes more rows of a data file. The new delete file takes in those that are not much larger, so that a data
    /// file has few, and each position is written only a few times.
    void add(StoredFile file, RoaringBitmap more, PartitionSpec spec, RoundFiles round, FileChange change)
            throws SQLException, IOException {
        RoaringBitmap positions = more.clone();
        for (DeleteFile each : file.deletes()) {
            if (each.recordCount() > 2L * positions.getCardinality()) break;
            positions.or(positions(each, round));
            change.remove(each);
        }
        DeleteFile written = write(file.data(), positions, spec, round);
        known.put(written.location(), positions);
        change.add(written);
    }

    private static DeleteFile write(DataFile data, RoaringBitmap positions, PartitionSpec spec, RoundFiles round)
            throws SQLException, IOException {
        RoundDatabase database = round.database();
        Path file = database.newFile();
        String numbers = database.tableOf(positions);
        database.execute(("copy (select %s as file_path, n as pos from %s order by n) to %s (format parquet,"
                + " compression zstd, compression_level 1, write_bloom_filter false,"
                + " field_ids {file_path: %d, pos: %d})")
                .formatted(literal(data.location()), numbers, literal(file), PATH_ID, POSITION_ID));
        database.execute("drop table " + numbers);
        long count = positions.getCardinality();
        // Older readers find the data file by these bounds.
        var metrics = new Metrics(count, null, Map.of(PATH_ID, count, POSITION_ID, count),
                Map.of(PATH_ID, 0L, POSITION_ID, 0L), null, bounds(data, positions.first()),
                bounds(data, positions.last()));
        DeleteFile written = FileMetadata.deleteFileBuilder(spec).ofPositionDeletes().withFormat(FileFormat.PARQUET)
                .withPartition(data.partition()).withPath(round.files().upload(file))
                .withFileSizeInBytes(Files.size(file)).withMetrics(metrics).withReferencedDataFile(data.location())
                .build();
        Files.delete(file);
        return written;
    }

    private static Map<Integer, ByteBuffer> bounds(DataFile data, long position) {
        return Map.of(PATH_ID, Conversions.toByteBuffer(Types.StringType.get(), data.location()),
                POSITION_ID, Conversions.toByteBuffer(Types.LongType.get(), position));
    }
}
