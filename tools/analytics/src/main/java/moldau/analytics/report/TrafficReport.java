package moldau.analytics.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import moldau.analytics.count.PageView;
import tools.jackson.core.JsonGenerator;

/// The figures of one site in one period: in total, over time, by each [Dimension] and along a [Funnel].
///
/// A filter selects visits. A filter on a page also leaves out what those visits did on other pages, except in the
/// funnel.
public final class TrafficReport {
    private static final Comparator<Map.Entry<String, Figures>> LARGEST_FIRST = Comparator
            .comparingLong((Map.Entry<String, Figures> row) -> -row.getValue().visitors())
            .thenComparing(Map.Entry::getKey);

    private final ReportPeriod period;
    private final Map<Dimension, String> filter;
    private final Funnel funnel;
    private final List<Dimension> visitDimensions;
    private final TrafficSources sources = new TrafficSources();

    private final Figures total = new Figures();
    private final Figures[] points;
    private final Map<Dimension, Map<String, Figures>> rows = new EnumMap<>(Dimension.class);
    private final long[] funnelVisitors;
    /// The denominator of conversion rates: the visitors who pass the filter, ignoring its condition on custom events.
    private long conversionBase;
    private long visitorNumber;
    private long visitNumber;

    /// @param listed the dimensions for which rows are wanted
    public TrafficReport(ReportPeriod period, Map<Dimension, String> filter, Set<Dimension> listed, Funnel funnel) {
        this.period = period;
        this.filter = filter;
        this.funnel = funnel;
        visitDimensions = listed.stream().filter(Dimension::describesVisit).toList();
        listed.forEach(dimension -> rows.put(dimension, new HashMap<>()));
        points = new Figures[period.points()];
        for (int i = 0; i < points.length; i++) points[i] = new Figures();
        funnelVisitors = new long[funnel.steps().size()];
    }

    /// @param day all that one visitor did on one day, in order of time
    public void addVisitor(List<PageView> day) {
        visitorNumber++;
        String page = filter.get(Dimension.PAGE);
        String event = filter.get(Dimension.EVENT);
        boolean isInBase = false;
        int stepsTaken = 0;
        for (Visit visit : Visit.split(day)) {
            if (!passesApartFromEvent(visit)) continue;
            isInBase = isInBase || touchesPeriod(visit);
            if (event != null && !has(visit, PageView::step, event)) continue;
            visitNumber++;
            List<Figures> ofVisit = null;
            for (PageView view : visit.views()) {
                if (!period.contains(view.atMs())) continue;
                if (funnel.advances(stepsTaken, view)) funnelVisitors[stepsTaken++]++;
                if (page != null && !page.equals(view.page())) continue;
                if (ofVisit == null) ofVisit = figuresOf(visit);
                for (Figures each : ofVisit) each.add(visitorNumber, visitNumber, visit, view);
                points[period.pointOf(view.atMs())].add(visitorNumber, visitNumber, visit, view);
                Figures own = view.isCustomEvent() ? row(Dimension.EVENT, view.step())
                        : row(Dimension.PAGE, view.page());
                if (own != null) own.add(visitorNumber, visitNumber, visit, view);
            }
        }
        if (isInBase) conversionBase++;
    }

    /// Adds a report of the same kind about other visitors. No visitor may be added afterwards.
    TrafficReport merge(TrafficReport other) {
        total.merge(other.total);
        conversionBase += other.conversionBase;
        for (int i = 0; i < points.length; i++) points[i].merge(other.points[i]);
        for (int i = 0; i < funnelVisitors.length; i++) funnelVisitors[i] += other.funnelVisitors[i];
        other.rows.forEach((dimension, list) ->
                list.forEach((name, figures) -> rows.get(dimension).merge(name, figures, Figures::merge)));
        return this;
    }

    private boolean passesApartFromEvent(Visit visit) {
        for (Map.Entry<Dimension, String> condition : filter.entrySet()) {
            String wanted = condition.getValue();
            boolean holds = switch (condition.getKey()) {
                case PAGE -> has(visit, PageView::page, wanted);
                case EVENT -> true;
                case SOURCE -> Dimension.SOURCE.of(visit, sources).equals(sources.name(wanted));
                default -> condition.getKey().of(visit, sources).equals(wanted);
            };
            if (!holds) return false;
        }
        return true;
    }

    private boolean touchesPeriod(Visit visit) {
        for (PageView view : visit.views()) if (period.contains(view.atMs())) return true;
        return false;
    }

    private boolean has(Visit visit, Function<PageView, String> text, String wanted) {
        return visit.views().stream().anyMatch(view -> period.contains(view.atMs()) && text.apply(view).equals(wanted));
    }

    /// The total, and the visit's row in each list.
    private List<Figures> figuresOf(Visit visit) {
        var figures = new ArrayList<Figures>(visitDimensions.size() + 1);
        figures.add(total);
        for (Dimension dimension : visitDimensions) {
            String value = dimension.of(visit, sources);
            if (!value.isEmpty() || !dimension.isOptional()) figures.add(row(dimension, value));
        }
        return figures;
    }

    /// @return null if the dimension is not listed
    private Figures row(Dimension dimension, String value) {
        Map<String, Figures> list = rows.get(dimension);
        return list == null ? null : list.computeIfAbsent(value, _ -> new Figures());
    }

    /// Writes the period, its total and its points. A point has no figures if it ends before anything is known or
    /// starts in the future, because unknown is not zero.
    public void writeCourse(JsonGenerator json, long knownSinceMs, long nowMs) {
        json.writeNumberProperty("from", period.fromMs());
        json.writeNumberProperty("to", period.toMs());
        json.writeStringProperty("step", period.step().name().toLowerCase(Locale.ROOT));
        json.writeObjectPropertyStart("total");
        total.writeProperties(json);
        json.writeEndObject();
        json.writeArrayPropertyStart("points");
        for (int i = 0; i < points.length; i++) {
            json.writeStartObject();
            json.writeNumberProperty("at", period.startMs(i));
            boolean isKnown = period.endMs(i) > knownSinceMs && period.startMs(i) < Math.min(nowMs + 1, period.toMs());
            if (isKnown) points[i].writeProperties(json);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /// Writes the largest rows of each listed dimension.
    ///
    /// @param search a text that the name of a row must contain, in any case
    /// @param previous the report to compare with; null for none
    public void writeLists(JsonGenerator json, int limit, String search, TrafficReport previous) {
        String wanted = search.toLowerCase(Locale.ROOT);
        json.writeNumberProperty("conversionBase", conversionBase);
        json.writeObjectPropertyStart("lists");
        rows.forEach((dimension, all) -> {
            List<Map.Entry<String, Figures>> found = all.entrySet().stream()
                    .filter(row -> row.getKey().toLowerCase(Locale.ROOT).contains(wanted))
                    .sorted(LARGEST_FIRST).toList();
            json.writeObjectPropertyStart(dimension.key());
            json.writeNumberProperty("count", found.size());
            json.writeArrayPropertyStart("rows");
            for (Map.Entry<String, Figures> row : found.subList(0, Math.min(limit, found.size()))) {
                json.writeStartObject();
                json.writeStringProperty("name", row.getKey());
                row.getValue().writeProperties(json);
                if (previous != null) {
                    Figures before = previous.rows.get(dimension).get(row.getKey());
                    json.writeNumberProperty("visitorsBefore", before == null ? 0 : before.visitors());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
        json.writeEndObject();
    }

    public void writeFunnel(JsonGenerator json) {
        json.writeArrayPropertyStart("funnel");
        for (int i = 0; i < funnelVisitors.length; i++) {
            json.writeStartObject();
            json.writeStringProperty("step", funnel.steps().get(i));
            json.writeNumberProperty("visitors", funnelVisitors[i]);
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
