package moldau.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// A node's metric history: one sample per ten seconds for a day, and one per five minutes for a month. One thread of
/// the node adds samples. Any thread or process may read them, even while the node is down.
///
/// It is a plain file at the top of a data directory, where Apache Kafka looks at directories only.
public final class NodeHistory {
    public static final String FILE = "moldau.history";
    public static final long STEP_MS = 10_000;
    public static final long KEPT_MS = Duration.ofDays(31).toMillis();
    private static final long FINE_KEPT_MS = Duration.ofDays(1).toMillis();
    private static final long COARSE_STEP_MS = 300_000;
    /// The round step sizes that a query can return. Steps of five minutes and more are computed from the coarse
    /// samples.
    private static final long[] STEPS_MS = LongStream.of(10, 20, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200,
            10_800, 21_600, 43_200, 86_400).map(seconds -> seconds * 1_000).toArray();
    /// The resolution, in steps, by which [#all] chooses between fine and coarse samples.
    private static final int SUMMED_MAX = 720;

    /// A time series with one sample for every step. The sample of a step without measurements is empty.
    public record TimeSeries(long fromMs, long stepMs, List<HistorySample> samples) {}

    private final HistoryRing fine;
    private final HistoryRing coarse;
    /// The time of the last sample; -1 until the first [#add] has looked it up.
    private long lastMs = -1;

    /// Does not open or create the file yet.
    public NodeHistory(Path directory) {
        Path file = directory.resolve(FILE);
        fine = new HistoryRing(file, 0, STEP_MS, FINE_KEPT_MS);
        coarse = new HistoryRing(file, fine.end(), COARSE_STEP_MS, KEPT_MS);
    }

    /// @param sample covers the [#STEP_MS] that begin at its time
    /// @throws IOException if the write fails; further samples may still be added
    public void add(HistorySample sample) throws IOException {
        assert sample.atMs() % STEP_MS == 0 : "samples are of the clock's slots";
        if (lastMs < 0) {
            // Find the last sample before the restart, because its five-minute period has no coarse sample yet.
            lastMs = sample.atMs();
            fine.read(sample.atMs() - FINE_KEPT_MS, sample.atMs(), _ -> false, each -> lastMs = each.atMs());
        }
        long periodMs = lastMs - lastMs % COARSE_STEP_MS;
        lastMs = sample.atMs();
        try {
            if (sample.atMs() >= periodMs + COARSE_STEP_MS) {
                var fold = new SampleFold();
                fine.read(periodMs, periodMs + COARSE_STEP_MS, _ -> true, each -> fold.add(each, STEP_MS));
                coarse.add(fold.result(periodMs));
            }
        } finally {
            fine.add(sample);
        }
    }

    /// Returns the time series of the node, a topic or a group, in about `points` steps or fewer.
    public TimeSeries course(Measured of, long fromMs, long toMs, int points, long nowMs) {
        long stepMs = step(fromMs, toMs, points, nowMs);
        long firstMs = fromMs - fromMs % stepMs;
        var folds = new ArrayList<SampleFold>();
        for (long at = firstMs; at < toMs; at += stepMs) folds.add(new SampleFold());
        read(firstMs, firstMs + folds.size() * stepMs, stepMs, of::equals,
                (each, weight) -> folds.get((int) ((each.atMs() - firstMs) / stepMs)).add(each, weight));
        var samples = new ArrayList<HistorySample>();
        for (SampleFold each : folds) samples.add(each.result(firstMs + samples.size() * stepMs));
        return new TimeSeries(firstMs, stepMs, samples);
    }

    /// Aggregates a time range into a single sample. The range is widened to the boundaries of the stored samples.
    public TimeSeries all(long fromMs, long toMs, long nowMs) {
        long stepMs = step(fromMs, toMs, SUMMED_MAX, nowMs) < COARSE_STEP_MS ? STEP_MS : COARSE_STEP_MS;
        long firstMs = fromMs - fromMs % stepMs;
        long endMs = Math.ceilDiv(toMs, stepMs) * stepMs;
        var fold = new SampleFold();
        read(firstMs, endMs, stepMs, _ -> true, fold::add);
        return new TimeSeries(firstMs, endMs - firstMs, List.of(fold.result(firstMs)));
    }

    private static long step(long fromMs, long toMs, int points, long nowMs) {
        assert 0 <= fromMs && fromMs < toMs && toMs - fromMs <= 2 * KEPT_MS : "who asks has bounded the span";
        long leastMs = Math.max((toMs - fromMs) / points, fromMs < nowMs - FINE_KEPT_MS ? COARSE_STEP_MS : STEP_MS);
        for (long each : STEPS_MS) if (each >= leastMs) return each;
        return STEPS_MS[STEPS_MS.length - 1];
    }

    /// Coarse samples where the step allows it, and fine ones for the minutes after the last of those.
    private void read(
            long fromMs, long toMs, long stepMs, Predicate<Measured> wanted, ObjLongConsumer<HistorySample> to) {
        long[] restMs = {fromMs};
        if (stepMs >= COARSE_STEP_MS) {
            coarse.read(fromMs, toMs, wanted, each -> {
                to.accept(each, COARSE_STEP_MS);
                restMs[0] = each.atMs() + COARSE_STEP_MS;
            });
        }
        if (restMs[0] < toMs) fine.read(restMs[0], toMs, wanted, each -> to.accept(each, STEP_MS));
    }
}
