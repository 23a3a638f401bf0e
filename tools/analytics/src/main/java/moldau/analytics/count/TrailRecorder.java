package moldau.analytics.count;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;

/// Adds each page view to its visitor's [Trail], and deletes the trails that have passed their retention.
///
/// A trail is found by the time of the page view, not by the time of its arrival. An imported log from last year and
/// the visitors of this minute can therefore arrive in any order, and the result is the same.
final class TrailRecorder implements Processor<String, PageView, Void, Void> {
    private static final Duration EXPIRY_INTERVAL_MIN = Duration.ofSeconds(5);
    private static final Duration EXPIRY_INTERVAL_MAX = Duration.ofMinutes(10);
    /// The deletions of one round belong to one transaction, which must commit before its timeout.
    private static final int DELETIONS_MAX = 100_000;

    private final SiteAnalytics program;
    private ProcessorContext<Void, Void> context;
    private KeyValueStore<String, Trail> trails;
    private KeyValueStore<String, Long> firstSeen;

    TrailRecorder(SiteAnalytics program) {
        this.program = program;
    }

    @Override
    public void init(ProcessorContext<Void, Void> context) {
        this.context = context;
        trails = context.getStateStore(SiteAnalytics.TRAILS);
        firstSeen = context.getStateStore(SiteAnalytics.FIRST_SEEN);
        long intervalMs = Math.clamp(program.retention().apply(program.defaultSite()).toMillis() / 100,
                EXPIRY_INTERVAL_MIN.toMillis(), EXPIRY_INTERVAL_MAX.toMillis());
        context.schedule(Duration.ofMillis(intervalMs), PunctuationType.WALL_CLOCK_TIME, this::expire);
    }

    @Override
    public void process(Record<String, PageView> record) {
        PageView view = record.value().atMs() == 0 ? record.value().at(record.timestamp()) : record.value();
        // A broker can be set to accept any timestamp, but the dashboard has no place for one that far ahead.
        if (view.atMs() > PageView.AT_MS_MAX) view = view.at(context.currentSystemTimeMs());
        view = view.on(program.sites().apply(view.site()));
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(view.atMs()), program.zone());
        String key = Trail.key(view.site(), day, record.key());

        Trail trail = trails.get(key);
        List<PageView> views = trail == null || trail.isFull() ? new ArrayList<>() : trail.views(view.site());
        views.add(view);
        trails.put(key, Trail.of(views));
        // A full part of the trail moves to a key of its own, made unique by the record's offset.
        if (trail != null && trail.isFull()) {
            trails.put(key + HexFormat.of().toHexDigits(context.recordMetadata().orElseThrow().offset()), trail);
        }

        // A timestamp older than the retention does not move the start of the data. One from a wrong clock would make
        // all days before counting began show zero visits instead of no data.
        if (view.atMs() < context.currentSystemTimeMs() - program.retention().apply(view.site()).toMillis()) return;
        Long firstMs = firstSeen.get(view.site());
        if (firstMs == null || view.atMs() < firstMs) firstSeen.put(view.site(), view.atMs());
    }

    private void expire(long nowMs) {
        var expired = new ArrayList<String>();
        try (var all = trails.all()) {
            while (all.hasNext() && expired.size() < DELETIONS_MAX) {
                var each = all.next();
                String site = each.key.substring(0, each.key.indexOf(Trail.SEPARATOR));
                if (each.value.lastMs() < nowMs - program.retention().apply(site).toMillis()) expired.add(each.key);
            }
        }
        expired.forEach(trails::delete);
    }
}
