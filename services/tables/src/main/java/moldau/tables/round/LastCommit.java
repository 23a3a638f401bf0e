package moldau.tables.round;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;

/// What the table looked like after our latest commit. By this, changes of other programs are told from our own.
///
/// @param sequenceNumber of our snapshot; 0 before the first
/// @param columns a digest of all ids, names and types
public record LastCommit(long snapshotId, long sequenceNumber, long rows, String columns) {
    private static final String SNAPSHOT_ID = "moldau.snapshot-id";
    private static final String SEQUENCE_NUMBER = "moldau.sequence-number";
    private static final String ROWS = "moldau.rows";
    private static final String COLUMNS = "moldau.columns";

    /// Describes the table as it is.
    public static LastCommit describing(TableMetadata table, long rows) {
        Snapshot current = table.currentSnapshot();
        return new LastCommit(current == null ? -1 : current.snapshotId(),
                current == null ? 0 : current.sequenceNumber(), rows, digest(table.schema()));
    }

    public static LastCommit beforeFirst(Schema schema) {
        return new LastCommit(-1, 0, 0, digest(schema));
    }

    public static LastCommit of(Map<String, String> properties) {
        return new LastCommit(Long.parseLong(properties.get(SNAPSHOT_ID)),
                Long.parseLong(properties.get(SEQUENCE_NUMBER)), Long.parseLong(properties.get(ROWS)),
                Objects.requireNonNull(properties.get(COLUMNS), COLUMNS));
    }

    public Map<String, String> properties() {
        return Map.of(SNAPSHOT_ID, Long.toString(snapshotId), SEQUENCE_NUMBER, Long.toString(sequenceNumber),
                ROWS, Long.toString(rows), COLUMNS, columns);
    }

    /// A catalog may number the columns of a new table in its own way.
    boolean hasColumnsOf(TableMetadata table) {
        Schema schema = table.schema();
        return columns.equals(digest(sequenceNumber == 0 ? TypeUtil.assignIncreasingFreshIds(schema) : schema));
    }

    /// One of the current snapshot's totals; -1 if its writer has left that out.
    public static long total(TableMetadata table, String name) {
        Snapshot current = table.currentSnapshot();
        return current == null ? 0 : Long.parseLong(current.summary().getOrDefault(name, "-1"));
    }

    /// Comments and the order of the columns are left out, so that people may change them.
    private static String digest(Schema schema) {
        return digest(new TreeMap<>(schema.idToName()).entrySet().stream().map(each -> {
            Types.NestedField field = schema.findField(each.getKey());
            return each.getKey() + " " + each.getValue() + " " + field.isOptional() + " "
                    + (field.type().isPrimitiveType() ? field.type() : "");
        }).collect(Collectors.joining(",")));
    }

    public static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString().replace("-", "");
    }
}
