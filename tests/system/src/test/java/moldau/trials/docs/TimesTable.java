package moldau.trials.docs;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.records.json.PlainJson;

/// Random rows of times and numbers, as a table of PostgreSQL and as the records of a topic. Those are Avro with
/// Debezium's types, or nested JSON without a schema.
final class TimesTable {
    static final int ROWS = 24;
    private static final Instant FIRST_DAY = Instant.parse("2026-01-01T00:00:00Z");

    /// @param kind as in [TimeQuestions]
    /// @param avro the type, and after a space Debezium's name for it
    private record Column(String name, String kind, String postgres, String avro) {}

    private static final List<Column> COLUMNS = List.of(new Column("id", "", "int", "int"),
            new Column("issued", "date", "date", "int Date"), new Column("due", "date", "date", "int Date"),
            new Column("paid", "stamp", "timestamp", "long MicroTimestamp"),
            new Column("sent", "stamp", "timestamp", "long MicroTimestamp"),
            new Column("seen", "stamp", "timestamp(3)", "long Timestamp"),
            new Column("fine", "stamp", "timestamp", "long NanoTimestamp"),
            new Column("zoned", "stamp", "timestamptz", "string ZonedTimestamp"),
            new Column("opens", "clock", "time", "long MicroTime"), new Column("shuts", "clock", "time(3)", "int Time"),
            new Column("took", "span", "interval", "long MicroDuration"), new Column("n", "days", "int", "int"),
            new Column("big", "", "bigint", "long"), new Column("price", "number", "float8", "double"),
            new Column("name", "", "text", "string"));

    final String name;
    final boolean hasSchema;
    private final Random random;
    private final List<Column> columns;
    private final List<Map<Column, Object>> rows = new ArrayList<>();

    TimesTable(String name, boolean hasSchema, Random random) {
        this.name = name;
        this.hasSchema = hasSchema;
        this.random = random;
        // JSON has no spelling for these two.
        this.columns = COLUMNS.stream().filter(each -> hasSchema || !each.kind.matches("clock|span")).toList();
        for (int id = 0; id < ROWS; id++) {
            var row = new LinkedHashMap<Column, Object>();
            for (Column each : columns) row.put(each, each.name.equals("id") ? id : value(each));
            rows.add(row);
        }
    }

    List<String> columnsOf(String kind) {
        return columns.stream().filter(each -> each.kind.equals(kind)).map(Column::name).toList();
    }

    private Object value(Column column) {
        if (random.nextInt(8) == 0) return null;
        // Many values are whole days, so that columns of different types are sometimes equal.
        long ms = random.nextBoolean() ? 0 : random.nextInt(86_400_000);
        Instant day = FIRST_DAY.plus(random.nextInt(60), ChronoUnit.DAYS);
        return switch (column.kind) {
            case "date" -> day;
            case "stamp" -> day.plusMillis(ms);
            case "clock" -> Duration.ofMillis(ms);
            case "span" -> Duration.ofMillis(ms * 5);
            case "days" -> random.nextInt(-5, 40);
            case "number" -> random.nextInt(-400, 40_000) / 4.0 + 0.125;
            default -> column.name.equals("big") ? (Object) (day.toEpochMilli() * 1_000_000 + ms)
                    : List.of("tea", "milk").get(random.nextInt(2));
        };
    }

    String create() {
        return columns.stream().map(each -> each.name + " " + each.postgres)
                .collect(Collectors.joining(", ", "create table " + name + " (", ");\n"))
                + rows.stream().map(row -> columns.stream().map(each -> literal(each, row.get(each)))
                        .collect(Collectors.joining(", ", "(", ")")))
                .collect(Collectors.joining(", ", "insert into " + name + " values ", ";\n"));
    }

    private static String literal(Column column, Object value) {
        if (!(value instanceof Duration time)) return value == null ? "null" : "'" + value + "'";
        return "'" + (column.kind.equals("span") ? time : LocalTime.ofNanoOfDay(time.toNanos())) + "'";
    }

    String avroSchema() {
        List<?> fields = columns.stream().map(each -> {
            String[] type = each.avro.split(" ");
            return Map.of("name", each.name, "type", List.of("null", PlainJson.object("type", type[0],
                    "connect.name", type.length == 1 ? null : "io.debezium.time." + type[1])));
        }).toList();
        return PlainJson.write(Map.of("type", "record", "name", "Envelope", "fields", List.of(
                Map.of("name", "after", "type", Map.of("type", "record", "name", "Value", "fields", fields)))));
    }

    /// The records as JSON, which the schema encodes if there is one.
    ///
    /// @param spoils whether one record has a text that is no value of its column
    List<String> records(boolean spoils) {
        int spoiled = spoils ? random.nextInt(ROWS) : -1;
        String column = hasSchema ? "zoned" : List.of("issued", "paid", "n", "price").get(random.nextInt(4));
        return IntStream.range(0, ROWS).mapToObj(i -> {
            var after = new LinkedHashMap<String, Object>();
            rows.get(i).forEach((each, value) -> after.put(each.name, spelled(each, value)));
            if (i == spoiled) after.put(column, "n/a");
            return PlainJson.write(Map.of("after", after));
        }).toList();
    }

    private Object spelled(Column column, Object value) {
        if (value instanceof Instant time && (!hasSchema || column.name.equals("zoned"))) {
            if (column.kind.equals("date")) return time.toString().substring(0, "2026-01-01".length());
            return hasSchema ? time.toString() : time.atOffset(ZoneOffset.ofHours(random.nextInt(-3, 4))).toString();
        }
        Duration count = value instanceof Instant time ? Duration.between(Instant.EPOCH, time)
                : value instanceof Duration time ? time : null;
        if (count == null) return value;
        if (column.avro.contains("Date")) return count.toDays();
        if (column.avro.contains("Nano")) return count.toNanos();
        return count.toMillis() * (column.avro.contains("Micro") ? 1_000 : 1);
    }
}
