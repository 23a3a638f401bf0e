package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.history.HistorySample;
import moldau.history.Measure;
import moldau.history.Measured;
import moldau.history.NodeHistory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryCommandTest {
    @TempDir
    Path data;

    private Said history(String... words) {
        return Said.of("", Stream.concat(Stream.of("history", "--utc", "--data", data.toString()), Stream.of(words))
                .toList());
    }

    @Test
    void saysWhatWasAtATimeOfLastNightWithoutANode() throws IOException {
        ZonedDateTime then = ZonedDateTime.now(ZoneOffset.UTC).minusHours(20).withMinute(0).withSecond(0).withNano(0);
        String at = LocalTime.from(then).toString();
        assertEquals(Exit.NOT_FOUND, history("--at", at).exit());
        new NodeHistory(data).add(new HistorySample(then.toInstant().toEpochMilli())
                .put(Measured.NODE, Measure.RECORDS_IN, 1_200).put(Measured.topic("orders"), Measure.RECORDS_IN, 0.5)
                .put(Measured.group("billing"), Measure.BEHIND_MS, 90_500));

        String text = history("--at", at).out().replaceAll(" +", " ");
        assertTrue(text.contains(at + ":00 1,200 - -") && text.contains(at + ":10 - - -"), text);
        assertTrue(text.contains("orders 0.5 - - -") && text.contains("billing - 90 s -"), text);
        assertEquals(List.of("{\"at\":\"" + then.toInstant() + "\",\"stepMs\":10000,\"topic\":\"orders\","
                        + "\"recordsIn\":0.5,\"bytesIn\":null,\"bytesOut\":null,\"bytes\":null}"),
                history("--at", then.plusHours(2).toLocalDateTime() + "+02:00", "--for", "10s", "--topic", "orders",
                        "-o", "json").out().lines().toList());
        assertEquals(Exit.NOT_FOUND, history("--at", at, "--group", "other").exit());
        assertEquals(Exit.NOT_FOUND, history("--at", "-2h").exit());
        for (String wrong : List.of("25:00", "night", "2999-01-01", "-5", "1900-01-01")) {
            assertEquals(Exit.USAGE, history("--at", wrong).exit(), wrong);
        }
    }
}
