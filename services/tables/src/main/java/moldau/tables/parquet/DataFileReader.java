package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.literal;
import static moldau.tables.parquet.RoundDatabase.name;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import moldau.tables.round.StoredFile;
import moldau.tables.round.TableStop;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.roaringbitmap.RoaringBitmap;

/// Makes queries for the rows of a table's data files. They work until it is closed.
final class DataFileReader implements AutoCloseable {
    /// The column that has each row's position in its file.
    static final String POSITION = name("#p");

    private final RoundFiles round;
    private final RoundDatabase database;
    private final List<Path> copies = new ArrayList<>();
    private final List<String> tables = new ArrayList<>();

    DataFileReader(RoundFiles round) {
        this.round = round;
        this.database = round.database();
    }

    /// All rows, also the deleted ones, with the columns of this schema and their [#POSITION].
    String all(DataFile file, Schema schema) throws SQLException, IOException {
        Path copy = database.newFile();
        round.files().download(file, copy);
        copies.add(copy);
        Iterator<String[]> parts = database.query("select name, field_id, coalesce(num_children, 0), converted_type"
                + " from parquet_schema(" + literal(copy) + ")").iterator();
        var stored = Types.StructType.of(fields(parts.next(), parts));
        String cells = ColumnSql.joined(schema.asStruct(),
                each -> CellConversion.PLAIN.column(stored, each, "cast") + " as " + name(each.name()));
        // A user's field may be named `file_row_number`, and the one thread reads the rows in their order.
        return "(select " + cells + ", row_number() over () - 1 as " + POSITION + " from "
                + RoundDatabase.rowsOf(List.of(copy)) + ")";
    }

    /// As [#all(DataFile, Schema)], without the deleted rows.
    String live(StoredFile file, Schema schema) throws SQLException, IOException {
        return without(all(file.data(), schema), round.deleted(file));
    }

    String without(String rows, RoaringBitmap positions) throws SQLException {
        return positions.isEmpty() ? rows : joined(rows, "anti", positions);
    }

    String at(String rows, RoaringBitmap positions) throws SQLException {
        return joined(rows, "semi", positions);
    }

    private String joined(String rows, String how, RoaringBitmap positions) throws SQLException {
        tables.add(database.tableOf(positions));
        return "(select stored.* from %s stored %s join %s chosen on stored.%s = chosen.n)"
                .formatted(rows, how, tables.getLast(), POSITION);
    }

    /// Parquet lists the parts of a schema depth first, each with the number of its children.
    private static List<NestedField> fields(String[] parent, Iterator<String[]> parts) {
        var fields = new ArrayList<NestedField>();
        for (int left = Integer.parseInt(parent[2]); left > 0; left--) {
            String[] part = parts.next();
            if (part[1] == null) {
                throw new TableStop(TableStop.Cause.FOREIGN_LAYOUT,
                        "another program has added a file without field ids");
            }
            fields.add(NestedField.optional(Integer.parseInt(part[1]), part[0], type(part, parts)));
        }
        return fields;
    }

    /// DuckDB knows the types of the leaves. Between a list or a map and its elements, Parquet has one more level.
    private static Type type(String[] part, Iterator<String[]> parts) {
        if (part[2].equals("0")) return Types.UnknownType.get();
        if (part[3] == null) return Types.StructType.of(fields(part, parts));
        List<NestedField> inner = fields(parts.next(), parts);
        NestedField item = inner.getLast();
        return part[3].equals("LIST") ? Types.ListType.ofOptional(item.fieldId(), item.type())
                : Types.MapType.ofOptional(inner.getFirst().fieldId(), item.fieldId(),
                Types.StringType.get(), item.type());
    }

    @Override
    public void close() throws SQLException, IOException {
        for (Path each : copies) Files.delete(each);
        for (String each : tables) database.execute("drop table " + each);
    }
}
