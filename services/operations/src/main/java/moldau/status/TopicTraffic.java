package moldau.status;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Records a second that were written to each topic in the last two minutes.
///
/// @param rates by topic, the newest last; topics without any are left out
/// @param isMeasured for each moment, whether anything is known of it
public record TopicTraffic(Map<String, float[]> rates, boolean[] isMeasured) {
    static final TopicTraffic NONE = new TopicTraffic(Map.of(), new boolean[TimeAxis.COUNT]);
    /// A measurement that spans more time steps than this is shown as a gap, because its mean says little about each
    /// step.
    private static final int SPREAD_MAX = 3;
    /// The current rate is the mean of this many time steps, so that one late measurement causes no dip.
    private static final int LATELY = 5;

    /// @param written the records written since the previous measurement, by topic
    /// @param passed the time steps since then
    TopicTraffic next(Map<String, Long> written, long sinceMs, int passed) {
        int from = TimeAxis.COUNT - Math.max(1, passed);
        boolean[] measured = Arrays.copyOfRange(isMeasured, passed, TimeAxis.COUNT + passed);
        Arrays.fill(measured, from, TimeAxis.COUNT, passed <= SPREAD_MAX);
        Set<String> busy = new HashSet<>(rates.keySet());
        busy.addAll(written.keySet());
        var moved = new HashMap<String, float[]>();
        for (String topic : busy) {
            float[] old = rates.getOrDefault(topic, new float[TimeAxis.COUNT]);
            float[] now = Arrays.copyOfRange(old, passed, TimeAxis.COUNT + passed);
            Arrays.fill(now, from, TimeAxis.COUNT, written.getOrDefault(topic, 0L) * 1000f / Math.max(1, sinceMs));
            boolean isQuiet = true;
            for (float each : now) isQuiet &= each == 0;
            if (!isQuiet) moved.put(topic, now);
        }
        return new TopicTraffic(moved, measured);
    }

    /// Returns the summed rate of these topics per time step, with -1 for steps that were not measured.
    public float[] trend(Collection<String> topics) {
        float[] sum = new float[TimeAxis.COUNT];
        for (String topic : topics) {
            float[] own = rates.get(topic);
            for (int i = 0; own != null && i < sum.length; i++) sum[i] += own[i];
        }
        for (int i = 0; i < sum.length; i++) if (!isMeasured[i]) sum[i] = TimeAxis.UNKNOWN;
        return sum;
    }

    /// Returns a topic's current records per second, or -1 if none of the last time steps was measured.
    public float rate(String topic) {
        float[] own = rates.get(topic);
        float sum = 0;
        int count = 0;
        for (int i = TimeAxis.COUNT - LATELY; i < TimeAxis.COUNT; i++) {
            if (!isMeasured[i]) continue;
            count++;
            if (own != null) sum += own[i];
        }
        return count == 0 ? TimeAxis.UNKNOWN : sum / count;
    }

    /// Returns a topic's mean rate between the last two measurements, however far apart they were.
    float sinceLastLook(String topic) {
        return rates.containsKey(topic) ? rates.get(topic)[TimeAxis.COUNT - 1] : 0;
    }
}
