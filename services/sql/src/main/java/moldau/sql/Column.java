package moldau.sql;

import moldau.records.csv.CsvColumns;
import moldau.records.value.ReadAs;
import moldau.sql.SqlType.Simple;

/// A column of a topic's table.
///
/// @param field its name in the records' values; null if it is one of [Own]
/// @param own null for a field
record Column(String name, SqlType type, String field, Own own) {
    /// The parts that every record has, in the order of their columns.
    enum Own {
        TIMESTAMP(CsvColumns.TIMESTAMP, new SqlType.Counted(Simple.TIMESTAMPTZ)),
        PARTITION(CsvColumns.PARTITION, Simple.BIGINT),
        OFFSET(CsvColumns.OFFSET, Simple.BIGINT),
        KEY(CsvColumns.KEY, Simple.VARCHAR),
        VALUE(CsvColumns.VALUE, Simple.VARCHAR),
        HEADERS("_headers", Simple.JSON);

        final String column;
        private final SqlType type;

        Own(String column, SqlType type) {
            this.column = column;
            this.type = type;
        }

        /// @return null if there is none
        static Own named(String name) {
            for (Own each : values()) if (each.column.equalsIgnoreCase(name)) return each;
            return null;
        }

        /// @param choice of `--key-as` or `--value-as`; null if the user has made none
        Column readAs(ReadAs choice) {
            SqlType chosen = switch (choice) {
                case INTEGER -> Simple.BIGINT;
                case UUID -> Simple.UUID;
                case JSON -> Simple.JSON;
                case null, default -> type;
            };
            return new Column(column, chosen, null, this);
        }
    }
}
