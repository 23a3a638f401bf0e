package moldau.analytics.report;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.stream.Stream;

/// A span of time, divided into the points of a chart. Days and months are those of the calendar in a time zone.
public final class ReportPeriod {
    private static final int DAYS_MAX = 3_660;
    /// A longer range of dates is drawn in months.
    private static final int DAILY_POINTS_MAX = 190;

    /// The time that one point of the chart covers.
    enum Step {
        SECONDS(Duration.ofSeconds(10)), MINUTE(Duration.ofMinutes(1)), HOUR(Duration.ofHours(1)),
        DAY(Period.ofDays(1)), MONTH(Period.ofMonths(1));

        private final TemporalAmount length;

        Step(TemporalAmount length) {
            this.length = length;
        }
    }

    private final ZonedDateTime start;
    private final TemporalAmount length;
    private final Step step;
    private final ZonedDateTime now;
    private final long[] startsMs;
    private final long toMs;

    /// @param endsNow whether the period stops at `now`, and not after its whole length
    private ReportPeriod(ZonedDateTime start, TemporalAmount length, Step step, ZonedDateTime now, boolean endsNow) {
        this.start = start;
        this.length = length;
        this.step = step;
        this.now = now;
        ZonedDateTime end = aligned(start.plus(length));
        startsMs = Stream.iterate(start, at -> at.isBefore(end), this::next).mapToLong(ReportPeriod::ms).toArray();
        toMs = endsNow ? Math.min(ms(end), ms(now)) : ms(end);
    }

    /// A period of days or months begins and ends with a day. Where clocks change at midnight, not all days begin at
    /// the same time.
    private ZonedDateTime aligned(ZonedDateTime at) {
        return length instanceof Period ? at.toLocalDate().atStartOfDay(at.getZone()) : at;
    }

    private ZonedDateTime next(ZonedDateTime at) {
        return switch (step) {
            case DAY -> at.toLocalDate().plusDays(1).atStartOfDay(at.getZone());
            case MONTH -> at.toLocalDate().withDayOfMonth(1).plusMonths(1).atStartOfDay(at.getZone());
            default -> at.plus(step.length);
        };
    }

    private static long ms(ZonedDateTime time) {
        return time.toInstant().toEpochMilli();
    }

    /// @param name `5m`, `30m`, `24h`, `today`, `yesterday`, `7d`, `30d`, `90d`, `12mo`, or two dates as in
    ///     `2026-01-01..2026-01-31`
    /// @throws IllegalArgumentException if it is none of those
    public static ReportPeriod parse(String name, long nowMs, ZoneId zone) {
        ZonedDateTime now = Instant.ofEpochMilli(nowMs).atZone(zone);
        LocalDate today = now.toLocalDate();
        return switch (name) {
            case "5m" -> latest(now.withNano(0).minusSeconds(now.getSecond() % 10), 30, Step.SECONDS, now);
            case "30m" -> latest(now.truncatedTo(ChronoUnit.MINUTES), 30, Step.MINUTE, now);
            case "24h" -> latest(now.truncatedTo(ChronoUnit.HOURS), 24, Step.HOUR, now);
            case "today" -> days(today, today, now);
            case "yesterday" -> days(today.minusDays(1), today.minusDays(1), now);
            case "7d" -> days(today.minusDays(6), today, now);
            case "30d" -> days(today.minusDays(29), today, now);
            case "90d" -> days(today.minusDays(89), today, now);
            case "12mo" -> new ReportPeriod(today.withDayOfMonth(1).minusMonths(11).atStartOfDay(zone),
                    Period.ofMonths(12), Step.MONTH, now, false);
            default -> dates(name, now);
        };
    }

    private static ReportPeriod latest(ZonedDateTime lastStart, int points, Step step, ZonedDateTime now) {
        Duration each = Duration.from(step.length);
        return new ReportPeriod(lastStart.minus(each.multipliedBy(points - 1)), each.multipliedBy(points), step, now,
                false);
    }

    private static ReportPeriod dates(String name, ZonedDateTime now) {
        if (name.matches("\\d{4}-\\d\\d-\\d\\d\\.\\.\\d{4}-\\d\\d-\\d\\d")) {
            try {
                return days(LocalDate.parse(name.substring(0, 10)), LocalDate.parse(name.substring(12)), now);
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException("there is no date " + e.getParsedString(), e);
            }
        }
        throw new IllegalArgumentException("the period must be 5m, 30m, 24h, today, yesterday, 7d, 30d, 90d, 12mo"
                + " or two dates as in 2026-01-01..2026-01-31");
    }

    private static ReportPeriod days(LocalDate first, LocalDate last, ZonedDateTime now) {
        long days = ChronoUnit.DAYS.between(first, last) + 1;
        if (days < 1) throw new IllegalArgumentException("the period ends before it starts");
        if (days > DAYS_MAX) throw new IllegalArgumentException("a period has at most " + DAYS_MAX + " days");
        Step step = days == 1 ? Step.HOUR : days <= DAILY_POINTS_MAX ? Step.DAY : Step.MONTH;
        return new ReportPeriod(first.atStartOfDay(now.getZone()), Period.ofDays((int) days), step, now, false);
    }

    /// The period of the same length before this one. If this one is not over yet, the previous one is cut at the same
    /// point, so that this morning is compared with yesterday morning.
    public ReportPeriod previous() {
        return new ReportPeriod(aligned(start.minus(length)), length, step, now.minus(length), true);
    }

    public long fromMs() {
        return startsMs[0];
    }

    /// The end, which is not part of the period.
    public long toMs() {
        return toMs;
    }

    Step step() {
        return step;
    }

    int points() {
        return startsMs.length;
    }

    long startMs(int point) {
        return startsMs[point];
    }

    long endMs(int point) {
        return point + 1 < startsMs.length ? startsMs[point + 1] : toMs;
    }

    boolean contains(long ms) {
        return ms >= startsMs[0] && ms < toMs;
    }

    int pointOf(long ms) {
        int found = Arrays.binarySearch(startsMs, ms);
        return found >= 0 ? found : -found - 2;
    }
}
