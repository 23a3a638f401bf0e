package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.literal;
import static moldau.tables.parquet.RoundDatabase.name;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import moldau.tables.columns.RecordColumns;
import moldau.tables.rows.RowFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;

/// Gives a row the earlier value of a column for which Debezium has sent its placeholder.
final class CarriedValues {
    private static final String KEY = RecordColumns.KEY;
    private static final String NUMBER = name(RowFile.NUMBER);
    private static final String UNCHANGED = name(RowFile.UNCHANGED);
    private static final String NO_VALUE = "the database has not sent the value of %s, and the table has no earlier"
            + " one for this key: give the source table REPLICA IDENTITY FULL, and update the row";

    private final RoundDatabase database;
    private final Schema schema;
    /// The columns for which some record has the placeholder.
    private final List<Types.NestedField> carried;

    CarriedValues(RoundDatabase database, Schema schema, Set<Integer> unchanged) {
        this.database = database;
        this.schema = schema;
        this.carried = unchanged.stream().map(schema::findField).toList();
    }

    boolean isNeeded() {
        return !carried.isEmpty();
    }

    /// Collects the round's rows of the keys whose `winners` have a placeholder.
    void collectChanges(String changes) throws SQLException {
        database.execute("create table open_keys as select key from winners where keeps_value");
        database.execute("create table earlier as "
                + earlier(changes, NUMBER, UNCHANGED, "not coalesce(" + name(RowFile.DELETES) + ", false)"));
    }

    /// Adds rows of the table to them.
    void collectStored(String rows) throws SQLException {
        database.execute("insert into earlier " + earlier(rows, "-1", "null", "true"));
    }

    /// A deletion hides the values before it, and so does a record whose value has not reached its column.
    private String earlier(String rows, String number, String unchanged, String exists) {
        return ("select %s as key, %s as number, %s as unchanged, %s as is_row, %s is not null as is_misfit, %s"
                + " from %s found semi join open_keys on found.%1$s = open_keys.key").formatted(KEY, number, unchanged,
                exists, RecordColumns.RAW, ColumnSql.joined(Types.StructType.of(carried),
                        each -> "found." + name(each.name()) + " as " + name(each.fieldId())), rows);
    }

    /// A query for these changes with their earlier values.
    String applied(String changes) {
        var joins = new StringBuilder();
        for (Types.NestedField each : carried) {
            joins.append("""
                    left join (select key, %2$s as value from earlier semi join
                        (select key, max(number) as number from earlier
                         where not coalesce(list_contains(unchanged, %1$d), false) group by key) using (key, number)
                        where is_row and (%2$s is not null or not is_misfit)) %2$s on changes.%3$s = %2$s.key
                    """.formatted(each.fieldId(), name(each.fieldId()), KEY));
        }
        return "select %s from %s changes %s".formatted(
                ColumnSql.joined(schema.asStruct(), each -> cell(each) + " as " + name(each.name())), changes, joins);
    }

    /// A placeholder stays if no earlier value is known, as after a change of the primary key. Its row gets an error.
    private String cell(Types.NestedField column) {
        if (column.name().equals(RecordColumns.ERROR)) {
            var errors = new StringJoiner(", ", "coalesce(", ")").add(sent(column));
            for (Types.NestedField each : carried) {
                errors.add("if(%s and %s is not distinct from %s, %s, null)".formatted(isUnchanged(each), cell(each),
                        sent(each), literal(NO_VALUE.formatted(each.name()))));
            }
            return errors.toString();
        }
        return !carried.contains(column) ? sent(column) : "if(%s and %s.key is not null, %2$s.value, %s)"
                .formatted(isUnchanged(column), name(column.fieldId()), sent(column));
    }

    private static String sent(Types.NestedField column) {
        return "changes." + name(column.name());
    }

    private static String isUnchanged(Types.NestedField column) {
        return "list_contains(changes." + UNCHANGED + ", " + column.fieldId() + ")";
    }
}
