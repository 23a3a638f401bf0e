package moldau.analytics.demo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import tools.jackson.core.JsonGenerator;

/// Counts the filtered page views of a period and the previous period: over time, and by page, source, country and
/// device. A facet's list ignores the filter on that facet, so that the user can select another row.
final class Breakdown {
    private static final int ROWS = 7;
    static final long STEP_MS = 10_000;
    private static final int UNKNOWN = -1;

    private static final class Count {
        long within;
        long before;
        /// The count of the current, unfinished window. It is shown, but left out of comparisons.
        long open;

        long shown() {
            return within + open;
        }
    }

    private final long fromMs;
    private final int windows;
    private final List<String> filter;
    /// The page views per window, for the previous period and then for the selected one.
    private final long[] views;
    private final long[] orders;
    private final Count total = new Count();
    private final List<Map<String, Count>> rows = new ArrayList<>();
    private final Map<String, Long> steps = new HashMap<>();
    private long sinceMs;
    private int present;

    /// @param filter the selected value for each of [ViewKind#FACETS]; empty for all
    /// @param sinceMs the start of the data, before which an empty window is unknown instead of zero
    Breakdown(long fromMs, long toMs, List<String> filter, long sinceMs) {
        assert fromMs % STEP_MS == 0 && toMs % STEP_MS == 0 && fromMs < toMs : "a span is of whole windows";
        this.fromMs = fromMs;
        this.windows = (int) ((toMs - fromMs) / STEP_MS);
        this.filter = filter;
        this.sinceMs = sinceMs;
        this.views = new long[2 * windows];
        this.orders = new long[2 * windows];
        for (int i = 0; i < filter.size(); i++) {
            rows.add(new HashMap<>(filter.get(i).isEmpty() ? Map.of() : Map.of(filter.get(i), new Count())));
        }
    }

    /// Returns the start of the previous period.
    long firstMs() {
        return fromMs - windows * STEP_MS;
    }

    /// @param except the index of a facet whose filter is ignored; -1 for none
    private boolean passes(ViewKind kind, int except) {
        for (int i = 0; i < filter.size(); i++) {
            if (i != except && !filter.get(i).isEmpty() && !filter.get(i).equals(kind.facets().get(i))) return false;
        }
        return true;
    }

    /// @param startMs the window's start, at or after [#firstMs]; a window after the period counts as the unfinished
    ///     one
    void add(long startMs, ViewKind kind, long count) {
        int window = (int) ((startMs - firstMs()) / STEP_MS);
        sinceMs = Math.min(sinceMs, startMs);
        for (int i = 0; i < rows.size(); i++) {
            if (passes(kind, i)) add(rows.get(i).computeIfAbsent(kind.facets().get(i), _ -> new Count()), window,
                    count);
        }
        if (!passes(kind, -1)) return;
        add(total, window, count);
        if (window >= windows) steps.merge(kind.step(), count, Long::sum);
        if (window >= views.length) return;
        views[window] += count;
        if (kind.step().equals(Visitors.PAID)) orders[window] += count;
    }

    private void add(Count to, int window, long count) {
        if (window < windows) to.before += count;
        else if (window < views.length) to.within += count;
        else to.open += count;
    }

    /// Counts a current visitor, if that visitor's last page view passes the filter.
    void addVisitor(ViewKind last) {
        if (passes(last, -1)) present++;
    }

    void write(JsonGenerator json) {
        json.writeStartObject();
        json.writeNumberProperty("from", fromMs);
        json.writeNumberProperty("stepMs", STEP_MS);
        json.writeNumberProperty("present", present);
        series(json, "views", i -> known(views, windows + i));
        series(json, "before", i -> known(views, i));
        series(json, "orders", i -> known(orders, windows + i));
        row(json.writeName("total"), "", total);
        for (int i = 0; i < rows.size(); i++) {
            String chosen = filter.get(i);
            Comparator<Map.Entry<String, Count>> largest = Comparator
                    .comparingLong((Map.Entry<String, Count> each) -> -each.getValue().shown())
                    .thenComparing(Map.Entry::getKey);
            json.writeArrayPropertyStart(ViewKind.FACETS.get(i));
            // The selected row is always listed, however small, so that the user can deselect it.
            rows.get(i).entrySet().stream().filter(each -> each.getValue().shown() > 0 || each.getKey().equals(chosen))
                    .sorted(Comparator.comparing((Map.Entry<String, Count> each) -> !each.getKey().equals(chosen))
                            .thenComparing(largest))
                    .limit(ROWS).sorted(largest).forEach(each -> row(json, each.getKey(), each.getValue()));
            json.writeEndArray();
        }
        json.writeArrayPropertyStart("steps");
        for (String each : Visitors.STEPS) {
            json.writeStartArray().writeString(each).writeNumber(steps.getOrDefault(each, 0L)).writeEndArray();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private long known(long[] counts, int window) {
        return firstMs() + window * STEP_MS < sinceMs ? UNKNOWN : counts[window];
    }

    private void series(JsonGenerator json, String name, IntToLongFunction value) {
        json.writeArrayPropertyStart(name);
        for (int i = 0; i < windows; i++) json.writeNumber(value.applyAsLong(i));
        json.writeEndArray();
    }

    /// Writes one row. The change is left out unless the data covers the whole previous period.
    private void row(JsonGenerator json, String name, Count count) {
        json.writeStartObject();
        json.writeStringProperty("name", name);
        json.writeNumberProperty("views", count.shown());
        if (sinceMs <= firstMs() && count.before > 0) {
            json.writeNumberProperty("change", Math.round(100.0 * (count.within - count.before) / count.before));
        }
        json.writeEndObject();
    }
}
