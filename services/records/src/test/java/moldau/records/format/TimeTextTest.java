package moldau.records.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Instant;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("services")
class TimeTextTest {
    @ParameterizedTest
    @CsvSource({"2026-03-04, 2026-03-04T00:00Z, false, false", "2026-03-04 10:30, 2026-03-04T10:30Z, false, false",
            "2026-03-04T10:30:07.5, 2026-03-04T10:30:07.5Z, false, true",
            "2026-03-04T10:30:07.123456789Z, 2026-03-04T10:30:07.123456789Z, true, true",
            "2026-03-04T10:30:07-01:30, 2026-03-04T10:30:07-01:30, true, true",
            "2026-03-04T10:30:07 +01:00, 2026-03-04T10:30:07+01:00, true, false",
            "2026-03-04T10:30:07+0100, 2026-03-04T10:30:07+01:00, true, false",
            "2026-03-04T10:30Z, 2026-03-04T10:30Z, true, false",
            "2026-03-04 10:30:07 UTC, 2026-03-04T10:30:07Z, true, false"})
    void aTimeHasManySpellings(String text, OffsetDateTime time, boolean hasOffset, boolean isStandard) {
        assertEquals(time, TimeText.keepingOffset(text));
        assertEquals(hasOffset, TimeText.hasOffset(text));
        assertEquals(isStandard, TimeText.isStandard(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2026-02-30", "2026-03-04T", "2026-03-04Z", "2026-03-04T24:00", "2026-03-04T10:30:7",
            "2026-03-04T10:30:07.", "2026-03-04T10:30:07.1234567890", "2026-03-04T10:30+19", "2026-03-04T10:30Zoo"})
    void otherTextsAreNoTimes(String text) {
        assertNull(TimeText.parse(text));
    }

    @Test
    void aTimestampIsWrittenAsAnInstantIs() {
        long[] times = {0, 7, 50, 60_000, 86_399_999, 1_772_366_400_500L, 253_402_300_800_000L, Long.MAX_VALUE};

        for (long each : times) assertEquals(Instant.ofEpochMilli(each).toString(), TimeText.ofMillis(each));
    }
}
