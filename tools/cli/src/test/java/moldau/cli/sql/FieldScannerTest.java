package moldau.cli.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Supplier;
import moldau.cli.sql.TopicColumns.Column;
import moldau.records.format.DataType;
import org.junit.jupiter.api.Test;

/// Whatever the scanner accepts, Jackson reads in the same way. `-Dscanner.rounds=N` tries more records.
class FieldScannerTest {
    private static final int ROUNDS = Integer.getInteger("scanner.rounds", 200);
    private static final int RECORDS_PER_ROUND = 100;
    private static final List<Column> COLUMNS = List.of(column("n", ColumnType.INTEGER), column("x", ColumnType.REAL),
            column("note", ColumnType.TEXT), column("größe", ColumnType.TEXT), column("", ColumnType.BOOLEAN),
            column("day", ColumnType.DATE), column("at", ColumnType.TIME), column("more", ColumnType.JSON),
            column("no", ColumnType.UNKNOWN));
    private static final List<String> ODD_VALUES = List.of("null", "-0", "-0.0", "0e0", "1E400", "1e-400", "01", "1.",
            ".5", "+1", "-", "1e", "1e+", "9223372036854775807", "-9223372036854775808", "9223372036854775808",
            "1".repeat(1_001), "NaN", "truefalse", "nul", "\"\\ud83d\\ude00\"", "\"\\u12g4\"", "\"\\x\"", "\"\\\"\"",
            "\"\t\"", "\"2026-02-30\"", "[1,]", "[1}", "{\"a\"}", "{\"a\":1,}", "{1:2}", "{\"\\u006e\":1}",
            "[".repeat(600) + "]".repeat(600), "1,\"\\u006e\":7", "1,\"n\":8", "1,\"other\":2");
    private static final byte[] DAMAGE =
            HexFormat.of().parseHex("225c7b7d5b5d2c3a2e2d30654520090b007f80a0bfc0c2e0edf0f4f5");

    private final Random random = new Random(41);

    private static Column column(String name, ColumnType type) {
        return new Column(name, type, null);
    }

    @Test
    void ordinaryRecordsNeedNoParser() {
        var reader = new FieldReader(new TopicColumns(), COLUMNS.subList(0, 7), null);
        byte[] json = """
                { "more": [{"a": "\\"\\u00e9"}, [], null], "n": -12, "x": 0.1, "note": "žluť 😀", "größe": null,
                  "": true, "day": "1970-01-02", "at": "1970-01-01T00:00:01Z" }""".getBytes(UTF_8);
        var cells = new Object[7];

        assertTrue(reader.scan(json, 0, json.length, cells));

        assertArrayEquals(new Object[] {-12L, 0.1, "žluť 😀".getBytes(UTF_8), null, true, 86_400_000_000L, 1_000_000L},
                cells);
    }

    @Test
    void generatedAndDamagedRecordsAreReadAsJacksonReadsThem() {
        int accepted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            var shuffled = new ArrayList<>(COLUMNS);
            Collections.shuffle(shuffled, random);
            List<Column> wanted = List.copyOf(shuffled.subList(0, 1 + random.nextInt(3)));
            Set<String> expected =
                    random.nextBoolean() ? null : Set.copyOf(COLUMNS.stream().map(Column::name).toList());
            var known = new TopicColumns();
            var reader = new FieldReader(known, wanted, expected);
            var scanning = new FieldReader(new TopicColumns(), wanted, expected);
            for (int i = 0; i < RECORDS_PER_ROUND; i++) {
                if (random.nextInt(10) == 0) Collections.shuffle(shuffled, random);
                byte[] json = damaged(object(shuffled).getBytes(UTF_8));
                // The bytes around a value belong to other records, and would complete one that is cut short.
                byte[] window = ("{" + " ".repeat(json.length) + "\"}        ").getBytes(UTF_8);
                System.arraycopy(json, 0, window, 1, json.length);
                var scanned = new Object[wanted.size()];
                if (!scanning.scan(window, 1, json.length, scanned)) continue;
                accepted++;
                var parsed = new Object[wanted.size()];
                Supplier<String> which = () -> wanted + " of " + new String(json, UTF_8);
                assertTrue(reader.parse(json, 0, json.length, DataType.Simple.ANY, parsed), which);
                assertArrayEquals(parsed, scanned, which);
                assertFalse(known.hasWidened(), which);
            }
        }
        assertTrue(accepted > ROUNDS * RECORDS_PER_ROUND / 4, "only " + accepted + " records were compared");
    }

    private String object(List<Column> columns) {
        var members = new StringJoiner(",", "{", "}");
        for (Column each : columns) {
            if (random.nextInt(12) == 0) continue;
            members.add(space() + '"' + each.name() + '"' + space() + ':' + space() + value(each.type()) + space());
        }
        return members.toString();
    }

    private String space() {
        return random.nextInt(40) == 0 ? pick(List.of(" ", "\r\n\t")) : "";
    }

    private String value(SqlType type) {
        if (random.nextInt(30) == 0) return pick(ODD_VALUES);
        return switch ((ColumnType) (random.nextInt(30) == 0 ? pick(COLUMNS).type() : type)) {
            case UNKNOWN -> "null";
            case BOOLEAN -> Boolean.toString(random.nextBoolean());
            case INTEGER -> Long.toString(random.nextLong() >> random.nextInt(64));
            case REAL -> (random.nextLong() >> 16 + random.nextInt(48)) + "." + "0".repeat(random.nextInt(3))
                    + (random.nextInt() >>> 1 + random.nextInt(31)) + pick(List.of("", "", "", "e-7", "E+21"));
            case DATE -> "\"2026-03-0" + (1 + random.nextInt(9)) + '"';
            case TIME -> "\"2026-03-01T12:00:0" + random.nextInt(10) + ".25+01:00\"";
            case JSON -> "[" + value(pick(COLUMNS).type()) + ",{\"n\":" + value(ColumnType.REAL) + "},{},[]]";
            default ->
                    '"' + pick(List.of("", "DE", "n/a", "a,b}", "é€😀\u0800\ud7ff\udbff\udfff", "a\\nb")) + '"';
        };
    }

    private byte[] damaged(byte[] json) {
        int at = random.nextInt(json.length);
        switch (random.nextInt(8)) {
            case 0 -> json = Arrays.copyOf(json, at);
            case 1 -> System.arraycopy(json, at + 1, json, at, json.length - at - 1);
            case 2, 3 -> json[at] = DAMAGE[random.nextInt(DAMAGE.length)];
            default -> { }
        }
        return json;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
