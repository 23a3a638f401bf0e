package moldau.cli.sql;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.registry.record.CsvColumns;

/// The fields that the values of a topic are known to have. A sample gives the first idea of them. Readers widen it
/// whenever a record does not fit, and the query is then run again, so no value is ever dropped.
final class TopicColumns {
    /// Values whose names are data, such as maps by user id, have fields without end.
    static final int FIELDS_MAX = 1_000;
    /// DuckDB's limit, for the digits before and after the point together.
    static final int DECIMAL_DIGITS_MAX = 38;
    /// The scales of times.
    private static final int MICROS = 6;
    private static final int NANOS = 9;
    /// What 64 bits of nanoseconds can hold.
    private static final Instant NANOS_MIN = Instant.parse("1678-01-01T00:00:00Z");
    private static final Instant NANOS_MAX = Instant.parse("2262-01-01T00:00:00Z");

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
    /// @param scale the places after the point of a [ColumnType#DECIMAL]. For a [ColumnType#TIME] it is 0 until a value
    ///     has nanoseconds, and then says whether they are kept or cut.
    record Column(String name, ColumnType type, Own own, int scale) {
        Column(String name, ColumnType type, Own own) {
            this(name, type, own, 0);
        }

        boolean holds(BigDecimal number) {
            return fits(number, scale);
        }

        /// @return null if the column is too narrow for the time
        Long cell(Instant time) {
            if (scale == NANOS) return time.isBefore(NANOS_MIN) || time.isAfter(NANOS_MAX) ? null : nanos(time);
            return scale == 0 && time.getNano() % 1_000 != 0 ? null : ColumnType.micros(time);
        }

        private static Long nanos(Instant time) {
            return time.getEpochSecond() * 1_000_000_000 + time.getNano();
        }

        /// The expression that makes this column of what its reader gives.
        String converted(String carrier) {
            boolean hasNanos = type == ColumnType.TIME && scale == NANOS;
            return hasNanos ? "make_timestamp_ns(" + carrier + ")::timestamptz_ns" : type.converted(carrier, scale);
        }
    }

    private final Map<String, ColumnType> fields = new LinkedHashMap<>();
    /// What some values of a column of text are instead: [ColumnType#REAL] for numbers, or [ColumnType#TIME].
    private final Map<String, ColumnType> mixed = new LinkedHashMap<>();
    private final Map<String, Integer> scales = new HashMap<>();
    private boolean hasWidened;
    private boolean isCut;
    private final Map<Own, ColumnType> chosen;
    private final Predicate<String> mayKeepNanos;
    /// The columns of doubles in which a number has lost digits.
    private final Set<String> rounded = new TreeSet<>();

    TopicColumns() {
        this(Own.KEY.type, Own.VALUE.type, _ -> false);
    }

    /// @param key the type of the column of whole keys; so is `value`
    /// @param mayKeepNanos whether the query only shows a field. DuckDB has few functions for nanoseconds.
    TopicColumns(ColumnType key, ColumnType value, Predicate<String> mayKeepNanos) {
        this.mayKeepNanos = mayKeepNanos;
        chosen = Map.of(Own.KEY, key, Own.VALUE, value);
    }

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
        if (wider != ColumnType.TEXT) return;
        if (isNumber(known) || isNumber(seen)) noteNumber(field);
        else if (isTime(known) || isTime(seen)) mixed.putIfAbsent(field, ColumnType.TIME);
    }

    /// Makes room for a decimal, by more places or else as text, which keeps all its digits. Called by any thread.
    synchronized void widenFor(String field, BigDecimal number) {
        widen(field, ColumnType.DECIMAL);
        if (fields.get(field) != ColumnType.DECIMAL) return;
        int known = scales.getOrDefault(field, 0);
        int scale = Math.max(known, number.scale());
        hasWidened |= scale != known;
        scales.put(field, scale);
        if (!fits(number, scale)) widen(field, ColumnType.TEXT);
    }

    /// Makes room for a time that the column does not hold: by nanoseconds, or else by cutting them. Called by any
    /// thread.
    synchronized void widenFor(Column column) {
        if (fields.get(column.name) != ColumnType.TIME && fields.get(column.name) != ColumnType.DATE) return;
        boolean keeps = column.scale == 0 && scales.getOrDefault(column.name, 0) != MICROS
                && mayKeepNanos.test(column.name);
        scales.put(column.name, keeps ? NANOS : MICROS);
        hasWidened = true;
    }

    /// Called by any thread.
    synchronized void noteRounded(String field) {
        rounded.add(field);
    }

    /// Explains each of these fields that has lost digits in its column.
    synchronized List<String> explainInexact(Predicate<String> isUsed) {
        var lines = new ArrayList<String>();
        fields.forEach((field, type) -> {
            if (!isUsed.test(field)) return;
            String name = Printable.escape(LockedDatabase.identifier(field));
            String text = "(_value->>" + Printable.escape(LockedDatabase.literal(field)) + ")";
            if (type == ColumnType.TIME && scales.getOrDefault(field, 0) == MICROS) {
                lines.add(name + " is cut to microseconds; " + text + "::timestamptz_ns has its nanoseconds");
            } else if (type == ColumnType.REAL && rounded.contains(field)) {
                lines.add(name + " is DOUBLE, which rounds some of its numbers; " + text + " has their digits");
            }
        });
        return lines;
    }

    private static boolean fits(BigDecimal number, int scale) {
        long wholeDigits = Math.max(0, (long) number.precision() - number.scale());
        return number.scale() <= scale && wholeDigits + scale <= DECIMAL_DIGITS_MAX;
    }

    private static boolean isNumber(ColumnType type) {
        return type != null && type.isNumber();
    }

    private static boolean isTime(ColumnType type) {
        return type == ColumnType.DATE || type == ColumnType.TIME;
    }

    /// Notes that a column of text has a value that is a number. Called by any thread.
    synchronized void noteNumber(String field) {
        mixed.put(field, ColumnType.REAL);
    }

    /// Explains each of these fields that is text although it has numbers or times, because 9 then sorts after 10.
    synchronized List<String> explainMixed(Predicate<String> isUsed) {
        var lines = new ArrayList<String>();
        mixed.forEach((field, type) -> {
            if (!isUsed.test(field)) return;
            boolean hasNumbers = type == ColumnType.REAL;
            String name = Printable.escape(LockedDatabase.identifier(field));
            lines.add(name + " is compared and sorted as text, because only some of its values are "
                    + (hasNumbers ? "numbers of up to " + DECIMAL_DIGITS_MAX + " digits" : "times")
                    + "; try_cast(" + name + " as "
                    + (hasNumbers ? "double" : "timestamptz") + ") converts them, and gives NULL for the rest");
        });
        return lines;
    }

    /// The columns as they are known now. From here on, [#hasWidened] tells whether they were too narrow.
    synchronized List<Column> fix() {
        hasWidened = false;
        var columns = new ArrayList<Column>();
        for (Own each : Own.values()) columns.add(new Column(each.column, chosen.getOrDefault(each, each.type), each));
        fields.forEach((name, type) -> columns.add(new Column(name, type, null, scales.getOrDefault(name, 0))));
        return columns;
    }

    synchronized boolean has(String field) {
        return fields.containsKey(field);
    }

    synchronized boolean hasWidened() {
        return hasWidened;
    }

    /// Whether there are more fields than columns.
    synchronized boolean isCut() {
        return isCut;
    }
}
