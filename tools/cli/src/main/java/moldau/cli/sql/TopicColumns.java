package moldau.cli.sql;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.registry.record.CsvColumns;

/// The fields that the values of a topic are known to have. A sample gives the first idea of them. Readers widen it
/// whenever a record does not fit, and the query is then run again, so no value is ever dropped.
final class TopicColumns {
    /// Values whose names are data, such as maps by user id, have fields without end.
    static final int FIELDS_MAX = 1_000;

    /// The parts that every record has, in the order of their columns.
    enum Own {
        TIMESTAMP(CsvColumns.TIMESTAMP, ColumnType.TIME),
        PARTITION(CsvColumns.PARTITION, ColumnType.INTEGER),
        OFFSET(CsvColumns.OFFSET, ColumnType.INTEGER),
        KEY(CsvColumns.KEY, ColumnType.TEXT),
        VALUE(CsvColumns.VALUE, ColumnType.TEXT),
        HEADERS("_headers", ColumnType.JSON);

        final String column;
        final ColumnType type;

        Own(String column, ColumnType type) {
            this.column = column;
            this.type = type;
        }
    }

    /// @param own null for a field of the value
    record Column(String name, ColumnType type, Own own) {}

    private final Map<String, ColumnType> fields = new LinkedHashMap<>();
    private boolean hasWidened;
    private boolean isCut;

    /// Called by any thread.
    synchronized void widen(String field, ColumnType seen) {
        ColumnType known = fields.get(field);
        if (known == null && fields.size() == FIELDS_MAX) {
            isCut = true;
            return;
        }
        ColumnType wider = known == null ? seen : known.with(seen);
        hasWidened |= wider != known;
        fields.put(field, wider);
    }

    /// The columns as they are known now. From here on, [#hasWidened] tells whether they were too narrow.
    synchronized List<Column> fix() {
        hasWidened = false;
        var columns = new ArrayList<Column>();
        for (Own each : Own.values()) columns.add(new Column(each.column, each.type, each));
        fields.forEach((name, type) -> columns.add(new Column(name, type, null)));
        return columns;
    }

    synchronized boolean hasWidened() {
        return hasWidened;
    }

    /// Whether there are more fields than columns.
    synchronized boolean isCut() {
        return isCut;
    }
}
