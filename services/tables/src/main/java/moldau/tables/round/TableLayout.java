package moldau.tables.round;

import java.util.List;
import java.util.stream.Stream;
import moldau.tables.columns.RecordColumns;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortField;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;

/// How a table's rows are spread over its files: in partitions by the day of one column, and in the order of their
/// keys.
public final class TableLayout {
    private TableLayout() {}

    /// Whether a writer can follow the table's partitioning.
    static boolean isKnown(TableMetadata table) {
        return table.spec().fields().isEmpty() || dayColumn(table) != null;
    }

    /// Returns null unless the table is partitioned by the day of an outermost column, and by nothing else.
    public static NestedField dayColumn(TableMetadata table) {
        List<PartitionField> fields = table.spec().fields();
        boolean isByDay = fields.size() == 1 && fields.getFirst().transform().toString().equals("day");
        return isByDay ? table.schema().asStruct().field(fields.getFirst().sourceId()) : null;
    }

    /// Whether the table is partitioned by the day of a column that has this name, or had it before a renaming.
    public static boolean isByDayOf(String name, TableMetadata table) {
        return dayColumn(table) instanceof NestedField column
                && table.schemas().stream().anyMatch(each -> name.equals(each.findColumnName(column.fieldId())));
    }

    /// @param column null if the table lacks it
    public static boolean hasDays(NestedField column) {
        return column != null && List.of(Type.TypeID.DATE, Type.TypeID.TIMESTAMP).contains(column.type().typeId());
    }

    public static boolean isSortedByKey(TableMetadata table) {
        return table.sortOrder().sameOrder(SortOrder.builderFor(table.schema()).asc(RecordColumns.KEY).build());
    }

    /// Iceberg cannot open a table that lacks a column of its order, or of any partitioning that it has ever had.
    ///
    /// @throws TableStop if these columns lack one
    public static void expectKeptBy(Schema later, TableMetadata table) {
        Stream.concat(table.specs().stream().flatMap(each -> each.fields().stream()).map(PartitionField::sourceId),
                        table.sortOrder().fields().stream().map(SortField::sourceId))
                .filter(id -> later.findField(id) == null).findAny().ifPresent(id -> {
                    throw new TableStop(TableStop.Cause.OTHER_TABLE, "the table is partitioned or sorted by the column "
                            + table.schema().findColumnName(id) + ", which a schema drops or gives another type");
                });
    }
}
