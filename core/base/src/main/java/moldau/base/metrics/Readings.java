package moldau.base.metrics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A snapshot of all metrics. Values reported twice under the same tags are added up, so each event loop can report its
/// own part.
public final class Readings {
    private final Map<Metric, Map<List<String>, Reading>> all = new LinkedHashMap<>();

    /// @param tags alternating names and values
    public void value(Metric metric, double value, String... tags) {
        add(metric, new Reading.Value(value), tags);
    }

    /// As [#value].
    public void value(Metric metric, boolean is, String... tags) {
        value(metric, is ? 1 : 0, tags);
    }

    /// As [#value], but a text that is reported again replaces the earlier one.
    public void text(Metric metric, String text, String... tags) {
        add(metric, new Reading.Text(text), tags);
    }

    /// As [#value].
    public void count(Metric metric, long count, String... tags) {
        add(metric, new Reading.Count(count), tags);
    }

    /// As [#value].
    public void spread(Metric metric, Histogram histogram, String... tags) {
        add(metric, new Reading.Values(HistogramSnapshot.of(histogram)), tags);
    }

    private void add(Metric metric, Reading reading, String... tags) {
        assert tags.length % 2 == 0 : "a tag has a name and a value";
        all.computeIfAbsent(metric, _ -> new LinkedHashMap<>()).merge(List.of(tags), reading, Reading::plus);
    }

    /// By metric, then by tags.
    public Map<Metric, Map<List<String>, Reading>> all() {
        return all;
    }
}
