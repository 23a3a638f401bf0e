package moldau.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class TraitsReaderTest {
    private static final long NEW_YEAR_MS = 1_767_225_600_000L;

    @Test
    void aTimeIsReadAsProgramsWriteIt() {
        for (String each : List.of("1767225600000", " 1767225600000\r\n", "2026-01-01T00:00:00Z", "2026-01-01t00:00z",
                "2026-01-01 01:00:00.000+01:00", "\"2026-01-01T00:00:00Z\"")) {
            assertEquals(OptionalLong.of(NEW_YEAR_MS), TraitsReader.time(UTF_8.encode(each)), each);
        }
        assertEquals(OptionalLong.of(NEW_YEAR_MS), TraitsReader.time(ByteBuffer.allocate(8).putLong(0, NEW_YEAR_MS)));
    }

    @Test
    void whatIsNoTimeOrLacksItsZoneIsNotGuessedAt() {
        for (String each : List.of("", "tomorrow", "2026-01-01T00:00:00", "-5", "9".repeat(30),
                "+999999999-01-01T00:00:00Z")) {
            assertEquals(OptionalLong.empty(), TraitsReader.time(UTF_8.encode(each)), each);
        }
    }
}
