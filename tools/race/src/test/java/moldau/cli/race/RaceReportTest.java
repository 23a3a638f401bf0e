package moldau.cli.race;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class RaceReportTest {
    private static RaceLine line(List<Double> ours, List<Double> theirs) {
        return new RaceLine("Broker", "Apache Kafka", "produce", "µs", ours, theirs, "");
    }

    @Test
    void aRowHasTheRatioOfTheMediansFirst() {
        var report = new RaceReport(List.of("How."), List.of(line(List.of(9.0, 1.0, 2.0), List.of(8.0, 1234.5, 7.0))),
                List.of());

        assertTrue(report.markdown().contains("| produce | **0.25** | 2 (1 to 9) | 8 (7 to 1230) | µs |\n"),
                report::markdown);
    }

    @Test
    void whatTheMeterCannotTellIsNotZero() {
        var report = new RaceReport(List.of(), List.of(line(List.of(0.0), List.of(8.0))), List.of());

        assertTrue(report.markdown().contains("| **unknown** | too small to measure | 8 |"), report::markdown);
        assertFalse(RacePage.of(report).contains("NaN"));
    }

    @Test
    void namesOfFoldersAndMethodsStayTextOnThePage() {
        String page = RacePage.of(new RaceReport(List.of(),
                List.of(line(List.of(1.0), List.of(1.0)).profiled("String.<init>")), List.of("see <b>/log")));

        assertTrue(page.contains("String.&lt;init&gt;") && page.contains("see &lt;b&gt;/log"), page);
    }

    @Test
    void timesAreFoundBehindANameWithBlanksAndBrackets() {
        assertEquals(new ProcessMeter.Cpu(1_500_000_000L, 300_000_000L),
                ProcessMeter.times("77 (a) b (c) S 1 77 77 0 -1 4194560 100 0 0 0 120 30 5 6 20 0 19 0 500"));
    }

    @Test
    void aProfileNamesMethodsWithoutTheirPackages() {
        assertEquals(List.of("41 % in String.<init>", "7 % in Link$Session.frame"), RaceProfile.hottest(List.of(
                "Method                                              Samples Percent",
                "java.lang.String.<init>(byte[], int, int, Charset)      120  40.54%",
                "moldau.wire.conversation.Link$Session.frame(ByteBuffer)  20   6.76%")));
        assertEquals(List.of(), RaceProfile.hottest(List.of("java.lang.String.length()   5  62.50%")));
    }
}
