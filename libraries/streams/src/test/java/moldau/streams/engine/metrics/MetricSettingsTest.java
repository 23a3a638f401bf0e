package moldau.streams.engine.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import moldau.streams.processor.TaskId;
import org.junit.jupiter.api.Test;

/// The settings that say over which time a thread's figures are reported.
class MetricSettingsTest {
    @Test
    void aSummaryCountsWhatHappenedSinceTheLastOne() {
        try (InstanceMetrics metrics = InstanceMetrics.unreported(Map.of());
                ThreadMeters meters = new ThreadMeters(metrics, "t", "p", () -> Thread.State.NEW)) {
            ThreadSummary summary = new ThreadSummary("t", meters, 100, 0);
            meters.processed(7, 1);
            meters.committed(1);
            assertNull(summary.lineIfDue(99));
            assertEquals("In the last 100 ms t had records: 7, punctuations: 0, commits: 1", summary.lineIfDue(100));
            meters.punctuated(1);
            assertEquals("In the last 150 ms t had records: 0, punctuations: 1, commits: 0", summary.lineIfDue(250));
            assertNull(new ThreadSummary("t", meters, -1, 0).lineIfDue(1_000));
        }
    }

    @Test
    void aSuppressionBufferIsReportedOnceWithKafkasTag() {
        try (InstanceMetrics metrics = InstanceMetrics.unreported(Map.of("metrics.recording.level", "DEBUG"));
                var meters = new StoreMeters(metrics, new TaskMeters(metrics, new TaskId(0, 0)), "held", null)) {
            meters.isBuffer();
            meters.buffered(3, 99);
            var name = metrics.group("stream-state-metrics", "thread-id", Thread.currentThread().getName(),
                    "task-id", "0_0", "in-memory-suppression-state-id", "held")
                    .name("suppression-buffer-count-max", "");

            assertEquals(List.of(name),
                    metrics.metrics().keySet().stream().filter(each -> each.name().equals(name.name())).toList());
            assertEquals(3.0, metrics.metrics().get(name).metricValue());
        }
    }

    @Test
    void aValueCountsForAsManyWindowsAsThereAreSamples() {
        for (int samples = 1; samples <= 4; samples++) {
            try (InstanceMetrics metrics = InstanceMetrics.unreported(
                    Map.of("metrics.num.samples", samples, "metrics.sample.window.ms", 10))) {
                RecentValues values = new RecentValues(metrics).showIn(metrics.group("g"), "v", "values");
                for (int window = 0; window < 6; window++) {
                    metrics.tick(10L * window);
                    values.note(10 - window);
                }
                assertEquals(4.0 + samples, metrics.metrics().values().stream()
                        .filter(each -> each.metricName().name().equals("v-max")).findAny().orElseThrow()
                        .metricValue());
            }
        }
    }
}
