package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.literal;
import static moldau.tables.parquet.RoundDatabase.name;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import moldau.tables.columns.InfiniteTimes;
import moldau.tables.columns.RecordColumns;
import moldau.tables.columns.TableColumns;
import moldau.tables.round.FileChange;
import moldau.tables.round.StoredFile;
import moldau.tables.rows.TableChange.Reshaping;
import moldau.tables.source.FieldMoves;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// Writes the rows of a table again, with converted cells and with the values of new columns. A cell that cannot be
/// converted goes into the row's rest, and gives the row an error. One that is rounded goes there too.
public final class ReshapedFiles {
    private static final String LAST_MICROS = Long.toString(
            InfiniteTimes.LAST.getEpochSecond() * 1_000_000 + InfiniteTimes.LAST.getNano() / 1_000);

    private final Reshaping reshaping;
    private final Schema before;
    private final CellConversion conversion;
    private long errors;

    public ReshapedFiles(TableColumns before, Reshaping reshaping) {
        this.reshaping = reshaping;
        this.before = before.schema();
        this.conversion = new CellConversion(id -> reshaping.columns().isJson(id) && !before.isJson(id));
    }

    /// How many more rows have an error now.
    public long errors() {
        return errors;
    }

    /// @param table with the new columns
    /// @param isStopping tells that the process is to end. The result is null then.
    public FileChange rewrite(RoundFiles round, List<StoredFile> files, TableMetadata table, BooleanSupplier isStopping)
            throws SQLException, IOException {
        var change = new FileChange();
        var writer = new DataFileWriter(round, table);
        String cells = ColumnSql.joined(reshaping.columns().schema().asStruct(),
                each -> cell(each) + " as " + name(each.name()));
        for (StoredFile each : files) {
            if (isStopping.getAsBoolean()) return null;
            try (var reader = new DataFileReader(round)) {
                String rows = reader.live(each, before);
                errors += round.database().number("select count(" + error() + ") - count(" + RecordColumns.ERROR
                        + ") from " + rows);
                change.remove(each);
                change.addAll(writer.write("select " + cells + " from " + rows),
                        each.data().recordCount() - round.deleted(each).getCardinality());
            }
        }
        return change;
    }

    private String cell(NestedField column) {
        if (column.name().equals(RecordColumns.ERROR)) return error();
        if (column.name().equals(RecordColumns.REST)) return rest();
        String fill = reshaping.added().get(column.fieldId());
        if (fill != null) return ColumnSql.constant(fill, column.type());
        boolean wasDate = before.findType(column.fieldId()) instanceof Types.DateType;
        if (!wasDate || !(column.type() instanceof Types.TimestampType)) return converted(column);
        // The last day stood for infinity, and now its last moment does.
        return "if(%s = '\"infinity\"', %s, %s)".formatted(partOfRest(reshaping.moves().earlierName(fieldOf(column))),
                ColumnSql.constant(LAST_MICROS, column.type()), converted(column));
    }

    private String fieldOf(NestedField column) {
        return reshaping.source().fieldOf(column.name());
    }

    private static String partOfRest(String field) {
        return "json_extract(%s, %s)".formatted(RecordColumns.REST,
                literal("/" + field.replace("~", "~0").replace("/", "~1")));
    }

    private String converted(NestedField column) {
        return conversion.column(before.asStruct(), column, "try_cast");
    }

    private String error() {
        var errors = new StringJoiner(", ", "coalesce(", ")").add(RecordColumns.ERROR);
        for (NestedField each : retyped()) {
            errors.add("if(%s, %s, null)".formatted(loses(CellLoss.FAILS, each),
                    literal("the earlier value of " + each.name() + (each.type().isPrimitiveType()
                            ? " is no " + each.type() : " has a part that its new type cannot hold"))));
        }
        reshaping.added().forEach((id, fill) -> {
            if (fill == null) {
                errors.add(literal(Reshaping.unknownValue(reshaping.columns().schema().findColumnName(id))));
            }
        });
        return errors.toString();
    }

    /// The rest is joined as text, because DuckDB's functions for JSON would round the numbers that it has already.
    private String rest() {
        String rest = movedRest();
        // The rest of a value without fields need not be an object.
        String fields = "if(starts_with(%s, '{'), %1$s, '{\"%s\":' || %1$s || '}')"
                .formatted(rest, RecordColumns.VALUE);
        var parts = new StringJoiner(", ");
        var losses = new StringJoiner(" or ");
        for (NestedField each : retyped()) {
            NestedField origin = before.findField(each.fieldId());
            String loses = "(" + loses(CellLoss.FAILS, each) + " or " + loses(CellLoss.ROUNDS, each) + ")";
            losses.add(loses);
            String key = "if(list_contains(json_keys(%s), %s), %s, %2$s)"
                    .formatted(fields, literal(fieldOf(each)), literal(fieldOf(each) + "#" + each.fieldId()));
            parts.add("if(%s, to_json(%s) || ':' || %s, null)"
                    .formatted(loses, key, CellConversion.json(name(origin.name()), origin.type(), 0)));
        }
        return parts.length() == 0 ? rest : "if(%s, '{' || concat_ws(',', nullif((%s)[2:-2], ''), %s) || '}', %s)"
                .formatted(losses, fields, parts, rest);
    }

    /// The rest without the parts of dropped columns, and with the later names of renamed ones. In a patch, null
    /// removes a part.
    private String movedRest() {
        FieldMoves moves = reshaping.moves();
        if (moves.gone().isEmpty()) return RecordColumns.REST;
        var parts = new TreeMap<String, String>();
        moves.gone().forEach(each -> parts.put(each, "null"));
        moves.renamed().forEach((later, earlier) -> parts.put(later, partOfRest(earlier)));
        String patch = parts.entrySet().stream().map(each -> literal(each.getKey()) + ", " + each.getValue())
                .collect(Collectors.joining(", ", "json_object(", ")"));
        return "if(%s is null, null, nullif(cast(json_merge_patch(%<s, %s) as varchar), '{}'))"
                .formatted(RecordColumns.REST, patch);
    }

    private List<NestedField> retyped() {
        return reshaping.retyped().stream().map(reshaping.columns().schema()::findField).toList();
    }

    private String loses(CellLoss how, NestedField column) {
        NestedField origin = before.findField(column.fieldId());
        return Objects.requireNonNullElse(how.in(name(origin.name()), origin.type(), column, conversion.becomesJson()),
                "false");
    }
}
