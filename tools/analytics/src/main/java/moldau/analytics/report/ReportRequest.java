package moldau.analytics.report;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import moldau.analytics.count.StoreQueries;
import tools.jackson.core.JsonGenerator;

/// A query of the dashboard: a site, a period and the one before it, and a filter.
///
/// @param listed the dimensions for which rows are wanted
/// @param limit the most rows of each list
/// @param search a text that the name of a row must contain
public record ReportRequest(String site, ReportPeriod period, Map<Dimension, String> filter, Set<Dimension> listed,
        Funnel funnel, int limit, String search) {
    /// The days of a period are dealt out to this many parts, which are computed in parallel.
    private static final int PARTS = 4;

    /// Reads the stores, and returns what writes the answer. Reading comes first because it can fail.
    public Consumer<JsonGenerator> answer(StoreQueries stores, long nowMs) {
        long knownSinceMs = stores.knownSinceMs(site, nowMs);
        ReportPeriod before = period.previous();
        TrafficReport current = read(stores, period, funnel);
        TrafficReport previous = read(stores, before, Funnel.NONE);
        // A period in which counting had not begun would make every change look like growth.
        boolean isComparable = knownSinceMs <= before.fromMs();
        return json -> {
            json.writeStartObject();
            json.writeStringProperty("site", site);
            json.writeNumberProperty("now", nowMs);
            if (knownSinceMs != Long.MAX_VALUE) json.writeNumberProperty("knownSince", knownSinceMs);
            current.writeCourse(json, knownSinceMs, nowMs);
            json.writeObjectPropertyStart("previous");
            json.writeBooleanProperty("comparable", isComparable);
            previous.writeCourse(json, knownSinceMs, nowMs);
            json.writeEndObject();
            current.writeLists(json, limit, search, isComparable ? previous : null);
            current.writeFunnel(json);
            json.writeEndObject();
        };
    }

    private TrafficReport read(StoreQueries stores, ReportPeriod of, Funnel along) {
        List<LocalDate> days = stores.days(of.fromMs(), of.toMs());
        return IntStream.range(0, PARTS).parallel().mapToObj(first -> {
            var part = new TrafficReport(of, filter, listed, along);
            for (int i = first; i < days.size(); i += PARTS) {
                stores.forEachVisitor(site, days.get(i), of.fromMs(), of.toMs(), (_, views) -> part.addVisitor(views));
            }
            return part;
        }).reduce(TrafficReport::merge).orElseThrow();
    }
}
