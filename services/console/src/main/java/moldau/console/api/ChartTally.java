package moldau.console.api;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import moldau.records.format.TimeValue;
import moldau.records.json.PlainJson;
import moldau.records.value.FieldPath;
import moldau.records.value.RecordFields;

/// Counts, sums or averages of records by time and by a field, over a window that moves with the clock. Its memory is
/// bounded: groups beyond a limit are added up as "other".
final class ChartTally {
    static final int STEPS = 60;
    static final int GROUPS_MAX = 1_000;
    /// The number of groups that get their own line, which is the number of the console's distinguishable colours.
    private static final int GROUPS_SHOWN = 5;
    private static final int LABEL_CHARS_MAX = 200;

    enum Measure { COUNT, SUM, AVERAGE }

    /// One line of the chart: counts and sums in ring buffers that are indexed by time step.
    private static final class Series {
        private final long[] counts = new long[STEPS];
        private final double[] sums = new double[STEPS];
        private long count;

        void add(int slot, long more, double sum) {
            counts[slot] += more;
            sums[slot] += sum;
            count += more;
        }

        void clear(int slot) {
            count -= counts[slot];
            counts[slot] = 0;
            sums[slot] = 0;
        }

        void addAll(Series other) {
            for (int slot = 0; slot < STEPS; slot++) add(slot, other.counts[slot], other.sums[slot]);
        }
    }

    private final Measure measure;
    private final FieldPath field;
    private final FieldPath by;
    private final long stepMs;
    /// The null label is for records without the field `by`.
    private final Map<String, Series> groups = new HashMap<>();
    private final Series overflow = new Series();
    private long lastStep;
    /// Steps before this one were not read completely.
    private long firstKnownStep = Long.MIN_VALUE;
    private long withoutNumber;
    private long outsideWindow;

    /// @param field the field to sum or average; null to count records
    /// @param by the field to group by; null for a single line
    ChartTally(Measure measure, FieldPath field, FieldPath by, long spanMs, long nowMs) {
        this.measure = measure;
        this.field = field;
        this.by = by;
        this.stepMs = spanMs / STEPS;
        this.lastStep = nowMs / stepMs;
    }

    boolean needsFields() {
        return measure != Measure.COUNT || by != null;
    }

    /// The fields that the chart looks for in each record.
    List<FieldPath> paths() {
        return Stream.of(measure == Measure.COUNT ? null : field, by).filter(Objects::nonNull).toList();
    }

    long fromMs() {
        return (lastStep - STEPS + 1) * stepMs;
    }

    /// Records before this time were skipped, so their steps are unknown and not zero.
    void skipTo(long timeMs) {
        firstKnownStep = Math.max(firstKnownStep, Math.ceilDiv(timeMs, stepMs));
    }

    void advance(long nowMs) {
        long step = nowMs / stepMs;
        if (step <= lastStep) return;
        for (long each = Math.max(lastStep + 1, step - STEPS + 1); each <= step; each++) {
            overflow.clear(slot(each));
            for (Series series : groups.values()) series.clear(slot(each));
        }
        lastStep = step;
        groups.values().removeIf(series -> series.count == 0);
    }

    private static int slot(long step) {
        return Math.floorMod(step, STEPS);
    }

    void add(RecordFields record) {
        long step = Math.floorDiv(record.stored().timestampMs(), stepMs);
        // A producer's clock may be a little ahead of this node's.
        if (step == lastStep + 1) step = lastStep;
        if (step > lastStep || step <= lastStep - STEPS) {
            outsideWindow++;
            return;
        }
        if (step < firstKnownStep) return;
        List<Object> values = measure == Measure.COUNT ? List.of(BigDecimal.ONE) : field.allIn(record);
        List<Object> labels = by == null ? Collections.singletonList(null) : by.allIn(record);
        // `items.*.price` by `items.*.sku` gives each price to its own item.
        boolean arePaired = measure != Measure.COUNT && by != null && field.sharesElementsWith(by)
                && values.size() == labels.size();
        int count = 0;
        double sum = 0;
        for (int i = 0; i < values.size(); i++) {
            BigDecimal number = RecordFields.number(values.get(i));
            if (number == null || Math.abs(number.doubleValue()) > Float.MAX_VALUE) continue;
            count++;
            sum += number.doubleValue();
            if (arePaired) series(label(labels.get(i))).add(slot(step), 1, number.doubleValue());
        }
        if (count == 0) withoutNumber++;
        if (count == 0 || arePaired) return;
        for (String each : labels.stream().map(ChartTally::label).distinct().toList()) {
            series(each).add(slot(step), count, sum);
        }
    }

    private Series series(String label) {
        boolean hasRoom = groups.size() < GROUPS_MAX || groups.containsKey(label);
        return hasRoom ? groups.computeIfAbsent(label, _ -> new Series()) : overflow;
    }

    private static String label(Object value) {
        if (value == null) return null;
        String text = value instanceof String || value instanceof TimeValue ? value.toString() : PlainJson.write(value);
        return text.length() <= LABEL_CHARS_MAX ? text : text.substring(0, LABEL_CHARS_MAX) + "…";
    }

    /// The chart, for [PlainJson]. A value is null where it is unknown, and where there is nothing to average.
    Map<String, Object> shown() {
        var lines = new ArrayList<Map<String, Object>>();
        var other = new Series();
        other.addAll(overflow);
        groups.entrySet().stream()
                .sorted(Comparator.comparingDouble(each -> -weight(each.getValue())))
                .forEach(each -> {
                    if (lines.size() < GROUPS_SHOWN) lines.add(line("label", each.getKey(), each.getValue()));
                    else other.addAll(each.getValue());
                });
        if (other.count > 0) lines.add(line("isOther", true, other));
        return PlainJson.object("from", fromMs(), "stepMs", stepMs, "series", lines,
                "unknownSteps", Math.clamp(Math.max(firstKnownStep, 0) - (lastStep - STEPS + 1), 0, STEPS),
                "hasTooManyGroups", overflow.count > 0, "withoutNumber", withoutNumber, "outsideWindow", outsideWindow);
    }

    private double weight(Series series) {
        return measure == Measure.SUM ? Math.abs(sum(series)) : series.count;
    }

    private double sum(Series series) {
        double sum = 0;
        for (double each : series.sums) sum += each;
        return sum;
    }

    private Map<String, Object> line(String property, Object name, Series series) {
        List<Double> values = new ArrayList<>();
        long count = 0;
        double sum = 0;
        for (long step = lastStep - STEPS + 1; step <= lastStep; step++) {
            boolean isKnown = step >= firstKnownStep;
            values.add(isKnown ? value(series.counts[slot(step)], series.sums[slot(step)]) : null);
            count += isKnown ? series.counts[slot(step)] : 0;
            sum += isKnown ? series.sums[slot(step)] : 0;
        }
        return PlainJson.object(property, name, "total", value(count, sum), "values", values);
    }

    private Double value(long count, double sum) {
        if (measure != Measure.AVERAGE) return sum;
        return count == 0 ? null : sum / count;
    }
}
