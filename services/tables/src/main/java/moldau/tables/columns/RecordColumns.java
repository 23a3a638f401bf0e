package moldau.tables.columns;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import moldau.records.format.NamedRecord;
import moldau.tables.round.TableMode;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// The columns that a table has beside those of the values' schemas.
public final class RecordColumns {
    /// Iceberg reserves the name `_partition`, and Spark refuses to read a column that has it.
    public static final String PARTITION = "_topic_partition";
    public static final String OFFSET = "_offset";
    public static final String TIMESTAMP = "_timestamp";
    public static final String KEY = "_key";
    public static final String HEADERS = "_headers";
    public static final String TOMBSTONE = "_tombstone";
    public static final String RAW = "_raw";
    public static final String ERROR = "_error";
    /// Holds the parts of a value that no column has exactly, as JSON.
    public static final String REST = "_rest";
    public static final String TYPE = NamedRecord.TYPE_FIELD;
    /// The position of a change in PostgreSQL's log.
    public static final String LSN = "_lsn";
    /// Holds a value that has no fields. It is added when a record needs it.
    public static final String VALUE = "_value";

    public static final String HEADER_KEY = HEADERS + ".element.key";
    public static final String HEADER_VALUE = HEADERS + ".element.value";

    /// The columns that a table gets after its creation.
    static final Map<String, Type> LATER =
            Map.of(REST, Types.StringType.get(), TYPE, Types.StringType.get(), LSN, Types.LongType.get());

    private static final Set<String> FIRST = Set.of(PARTITION, OFFSET, TIMESTAMP, KEY, HEADERS, TOMBSTONE, RAW, ERROR);

    private RecordColumns() {}

    /// The schema of a new table. Its ids are those that Iceberg assigns to it.
    public static Schema of(TableMode mode) {
        var header = Types.StructType.of(NestedField.optional(10, "key", Types.StringType.get()),
                NestedField.optional(11, "value", Types.BinaryType.get()));
        var columns = new ArrayList<>(List.of(
                NestedField.optional(1, PARTITION, Types.IntegerType.get()),
                NestedField.optional(2, OFFSET, Types.LongType.get()),
                NestedField.optional(3, TIMESTAMP, Types.TimestampType.withZone()),
                NestedField.optional(4, KEY, Types.StringType.get()),
                NestedField.optional(5, HEADERS, Types.ListType.ofOptional(9, header)),
                NestedField.optional(6, RAW, Types.BinaryType.get()),
                NestedField.optional(7, ERROR, Types.StringType.get())));
        if (mode == TableMode.APPEND) columns.add(NestedField.optional(8, TOMBSTONE, Types.BooleanType.get()));
        return TypeUtil.assignIncreasingFreshIds(new Schema(columns));
    }

    public static boolean has(String name) {
        return FIRST.contains(name) || LATER.containsKey(name);
    }

    /// The name of a field's column. Catalogs lowercase names, and engines spell other characters in their own ways
    /// when they rewrite a file. A name that is taken at the top of a row gets an underscore.
    public static String nameOf(String field, boolean isTop) {
        var name = new StringBuilder(field.isEmpty() || Character.isDigit(field.charAt(0)) ? "_" : "");
        for (char each : field.toLowerCase(Locale.ROOT).toCharArray()) {
            name.append(Character.isLetterOrDigit(each) ? each : '_');
        }
        String plain = name.toString();
        boolean isTaken = isTop && (has(plain) || plain.equals(VALUE) || MetadataColumns.isMetadataColumn(plain));
        return isTaken ? plain + "_" : plain;
    }
}
