package moldau.trials.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// Decides whether what a node uses stays level. The first fifth of the samples is the warm-up. The median of the last
/// fifth is compared with the median of the second fifth, so that a single burst does not count.
final class ResourceTrend {
    /// A node is still warming up during a shorter time.
    private static final long JUDGED_SECONDS_MIN = 600;
    private static final int JUDGED_SAMPLES_MIN = 10;
    /// The processes of a node that restarts differ in age and in roles, so its samples scatter more.
    private static final int RESTARTS_FACTOR = 2;

    private static final List<Measure> MEASURES = List.of(
            new Measure("heap", "%.1f -> %.1f MB", ResourceSample::heapMegabytes, 0.1, 2),
            new Measure("resident", "%.0f -> %.0f MB", ResourceSample::residentMegabytes, 0.1, 8),
            new Measure("threads", "%.0f -> %.0f", ResourceSample::threads, 0, 8),
            new Measure("open files", "%.0f -> %.0f", ResourceSample::files, 0, 24));

    private final List<ResourceSample> samples;

    /// A measure may grow by a share of its early value, plus a constant.
    private record Measure(String name, String format, ToDoubleFunction<ResourceSample> value, double share,
            double constant) {}

    /// @param samples of one node, the oldest first; at least one
    ResourceTrend(List<ResourceSample> samples) {
        this.samples = samples;
    }

    SoakOutcome judge() {
        int count = samples.size();
        int fifth = Math.max(1, count / 5);
        int warm = Math.min(fifth, count - 1);
        long seconds = samples.getLast().seconds() - samples.getFirst().seconds();
        long processes = samples.stream().mapToLong(ResourceSample::pid).distinct().count();
        boolean isJudged = seconds >= JUDGED_SECONDS_MIN && count >= JUDGED_SAMPLES_MIN;
        var figures = new ArrayList<String>();
        var misses = new ArrayList<String>();
        for (Measure each : MEASURES) {
            double early = median(each, samples.subList(warm, warm + fifth));
            double late = median(each, samples.subList(count - fifth, count));
            double allowed = (each.share * early + each.constant) * (processes == 1 ? 1 : RESTARTS_FACTOR);
            figures.add(each.name + " " + String.format(Locale.ROOT, each.format, early, late));
            if (isJudged && late - early > allowed) {
                misses.add(String.format(Locale.ROOT, "%s: more growth than %.1f", figures.getLast(), allowed));
            }
        }
        String span = "%s in %.1f minutes%s".formatted(processes == 1 ? "one process" : processes + " processes",
                seconds / 60.0, isJudged ? "" : ", too short to judge");
        return new SoakOutcome(String.join(", ", figures) + " (" + span + ")", misses);
    }

    private static double median(Measure measure, List<ResourceSample> some) {
        return some.stream().mapToDouble(measure.value).sorted().toArray()[some.size() / 2];
    }
}
