package moldau.cli.topic;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.settings.Quantities;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.TimeLookup;
import moldau.records.format.EpochUnit;
import moldau.records.format.TimeText;
import moldau.wire.Errors;

/// Which offsets to read, as `-o` says it:
///
/// ```
///   start  end      an end of the log          :end      up to the end as it is now
///   42              that offset                100:200   from 100 to before 200
///   -10  +5         before the end, after the start
///   @-5m @2026-11-01 @2026-11-01T08:00+02:00   a time;   @-48h:-24h  a span of time
/// ```
///
/// @param to null to go on
public record Span(Point from, Point to) {
    static final Span BEGINNING = new Span(new Point.Start(0), null);
    static final Span LATEST = new Span(new Point.End(0), null);

    /// A place in a log.
    public sealed interface Point {
        record Start(long plus) implements Point {}

        record End(long minus) implements Point {}

        record At(long offset) implements Point {}

        record Time(long ms) implements Point {}
    }

    /// @param nowMs for times before now
    public static Span parse(String text, long nowMs, Grammar grammar) {
        boolean isTime = text.startsWith("@");
        String rest = isTime ? text.substring(1) : text;
        int colon = isTime ? timeColon(rest) : rest.indexOf(':');
        String from = colon < 0 ? rest : rest.substring(0, colon);
        String to = colon < 0 ? null : rest.substring(colon + 1);
        Point first = from.isEmpty() ? new Point.Start(0) : point(from, isTime, nowMs, grammar);
        Point last = to == null ? null : point(to, isTime, nowMs, grammar);
        boolean isReversed = first instanceof Point.At(long one) && last instanceof Point.At(long other) && one > other
                || first instanceof Point.Time(long early) && last instanceof Point.Time(long late) && early > late;
        if (isReversed) throw grammar.misused("'" + text + "' ends before it begins");
        return new Span(first, last);
    }

    /// The colon between two times, not one within a time of day.
    private static int timeColon(String text) {
        for (int i = text.indexOf(':'); i >= 0; i = text.indexOf(':', i + 1)) {
            boolean isOfDay = i >= 3 && i + 2 < text.length() && text.replace(' ', 'T').lastIndexOf('T', i) >= 0
                    && Character.isDigit(text.charAt(i - 1)) && Character.isDigit(text.charAt(i + 1))
                    && !text.substring(i + 1).matches("\\d{4}.*");
            if (!isOfDay) return i;
        }
        return -1;
    }

    private static Point point(String text, boolean isTime, long nowMs, Grammar grammar) {
        if (text.equals("start") || text.equals("earliest") || text.equals("beginning")) return new Point.Start(0);
        if (text.equals("end") || text.equals("latest")) return new Point.End(0);
        try {
            if (isTime) return new Point.Time(time(text.startsWith("@") ? text.substring(1) : text, nowMs));
            long number = Long.parseLong(text);
            if (text.startsWith("+")) return new Point.Start(number);
            return number < 0 ? new Point.End(-number) : new Point.At(number);
        } catch (NumberFormatException | DateTimeParseException e) {
            throw grammar.misused("'" + text + "' is not an offset: use start, end, 42, -10, +5, 100:200, :end, @-5m,"
                    + " @2026-11-01 or @-48h:-24h");
        }
    }

    /// A time as people type it: a date, a date and time, milliseconds since 1970, or `-2h`. Without an offset it is
    /// in UTC, as in a condition.
    public static long time(String text, long nowMs) {
        if (text.startsWith("-")) {
            long ms = Quantities.msOrNone(text.substring(1));
            if (ms < 0) throw new NumberFormatException(text);
            return nowMs - ms;
        }
        if (text.chars().allMatch(Character::isDigit)) return milliseconds(Long.parseLong(text));
        Instant time = TimeText.parse(text);
        return (time == null ? ZonedDateTime.parse(text).toInstant() : time).toEpochMilli();
    }

    /// Refuses a number that was probably not meant as milliseconds, as when it comes from `date +%s`.
    private static long milliseconds(long number) {
        String doubt = EpochUnit.MILLISECONDS.doubtAbout(BigDecimal.valueOf(number));
        if (doubt == null) return number;
        throw Failure.usage("the time " + doubt + "; write milliseconds, or a time such as 2026-11-01T08:00Z");
    }

    /// The offsets that a point means now.
    static Map<TopicPartition, Long> offsets(
            Terminal terminal, ClusterAdmin admin, List<TopicPartition> partitions, Point point) {
        Map<TopicPartition, Long> found = new TreeMap<>();
        switch (point) {
            case Point.At(long offset) -> {
                Map<TopicPartition, Long> starts = admin.offsets().at(partitions, AdminOffsets.EARLIEST);
                starts.forEach((each, start) -> found.put(each, Math.max(start, offset)));
            }
            case Point.Start(long plus) -> admin.offsets().at(partitions, AdminOffsets.EARLIEST)
                    .forEach((each, start) -> found.put(each, plus > Long.MAX_VALUE - start ? Long.MAX_VALUE : start
                            + plus));
            case Point.End(long minus) -> {
                Map<TopicPartition, Long> starts = minus == 0
                        ? Map.of() : admin.offsets().at(partitions, AdminOffsets.EARLIEST);
                admin.offsets().at(partitions, AdminOffsets.LATEST).forEach((each, end) ->
                        found.put(each, Math.max(starts.getOrDefault(each, 0L), end - minus)));
            }
            // To a broker, a negative timestamp is a code, such as the one for the end of the log.
            case Point.Time(long ms) when ms < 0 -> found.putAll(admin.offsets().at(partitions, AdminOffsets.EARLIEST));
            case Point.Time(long ms) -> {
                Map<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
                Map<TopicPartition, Long> firsts = TimeLookup.firstOffsets(admin, partitions, ms);
                ends.forEach((each, end) -> {
                    long first = firsts.containsKey(each) ? firsts.get(each) : readUpTo(terminal, admin, each, ms, end);
                    found.put(each, first < 0 ? end : first);
                });
            }
        }
        return found;
    }

    /// Whoever trims a topic may lack the right to read it, and must learn why it is needed here.
    private static long readUpTo(Terminal terminal, ClusterAdmin admin, TopicPartition partition, long timeMs,
            long end) {
        try (Waiting _ = Waiting.tell(terminal, () -> "reading " + partition + ", whose leader cannot find the time")) {
            return TimeLookup.firstOffsetByReading(admin, partition, timeMs, end);
        } catch (Refused refused) {
            if (refused.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw refused;
            throw Failure.of(Exit.FAILED, "M-2246 TIME_NOT_FOUND", "the leader of " + partition + " finds no record at"
                            + " or after that time, although it reports such a timestamp, and you may not read the"
                            + " topic to look for it")
                    .hint("to go on", "get the right to read the topic, or give an offset in place of the time");
        }
    }
}
