package moldau.tables.rows;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.tables.columns.TableColumns;
import moldau.tables.source.ChangeMark;
import moldau.tables.source.FieldMoves;
import moldau.tables.source.SourceTable;

/// What a record does to the rows that a table already has. It takes a commit of its own.
public sealed interface TableChange {
    /// The columns must change before the record can become a row.
    ///
    /// @param columns with the ids that the table's files have
    /// @param retyped the ids of the outermost columns in which a type changes
    /// @param added what the rows get in each new column, by its id, as a `RowFile` spells it; null if that is unknown
    record Reshaping(TableColumns columns, SourceTable source, Set<Integer> retyped, Map<Integer, String> added,
            FieldMoves moves) implements TableChange {
        /// The error of a row whose value in a new column is unknown.
        public static String unknownValue(String column) {
            return "the database has not said what this row has in the new column " + column + ": update the row there";
        }

        public boolean changesRows() {
            return changedIds().findAny().isPresent();
        }

        /// The columns whose cells change, for people.
        public String columnNames() {
            return changedIds().map(columns.schema()::findColumnName).sorted().collect(Collectors.joining(", "));
        }

        private Stream<Integer> changedIds() {
            return Stream.concat(retyped.stream(),
                    added.keySet().stream().filter(id -> !RowFile.NULL.equals(added.get(id))));
        }
    }

    /// The record deletes all rows that were sent before it.
    record Truncation(ChangeMark mark, SourceTable source) implements TableChange {}
}
