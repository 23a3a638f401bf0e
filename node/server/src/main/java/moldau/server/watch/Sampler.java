package moldau.server.watch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.metrics.HistogramSnapshot;
import moldau.base.metrics.Reading;
import moldau.base.metrics.Readings;
import moldau.broker.Vitals;
import moldau.broker.metrics.PartitionFigures;
import moldau.history.HistorySample;
import moldau.history.Measure;
import moldau.history.Measured;
import moldau.history.NodeHistory;
import moldau.status.GroupSurvey;

/// Computes the history sample for the interval between two periodic checks.
final class Sampler {
    private static final Map<Measure, String> COUNTS = Map.of(Measure.RECORDS_IN, "MessagesInPerSec",
            Measure.BYTES_IN, "BytesInPerSec", Measure.BYTES_OUT, "BytesOutPerSec");

    private final int node;
    private Readings before;
    private long beforeMs;

    Sampler(int node) {
        this.node = node;
    }

    /// @param seen at the end of the sample's time, or a little later
    HistorySample next(Vitals.Summary summary, Observation seen) {
        var sample = new HistorySample((seen.atMs() / NodeHistory.STEP_MS - 1) * NodeHistory.STEP_MS);
        if (summary.partitions() != null) sizes(summary.partitions(), sample);
        long sinceMs = seen.atMs() - beforeMs;
        // Rates are left out after a pause or a clock jump, because they cannot be attributed to this interval.
        boolean isInStep = before != null && sinceMs > NodeHistory.STEP_MS / 2 && sinceMs < 2 * NodeHistory.STEP_MS;
        if (isInStep && summary.partitions() != null) {
            rates(summary.counted(), sinceMs, sample);
            sample.put(Measured.NODE, Measure.WRITE_MS, slowMs(summary.counted(), "TotalTimeMs", "Produce"));
            sample.put(Measured.NODE, Measure.READ_MS, slowMs(summary.counted(), "LocalTimeMs", "FetchConsumer"));
        }
        before = summary.counted();
        beforeMs = seen.atMs();
        seen.disks().stream().filter(each -> each.node() == node).mapToLong(Observation.DiskRoom::freeBytes).min()
                .ifPresent(free -> sample.put(Measured.NODE, Measure.DISK_FREE, free));
        if (seen.replicas() != null) sample.put(Measured.NODE, Measure.MISSING, seen.replicas().partitions());
        groups(seen.groups(), sample);
        return sample;
    }

    private static void sizes(List<PartitionFigures> partitions, HistorySample to) {
        var sizes = new HashMap<Measured, Long>(Map.of(Measured.NODE, 0L));
        for (PartitionFigures each : partitions) {
            sizes.merge(Measured.topic(each.topic()), each.log().bytes(), Long::sum);
            sizes.merge(Measured.NODE, each.log().bytes(), Long::sum);
        }
        sizes.forEach((of, bytes) -> to.put(of, Measure.SIZE, bytes));
    }

    private void rates(Readings now, long sinceMs, HistorySample to) {
        List<Measured> topics = to.all(Measured.Kind.TOPIC);
        COUNTS.forEach((measure, name) -> {
            Map<List<String>, Reading> is = named(now, name);
            Map<List<String>, Reading> was = named(before, name);
            to.put(Measured.NODE, measure, (count(is, List.of()) - count(was, List.of())) * 1e3 / sinceMs);
            for (Measured each : topics) {
                List<String> tags = List.of("topic", each.name());
                to.put(each, measure, (count(is, tags) - count(was, tags)) * 1e3 / sinceMs);
            }
        });
    }

    private static Map<List<String>, Reading> named(Readings readings, String name) {
        for (var each : readings.all().entrySet()) if (each.getKey().name().equals(name)) return each.getValue();
        return Map.of();
    }

    private static long count(Map<List<String>, Reading> readings, List<String> tags) {
        return readings.get(tags) instanceof Reading.Count(long count) ? count : 0;
    }

    /// Returns the p99 latency in milliseconds since the previous sample; -1 if there was no request.
    private double slowMs(Readings now, String name, String request) {
        HistogramSnapshot lately = spread(now, name, request).since(spread(before, name, request));
        return lately.count() == 0 ? -1 : lately.quantile(0.99) / 1e6;
    }

    private static HistogramSnapshot spread(Readings readings, String name, String request) {
        return named(readings, name).get(List.of("request", request)) instanceof Reading.Values(HistogramSnapshot all)
                ? all : HistogramSnapshot.NONE;
    }

    private static void groups(GroupSurvey.AllGroupStats groups, HistorySample to) {
        long furthestMs = 0;
        boolean isWhole = groups.isWhole();
        for (GroupSurvey.GroupStats each : groups.all()) {
            Measured of = Measured.group(each.group());
            to.put(of, Measure.LAG, each.lag()).put(of, Measure.BEHIND_MS, each.behindMs())
                    .put(of, Measure.RECORDS_READ, each.readPerSecond());
            furthestMs = Math.max(furthestMs, each.behindMs());
            isWhole &= each.behindMs() >= 0;
        }
        if (isWhole || furthestMs > 0) to.put(Measured.NODE, Measure.BEHIND_MS, furthestMs);
    }
}
