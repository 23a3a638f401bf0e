package moldau.analytics.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportPeriodTest {
    private static final long NOW_MS = Instant.parse("2027-06-01T12:00:00Z").toEpochMilli();

    private static long startMs(LocalDate day, ZoneId zone) {
        return day.atStartOfDay(zone).toInstant().toEpochMilli();
    }

    /// Santiago skips midnight in September, and Havana also has it twice in November.
    @ParameterizedTest
    @ValueSource(strings = {"America/Santiago", "America/Havana", "Europe/Prague"})
    void daysBeginAndEndAsTheCalendarSaysWhenClocksChange(String name) {
        ZoneId zone = ZoneId.of(name);
        for (LocalDate first : LocalDate.of(2026, 1, 1).datesUntil(LocalDate.of(2027, 1, 1)).toList()) {
            for (int days : List.of(1, 7)) {
                String dates = first + ".." + first.plusDays(days - 1);

                ReportPeriod period = ReportPeriod.parse(dates, NOW_MS, zone);

                assertEquals(startMs(first, zone), period.fromMs(), dates);
                assertEquals(startMs(first.plusDays(days), zone), period.toMs(), dates);
                assertEquals(startMs(first.minusDays(days), zone), period.previous().fromMs(), dates);
                assertEquals(period.fromMs(), period.previous().toMs(), dates);
                if (days > 1) assertEquals(days, period.points(), dates);
            }
        }
    }

    @Test
    void aYearThatBeginsWithoutMidnightHasTwelveMonths() {
        long nowMs = Instant.parse("2024-09-15T12:00:00Z").toEpochMilli();

        assertEquals(12, ReportPeriod.parse("12mo", nowMs, ZoneId.of("America/Asuncion")).points());
    }
}
