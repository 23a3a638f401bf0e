package moldau.cli.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.cli.Said;
import moldau.client.Event;
import moldau.client.Received;
import moldau.records.condition.Where;
import moldau.records.json.FieldSelection;
import moldau.records.json.PlainJson;
import moldau.records.value.Decoded;
import moldau.records.value.FieldPath;
import moldau.records.value.LatestSchemas;
import moldau.records.value.LazyRecord;
import moldau.records.value.ReadAs;
import moldau.records.value.RecordDecoder;
import moldau.records.value.RecordEncoder;
import moldau.records.value.RecordFields;
import moldau.wire.batch.Header;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Searches and queries that skip records and fields find what a scan of all decoded records finds. The topic has two
/// versions of a schema, corrupt values, timestamps out of order, and keys in any partition.
/// `-Dsearch.conditions=N` sets how many random conditions are tried, and `-Dsearch.seed` draws others.
@Tag("long")
@Tag("services")
@Timeout(600)
class SkippingSearchTest {
    private static final int CONDITIONS = Integer.getInteger("search.conditions", 25);
    private static final long SEED = Long.getLong("search.seed", 1);
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 600;
    private static final long FIRST_MS = System.currentTimeMillis() - 3_600_000;
    private static final String VALUE = """
            {"type": "record", "name": "Change", "fields": [{"name": "after", "type": ["null",
              {"type": "record", "name": "Row", "fields": [{"name": "town", "type": "string"}, %s]}]},
              {"name": "tags", "type": {"type": "array", "items": "int"}}]}""";
    private static final Random RANDOM = new Random(SEED);
    private static final List<RecordFields> ALL = new ArrayList<>();

    @TempDir
    static Path directory;

    private static Ways ways;
    private static RecordEncoder keys;

    /// Decodes each value whole, whatever is wanted of it.
    private static final class WholeParts implements LazyRecord.Parts {
        private final RecordDecoder decoder = new RecordDecoder(ways.registry());
        private final LatestSchemas latest = LatestSchemas.current(ways.registry());
        private int values;

        @Override
        public Decoded key(Received record) {
            return decoder.key(record);
        }

        @Override
        public Decoded value(Received record, FieldSelection wanted) {
            values++;
            return decoder.valueBy(latest, record, FieldSelection.ALL);
        }
    }

    @BeforeAll
    static void fill() throws IOException {
        ways = new Ways(directory);
        ways.command("", "topic", "create", "changes", "-p", Integer.toString(PARTITIONS));
        keys = register("key", "{'type': 'record', 'name': 'Key', 'fields': [{'name': 'id', 'type': 'int'}]}");
        RecordEncoder first = register("value", VALUE.formatted("{'name': 'sum', 'type': 'int'}"));
        RecordEncoder second = register("value", VALUE.formatted(
                "{'name': 'total', 'type': 'int', 'aliases': ['sum']}, {'name': 'tax', 'type': 'int', 'default': 3}"));
        var events = new ArrayList<Event>();
        var ends = new long[PARTITIONS];
        var parts = new WholeParts();
        for (int i = 0; i < RECORDS; i++) {
            byte[] value = RANDOM.nextBoolean() ? value(first, "sum") : value(second, "total");
            var event = new Event("changes", RANDOM.nextInt(PARTITIONS),
                    FIRST_MS + i + (RANDOM.nextInt(15) == 0 ? RANDOM.nextInt(-300, 100) : 0),
                    RANDOM.nextInt(20) == 0 ? null : keys.encode("{\"id\":" + digit() + "}"), value,
                    RANDOM.nextBoolean() ? List.of() : List.of(Header.of("try", ("" + digit()).getBytes(UTF_8))));
            events.add(event);
            var record = new Received("changes", event.partition(), ends[event.partition()]++, event.timestampMs(),
                    false, event.key(), value, event.headers(), 0);
            ALL.add(new LazyRecord(record, parts, parts.decoder).whole());
        }
        for (int i = 0; i < RECORDS; i += 60) ways.write(events.subList(i, i + 60));
    }

    @AfterAll
    static void stop() {
        ways.close();
    }

    private static RecordEncoder register(String part, String schema) throws IOException {
        Path file = Files.writeString(directory.resolve("schema.avsc"), schema.replace('\'', '"'));
        ways.command("", "schema", "add", "changes-" + part, file.toString());
        return RecordEncoder.of(ways.registry(), "changes-" + part, null);
    }

    private static int digit() {
        return RANDOM.nextInt(10);
    }

    private static byte[] value(RecordEncoder version, String number) {
        String json = PlainJson.write(PlainJson.object("tags", List.of(digit(), digit()),
                "after", digit() == 0 ? null : PlainJson.object("town", "town" + digit(), number, digit())));
        return switch (RANDOM.nextInt(20)) {
            case 0 -> null;
            case 1 -> json.getBytes(UTF_8);
            case 2, 3, 4 -> Damage.to(version.encode(json), RANDOM);
            default -> version.encode(json);
        };
    }

    private static String pick(String... choices) {
        return choices[RANDOM.nextInt(choices.length)];
    }

    private static String comparison() {
        String sign = " " + pick("=", "!=", "<", "<=", ">", ">=") + " ";
        return switch (digit()) {
            case 0, 1 -> "partition" + sign + RANDOM.nextInt(-1, PARTITIONS + 1) + pick("", "", ".5");
            case 2, 3 -> "offset" + sign + RANDOM.nextInt(-5, 120) + pick("", "", "", ".5", "e30");
            case 4, 5 -> "_timestamp" + sign
                    + Instant.ofEpochMilli(FIRST_MS + RANDOM.nextInt(-50, 750)).plusNanos(RANDOM.nextInt(2));
            case 6 -> "key.id = " + digit();
            case 7 -> pick("after = null", "value contains 'town3'", "key = null", "after._type = 'Row'");
            default -> pick("header.try", "after.total", "after.sum", "after.tax", "after.*", "tags.*", "tags.1")
                    + sign + digit();
        };
    }

    private static <T> List<T> some(int countMax, Supplier<T> maker) {
        return Stream.generate(maker).limit(RANDOM.nextInt(countMax) + 1).toList();
    }

    @Test
    void randomConditions() throws Exception {
        for (int i = 0; i < CONDITIONS; i++) {
            List<List<String>> parts = some(2, () -> some(3, SkippingSearchTest::comparison));
            String where = parts.stream().map(it -> String.join(" and ", it)).collect(Collectors.joining(" or "));
            List<List<Where>> singly = parts.stream().map(it -> it.stream().map(Where::parse).toList()).toList();
            List<String> expected = ALL.stream()
                    .filter(record -> singly.stream().anyMatch(all -> all.stream().allMatch(it -> it.matches(record))))
                    .map(each -> each.stored().partition() + ":" + each.stored().offset()).sorted().toList();
            String what = "seed " + SEED + ": " + where;

            assertEquals(expected, consume(where).out().lines().sorted().toList(), what);
            assertEquals(expected, inConsole(where), what);
            Where whole = Where.parse(where);
            ALL.forEach(whole::matches);
            // An export is refused if the condition cannot tell whether it needs a corrupt record.
            if (whole.unread().corruptCount() > 0) continue;
            assertEquals(expected, Pattern.compile("\r\n[-\\d]+T[^,]+,(\\d+),(\\d+),").matcher(ask("export", where, ""))
                    .results().map(each -> each.group(1) + ":" + each.group(2)).sorted().toList(), what);
        }
    }

    private static Said consume(String where) {
        Said said = ways.attempt("", "consume", "changes", "--from-beginning", "--exit", "--where", where,
                "--skip-undecodable", "-f", "%p:%o\\n");
        // The few records within a condition's bounds may all lack one of its fields.
        assertTrue(said.exit() == 0 || said.err().contains("M-2053"), said.err());
        return said;
    }

    private static String ask(String route, String where, String more) throws Exception {
        return ways.getPage("/api/topics/changes/" + route + "?where=" + URLEncoder.encode(where, UTF_8) + more);
    }

    private static List<String> inConsole(String where) throws Exception {
        var found = new ArrayList<String>();
        for (Object next = ""; next != null; ) {
            Object page = PlainJson.read(ask("records", where, "&count=" + RANDOM.nextInt(10, 200) + "&next=" + next));
            for (Object each : (List<?>) FieldPath.within(page, "records")) {
                found.add(FieldPath.within(each, "partition") + ":" + FieldPath.within(each, "offset"));
            }
            next = FieldPath.within(page, "next");
        }
        return found.stream().sorted().toList();
    }

    private static int recordsRead(String where) throws Exception {
        return ((BigDecimal) FieldPath.within(PlainJson.read(ask("records", where, "&count=1000")), "read")).intValue();
    }

    @Test
    void recordsOutsideTheBoundsAreNotRead() throws Exception {
        assertEquals(3, recordsRead("partition = 2 and offset > 10 and offset <= 13"));
        assertTrue(recordsRead("_timestamp > " + Instant.ofEpochMilli(FIRST_MS + 500)) < 200);
        // The command reports a missing field as soon as it has read one record.
        assertTrue(consume("absent = 1 and offset = 7").err().contains("absent"));
        assertEquals("", consume("absent = 1 and offset = 7000").err());
    }

    @Test
    void theValueOfAnotherKeyIsNotDecoded() {
        var parts = new WholeParts();
        Where where = Where.parse("total = 1 and key.id = 7");
        for (int id = 0; id < 100; id++) {
            var record = new Received("changes", 0, id, 0, false, keys.encode("{\"id\":" + id + "}"),
                    "{\"total\":1}".getBytes(UTF_8), List.of(), 0);
            assertEquals(id == 7, where.matches(new LazyRecord(record, parts, parts.decoder)));
        }
        assertEquals(2, parts.values, "the match, and the first record, which shows that the field exists");
    }

    @Test
    void aWantedKeyIsEncodedLikeTheKeysOfItsTopic() {
        byte[] avro = keys.encode("{\"id\":1}");
        String seven = HexFormat.of().formatHex(keys.encode("{\"id\":7}"));
        assertEquals(List.of(seven), likely("key.id = 7 and a = 1 or key.id = 'x'", avro, ReadAs.AUTO));
        assertEquals(List.of(), likely("key.id = 7 or a = 1", avro, ReadAs.AUTO));
        assertEquals(List.of("61", "37"), likely("key = 'a' or key = 7", new byte[] {'b'}, ReadAs.AUTO));
        assertEquals(List.of("00000007"), likely("key = 7", new byte[4], ReadAs.INTEGER));
    }

    private static List<String> likely(String where, byte[] sample, ReadAs keyAs) {
        Decoded key = new RecordDecoder(ways.registry()).readAs(keyAs, null)
                .key(new Received("changes", 0, 0, 0, false, sample, null, List.of(), 0));
        return Where.parse(where).likelyKeys().encodedLike(sample, key).stream().map(HexFormat.of()::formatHex)
                .toList();
    }

    /// The subquery's `*` makes SQL decode every field.
    @ParameterizedTest
    @ValueSource(strings = {"select sum(after.total), sum(AFTER.Tax), count(after.town.lower()) from %s c",
        "select sum(c.after.total), count(distinct after) from %s c",
        "select sum(after.total), count(distinct c.after['town']), sum(tags[1]) from %s c",
        "select sum(a.after.total) from %1$s a join %1$s b using (after)",
        "select sum(after.total), sum(length(to_json(c)->>'$')) from %s c",
        "select max(a.town), sum(t) from (select after a, after.total t from %s c)"})
    void aQueryGivesWhatItGivesWithAllFields(String query) {
        assertEquals(sql(query.formatted("(select * from changes)")), sql(query.formatted("changes")), "seed " + SEED);
    }

    private static String sql(String query) {
        return ways.command("", "sql", query, "--skip-undecodable", "-o", "csv").out();
    }
}
