package moldau.analytics.demo;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import moldau.analytics.count.PageView;

/// Generated readers of a small hiking journal. The demo writes their past too, so that there are weeks to show.
final class JournalReaders {
    static final Duration HISTORY = Duration.ofDays(63);
    static final List<String> FUNNEL = List.of("/routes/*", "/newsletter", "Subscribed");

    private static final List<String> PAGES = List.of("/", "/", "/routes/bohemian-forest", "/routes/bohemian-forest",
            "/routes/vltava-source", "/routes/giant-mountains", "/gear/winter-layers", "/gear/first-tent", "/about",
            "/newsletter");
    private static final long MINUTE_MS = 60_000;
    private static final double READERS_PER_MINUTE = 0.11;

    private final Random chance;
    private final ZoneId zone;
    private final long startMs;
    private long doneUntilMs;

    JournalReaders(long seed, ZoneId zone, long startMs) {
        this.chance = new Random(seed);
        this.zone = zone;
        this.startMs = startMs;
        this.doneUntilMs = startMs;
    }

    /// Generates the visits that ended since the last call.
    void readUntil(long nowMs, BiConsumer<String, PageView> seen) {
        for (; doneUntilMs + MINUTE_MS <= nowMs; doneUntilMs += MINUTE_MS) {
            if (chance.nextDouble() < READERS_PER_MINUTE * interest(doneUntilMs)) visit(doneUntilMs + MINUTE_MS, seen);
        }
    }

    /// People read in the afternoon and before the weekend, and the journal slowly grows.
    private double interest(long ms) {
        ZonedDateTime time = Instant.ofEpochMilli(ms).atZone(zone);
        double hour = 1 + 0.8 * Math.cos((time.getHour() - 16) * Math.PI / 12);
        double day = time.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) >= 0 ? 1.4 : 1;
        return hour * day * (1 + Math.min(1, (ms - startMs) / (double) HISTORY.toMillis()));
    }

    private void visit(long endMs, BiConsumer<String, PageView> seen) {
        String id = Visitors.id(chance);
        PageView.Origin origin = Visitors.origin(chance);
        PageView.Profile profile = Visitors.profile(chance);
        int pages = chance.nextInt(5) < 2 ? 1 : 2 + chance.nextInt(4);
        long readingMs = 20_000 + chance.nextInt(90_000);
        for (int left = pages; left > 0; left--) {
            String page = Visitors.any(chance, PAGES);
            long atMs = endMs - left * readingMs;
            seen.accept(id, new PageView(AnalyticsDemo.JOURNAL, atMs, page, "", 0, origin, profile, false));
            String step = page.equals("/newsletter") ? FUNNEL.getLast()
                    : page.startsWith("/routes/") ? "Saved a map" : "";
            if (step.isEmpty() || chance.nextInt(3) > 0) continue;
            seen.accept(id, new PageView(AnalyticsDemo.JOURNAL, atMs + 9_000, page, step, 0, origin, profile, false));
        }
    }
}
