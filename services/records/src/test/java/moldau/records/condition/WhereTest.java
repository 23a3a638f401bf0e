package moldau.records.condition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import moldau.client.Received;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WhereTest {
    private static final Received ORDER = record("""
            {"country":"DE","total":120,"paid":true,"note":"tea and milk or water","unit price":2.5,"a.b":1,
             "at":"2026-03-01T12:00:00.500Z","seconds":1772366400,"millis":"1772366400500","opens":"09:00:00",
             "items":[{"name":"it's tea"}],"url":"/?utm=mail"}""");

    private static Received record(String value) {
        return new Received("t", 2, 7, 1_772_366_400_000L, false, null, value.getBytes(StandardCharsets.UTF_8),
                List.of(), 0);
    }

    private static List<String> found(String where) {
        return Stream.of("{\"a\":null}", "{}", "{\"a\":0}").filter(each -> Where.of(where).test(record(each))).toList();
    }

    @Test
    void aStarStandsForAnyElement() {
        Received cart = record("{\"items\":[{\"p\":1,\"tags\":[]},{\"p\":4.4,\"tags\":[\"a\"]}],\"by\":{\"x\":2}}");

        assertEquals(List.of(true, false, true, true, false),
                Stream.of("items.*.p > 4", "items.*.p > 5", "value.items.*.tags.* = 'a'", "by.* = 2", "none.* != 1")
                        .map(each -> Where.of(each).test(cart)).toList());
    }

    @Test
    void aDateWithoutSeparatorsIsNotTakenForSecondsOf1970() {
        Where where = Where.parse("day < 2000-01-01");

        assertFalse(where.test(record("{\"day\":20260304}")));
        assertTrue(where.remarks().contains("cannot be compared"), where.remarks());
    }

    @Test
    void nullIsFound() {
        assertEquals(List.of("{\"a\":null}", "{}"), found("value.a = null"));
        assertEquals(List.of("{\"a\":0}"), found("value.a != null"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "country = \"DE\"", "value.country=='DE'", "total > 100 AND paid = true", "total < 5 or country <> 'FR'",
        "note = \"tea and milk or water\"", "milk or water", "it's and milk", "`unit price` = 2.5", "a.b = 1",
        "items.0.name CONTAINS 'TEA'", "\"utm=mail\"", "\"country\":\"DE\"", "partition = 2 and _offset >= 7",
        "at >= \"2026-03-01T12:00:00Z\"", "at < 2026-03-01T13:00:01+01:00", "at = 2026-03-01", "at <= '2026-03-01'",
        "seconds = 2026-03-01 12:00", "millis > 2026-03-01T12:00:00Z", "_timestamp = 2026-03-01T12:00Z",
        "_timestamp < now-1h", "opens = '09:00'"})
    void aRecordMatches(String condition) {
        Where where = Where.parse(condition);

        assertTrue(where.test(ORDER));
        assertEquals("", where.remarks());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "country = 'FR'", "total > 100 and paid = false", "total < 5 or country = 'FR' and paid = true", "coffee",
        "at > 2026-03-01", "at >= 2026-03-01T12:00:00-01:00", "_timestamp > now-1d"})
    void aRecordDoesNotMatch(String condition) {
        Where where = Where.parse(condition);

        assertFalse(where.test(ORDER));
        assertEquals("", where.remarks());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "country = DE", "country like 'D%'", "country in ('DE', 'FR')", "total between 1 and 5", "paid is not null",
        "total => 5", "country ~ \"D\"", "total >", "(total > 5 or total < 2)", "not total > 5", "value.total",
        "total > 5 && paid = true", "unit price > 2"})
    void aConditionThatIsNotUnderstoodIsRefused(String condition) {
        assertThrows(IllegalArgumentException.class, () -> Where.parse(condition));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ñuñoa", "value contains 'Ñuñoa'", "a/b", "u00f1"})
    void wordsAreFoundHoweverJsonSpellsThem(String condition) {
        assertTrue(Where.of(condition).test(record("{\"town\":\"\\u00d1u\\u00f1oa\",\"path\":\"a\\/b\"}")));
    }

    @Test
    void aTimeIsComparedByItsLettersOnlyWithTheBeginningOfATime() {
        assertTrue(Where.of("at > '2026-03' and at < '2026-03-01T13'").test(ORDER));
        for (String time : List.of("2026-03-01 9:00", "2026-3-1", "2026/03/01")) {
            Where where = Where.parse("at < '" + time + "'");

            assertFalse(where.test(ORDER), time);
            assertTrue(where.remarks().contains("cannot be compared"), time);
        }
    }

    @Test
    void aComparisonThatNoRecordAllowsIsExplained() {
        Where where = Where.parse("contry = 'DE' and total = '120' and at > '1 March'");

        assertFalse(where.test(record("{\"country\":\"DE\",\"total\":120,\"at\":\"2026-03-01\"}")));

        assertEquals("none of the records that were read has “contry”; “total” has values such as 120, which cannot be"
                + " compared with \"120\"; “at” has values such as \"2026-03-01\", which cannot be compared with"
                + " \"1 March\" (the values have fields such as country, total, at)", where.remarks());
    }
}
