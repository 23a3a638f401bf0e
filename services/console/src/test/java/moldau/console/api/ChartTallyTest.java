package moldau.console.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import moldau.client.Received;
import moldau.console.api.ChartTally.Measure;
import moldau.records.value.FieldPath;
import moldau.records.value.RecordFields;
import org.junit.jupiter.api.Test;

class ChartTallyTest {
    private static final long NOW_MS = 1_000_000;

    private static ChartTally tally(Measure measure) {
        return new ChartTally(measure, FieldPath.of("total"), FieldPath.of("country"), 60_000, NOW_MS);
    }

    private static void add(ChartTally tally, int secondsAgo, String country, String total) {
        byte[] value = ("{\"country\":\"" + country + "\",\"total\":" + total + "}").getBytes(StandardCharsets.UTF_8);
        tally.add(new RecordFields(
                new Received("t", 0, 0, NOW_MS - secondsAgo * 1_000L, false, null, value, List.of(), 0)));
    }

    private static List<?> series(ChartTally tally) {
        return (List<?>) tally.shown().get("series");
    }

    private static Object part(ChartTally tally, int line, String name) {
        return ((Map<?, ?>) series(tally).get(line)).get(name);
    }

    private static List<?> lastThree(ChartTally tally) {
        return ((List<?>) part(tally, 0, "values")).subList(ChartTally.STEPS - 3, ChartTally.STEPS);
    }

    @Test
    void eachElementOfAListCountsForItsOwnGroup() {
        var tally = new ChartTally(Measure.SUM, FieldPath.of("total.*.n"), FieldPath.of("total.*.sku"), 60_000, NOW_MS);
        add(tally, 0, "DE", """
                [{"sku":"tea","n":1.5},{"sku":"bag"},{"sku":"pot","n":2},{"sku":"tea","n":4}]""");

        assertEquals(List.of("tea", 5.5, "pot", 2.0), List.of(part(tally, 0, "label"), part(tally, 0, "total"),
                part(tally, 1, "label"), part(tally, 1, "total")));
    }

    @Test
    void anAverageWeighsRecordsAndHasGapsWhereThereAreNone() {
        ChartTally tally = tally(Measure.AVERAGE);
        add(tally, 2, "DE", "1");
        add(tally, 2, "DE", "\"3\"");
        add(tally, 0, "DE", "-7");
        add(tally, 0, "DE", "\"many\"");
        add(tally, 60, "DE", "1000");

        assertEquals(Arrays.asList(2.0, null, -7.0), lastThree(tally));
        assertEquals(-1.0, part(tally, 0, "total"));
        assertEquals(1L, tally.shown().get("withoutNumber"));
        assertEquals(1L, tally.shown().get("outsideWindow"));
    }

    @Test
    void stepsThatWereSkippedAreUnknownAndOldStepsLeave() {
        ChartTally tally = tally(Measure.SUM);
        add(tally, 59, "FR", "100");
        add(tally, 0, "DE", "5");
        tally.advance(NOW_MS + 1_000);
        tally.skipTo(NOW_MS - 500);

        assertEquals(1, series(tally).size());
        assertEquals(Arrays.asList(null, 5.0, 0.0), lastThree(tally));
        assertEquals(58, tally.shown().get("unknownSteps"));
    }

    @Test
    void groupsBeyondTheLimitAreCountedAsOther() {
        ChartTally tally = tally(Measure.COUNT);
        for (int i = 0; i < 3 * ChartTally.GROUPS_MAX; i++) add(tally, 0, "c" + i, "1");
        add(tally, 0, "c7", "1");

        assertEquals("c7", part(tally, 0, "label"));
        assertEquals(3.0 * ChartTally.GROUPS_MAX - 5, part(tally, 5, "total"));
        assertEquals(true, tally.shown().get("hasTooManyGroups"));
    }
}
