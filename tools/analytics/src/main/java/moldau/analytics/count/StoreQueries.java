package moldau.analytics.count;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.ReadOnlyKeyValueStore;

/// Interactive queries: reads the stores of [SiteAnalytics] from other threads while the program changes them.
///
/// Every method throws [InvalidStateStoreException] while the stores are being restored.
public final class StoreQueries {
    /// A visitor whose last page view is older than this has left.
    public static final long PRESENT_MS = 5 * 60_000;
    private static final Comparator<PageView> BY_TIME = Comparator.comparingLong(PageView::atMs);

    /// How many records the program has processed, for all sites together.
    public record Totals(long people, long bots, long deadLetters) {
        public long all() {
            return people + bots + deadLetters;
        }
    }

    private final SiteAnalytics program;
    private final Function<String, ReadOnlyKeyValueStore<?, ?>> stores;

    public StoreQueries(SiteAnalytics program, KafkaStreams streams) {
        this(program, name -> {
            if (streams.state() != KafkaStreams.State.RUNNING) throw new InvalidStateStoreException("not running");
            return streams.store(StoreQueryParameters.fromNameAndType(name, QueryableStoreTypes.keyValueStore()));
        });
    }

    /// @param stores finds a store by its name
    public StoreQueries(SiteAnalytics program, Function<String, ReadOnlyKeyValueStore<?, ?>> stores) {
        this.program = program;
        this.stores = stores;
    }

    @SuppressWarnings("unchecked")
    private <V> ReadOnlyKeyValueStore<String, V> store(String name) {
        return (ReadOnlyKeyValueStore<String, V>) stores.apply(name);
    }

    public Totals totals() {
        ReadOnlyKeyValueStore<String, Long> totals = store(SiteAnalytics.TOTALS);
        Function<Incoming.Outcome, Long> count = outcome -> Objects.requireNonNullElse(totals.get(outcome.name()), 0L);
        return new Totals(count.apply(Incoming.Outcome.PERSON), count.apply(Incoming.Outcome.BOT),
                count.apply(Incoming.Outcome.DEAD_LETTER));
    }

    /// The time from which the page views of a site are known; [Long#MAX_VALUE] if it has had none.
    public long knownSinceMs(String site, long nowMs) {
        long firstMs = Long.MAX_VALUE;
        // Each task has its own entry for the site. A range returns them all, and `get` would return only one.
        try (var entries = this.<Long>store(SiteAnalytics.FIRST_SEEN).range(site, site)) {
            while (entries.hasNext()) firstMs = Math.min(firstMs, entries.next().value);
        }
        return Math.max(firstMs, nowMs - program.retention().apply(site).toMillis());
    }

    /// Calls `to` with each visitor who is on the site now, and with the last thing that the visitor did.
    public void forEachPresent(String site, long nowMs, BiConsumer<String, PageView> to) {
        forEachVisitor(site, nowMs - PRESENT_MS, nowMs + PRESENT_MS,
                (visitor, views) -> to.accept(visitor, views.getLast()));
    }

    /// Calls `to` with each visitor whose day overlaps a period, and with all page views of that day in order of time.
    public void forEachVisitor(String site, long fromMs, long toMs, BiConsumer<String, List<PageView>> to) {
        for (LocalDate day : days(fromMs, toMs)) forEachVisitor(site, day, fromMs, toMs, to);
    }

    /// The days under which the page views of a period are stored. The keys may have been written under another time
    /// zone, so there is a day to spare at each end.
    public List<LocalDate> days(long fromMs, long toMs) {
        return day(fromMs).minusDays(1).datesUntil(day(Math.max(fromMs, toMs)).plusDays(2)).toList();
    }

    /// Calls `to` with the visitors of one day who overlap the period. No visitor belongs to two days, so days can be
    /// read in parallel.
    public void forEachVisitor(
            String site, LocalDate day, long fromMs, long toMs, BiConsumer<String, List<PageView>> to) {
        List<VisitorDay> visitors =
                visitors(site, day, fromMs - DoubleViews.APART_MS_MAX, toMs + DoubleViews.APART_MS_MAX);
        long all = 0;
        long fromLog = 0;
        for (VisitorDay visitor : visitors) {
            for (Trail part : visitor.parts) {
                all += part.size();
                fromLog += part.countFromLog();
            }
        }
        BiConsumer<String, List<PageView>> ifInPeriod = (visitor, views) -> {
            if (views.isEmpty() || views.getLast().atMs() < fromMs || views.getFirst().atMs() >= toMs) return;
            to.accept(visitor, views);
        };
        // Only a day that has both an access log and the script needs all its page views in memory at once.
        if (fromLog == 0 || fromLog == all) {
            for (VisitorDay each : visitors) ifInPeriod.accept(each.visitor, each.views(site));
            return;
        }
        var views = new LinkedHashMap<String, List<PageView>>();
        for (VisitorDay each : visitors) views.put(each.visitor, each.views(site));
        DoubleViews.removeFrom(views);
        views.forEach(ifInPeriod);
    }

    private List<VisitorDay> visitors(String site, LocalDate day, long fromMs, long toMs) {
        var visitors = new ArrayList<VisitorDay>();
        String firstKey = Trail.keyPrefix(site, day);
        String lastKey = Trail.keyPrefix(site, day.plusDays(1));
        var parts = new ArrayList<Trail>();
        String key = "";
        try (var entries = this.<Trail>store(SiteAnalytics.TRAILS).range(firstKey, lastKey)) {
            while (entries.hasNext()) {
                var entry = entries.next();
                if (parts.isEmpty() || !entry.key.startsWith(key)) {
                    addIfOverlapping(key, parts, fromMs, toMs, visitors);
                    parts.clear();
                    key = entry.key.substring(0, entry.key.lastIndexOf(Trail.SEPARATOR) + 1);
                }
                parts.add(entry.value);
            }
        }
        addIfOverlapping(key, parts, fromMs, toMs, visitors);
        // A store that was closed during the scan may have ended it early. This call then throws.
        store(SiteAnalytics.TRAILS);
        return visitors;
    }

    private LocalDate day(long ms) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(ms), program.zone());
    }

    private static void addIfOverlapping(String key, List<Trail> parts, long fromMs, long toMs, List<VisitorDay> to) {
        boolean overlaps = false;
        for (Trail part : parts) overlaps |= part.lastMs() >= fromMs && part.firstMs() < toMs;
        if (!overlaps) return;
        int end = key.length() - 1;
        to.add(new VisitorDay(key.substring(key.lastIndexOf(Trail.SEPARATOR, end - 1) + 1, end), List.copyOf(parts)));
    }

    private record VisitorDay(String visitor, List<Trail> parts) {
        /// In order of time.
        List<PageView> views(String site) {
            // The trail's unfinished part has the lowest key but the newest page views, so the full parts go before it.
            List<PageView> views = parts.getFirst().views(site);
            if (parts.size() > 1) {
                var earlier = new ArrayList<PageView>();
                for (Trail part : parts.subList(1, parts.size())) earlier.addAll(part.views(site));
                views.addAll(0, earlier);
            }
            views.sort(BY_TIME);
            return views;
        }
    }
}
