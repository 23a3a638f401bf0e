package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.name;
import static moldau.tables.parquet.RoundDatabase.rowsOf;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import moldau.tables.columns.RecordColumns;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.UnicodeUtil;

/// Finds what a manifest says about a new data file. Readers skip files by the bounds of their times, integers,
/// decimals and sorted keys. With the counts of `_error` and `_rest`, they find the rows that have one as quickly.
final class FileMetrics {
    private static final int BOUNDED_COLUMNS_MAX = 100;
    private static final int KEY_CHARS_MAX = 64;
    private static final Set<String> COUNTED = Set.of(RecordColumns.ERROR, RecordColumns.REST);

    private FileMetrics() {}

    static Metrics of(RoundDatabase database, Path file, Schema schema, boolean isSorted) throws SQLException {
        // polars takes a decimal's missing bounds for zero, and would skip files that have matching rows.
        List<NestedField> columns = Stream.concat(schema.columns().stream().filter(FileMetrics::isDecimal),
                schema.columns().reversed().stream().filter(each -> !isDecimal(each))
                        .filter(each -> bounded(each, isSorted) != null || COUNTED.contains(each.name()))
                        .limit(BOUNDED_COLUMNS_MAX)).toList();
        String figures = ColumnSql.joined(Types.StructType.of(columns),
                each -> "count(%s), min(%s)::varchar, max(%2$s)::varchar"
                        .formatted(name(each.name()), bounded(each, isSorted)));
        String[] found = database.query("select count(*), " + figures + " from " + rowsOf(List.of(file))).getFirst();
        long rows = Long.parseLong(found[0]);
        var values = new HashMap<Integer, Long>();
        var nulls = new HashMap<Integer, Long>();
        var lower = new HashMap<Integer, ByteBuffer>();
        var upper = new HashMap<Integer, ByteBuffer>();
        int at = 1;
        for (NestedField each : columns) {
            values.put(each.fieldId(), rows);
            nulls.put(each.fieldId(), rows - Long.parseLong(found[at]));
            if (bound(each, found[at + 1], false) instanceof ByteBuffer it) lower.put(each.fieldId(), it);
            if (bound(each, found[at + 2], true) instanceof ByteBuffer it) upper.put(each.fieldId(), it);
            at += 3;
        }
        return new Metrics(rows, null, values, nulls, null, lower, upper);
    }

    /// What the bounds are taken of; null if the column gets none.
    private static String bounded(NestedField column, boolean isSorted) {
        return isDecimal(column) || isSorted && column.name().equals(RecordColumns.KEY) ? name(column.name())
                : ColumnSql.count(column);
    }

    private static boolean isDecimal(NestedField column) {
        return column.type() instanceof Types.DecimalType;
    }

    /// Returns null if there is none.
    private static ByteBuffer bound(NestedField column, String found, boolean isUpper) {
        if (found == null) return null;
        if (column.type() instanceof Types.DecimalType type) return decimalBound(type, new BigDecimal(found));
        return Conversions.toByteBuffer(column.type(), switch (column.type().typeId()) {
            case STRING -> isUpper ? UnicodeUtil.truncateStringMax(found, KEY_CHARS_MAX)
                    : UnicodeUtil.truncateStringMin(found, KEY_CHARS_MAX);
            case INTEGER, DATE -> Integer.valueOf(found);
            default -> Long.valueOf(found);
        });
    }

    /// Iceberg asks for the fewest bytes, but polars then takes a negative bound for a positive one. So that gets the
    /// width which it has in Parquet, and stays the same number in two's complement.
    private static ByteBuffer decimalBound(Types.DecimalType type, BigDecimal number) {
        ByteBuffer shortest = Conversions.toByteBuffer(type, number);
        if (number.signum() >= 0) return shortest;
        var wide = new byte[TypeUtil.decimalRequiredBytes(type.precision())];
        Arrays.fill(wide, (byte) -1);
        shortest.get(wide, wide.length - shortest.remaining(), shortest.remaining());
        return ByteBuffer.wrap(wide);
    }
}
