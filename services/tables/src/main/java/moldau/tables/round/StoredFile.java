package moldau.tables.round;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;

/// A data file of a table, with the files that delete rows of it.
///
/// @param deletes the smallest first
public record StoredFile(DataFile data, List<DeleteFile> deletes) {
    public long liveRows() {
        return data.recordCount() - deletes.stream().mapToLong(DeleteFile::recordCount).sum();
    }

    /// Whether a column may have values, and whether it may have nulls. Another program's file need not tell.
    public boolean mayHaveValues(int id) {
        return count(data.nullValueCounts(), id) != data.recordCount();
    }

    public boolean mayHaveNulls(int id) {
        return count(data.nullValueCounts(), id) != 0;
    }

    private static long count(Map<Integer, Long> counts, int id) {
        return counts == null ? -1 : counts.getOrDefault(id, -1L);
    }

    /// No timestamp of a column is earlier than this, and none is later than [#latestMs].
    public long earliestMs(int id) {
        return boundMs(data.lowerBounds(), id, Long.MIN_VALUE);
    }

    public long latestMs(int id) {
        return boundMs(data.upperBounds(), id, Long.MAX_VALUE);
    }

    private static long boundMs(Map<Integer, ByteBuffer> bounds, int id, long unknown) {
        Long micros = bounds == null ? null
                : Conversions.fromByteBuffer(Types.TimestampType.withZone(), bounds.get(id));
        return micros == null ? unknown : Math.floorDiv(micros, 1_000);
    }
}
