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
    static final TopicTraffic NONE = new TopicTraffic(Map.of(), new boolean[Moments.COUNT]);
    /// Over more moments than this, a mean does not say what happened in one of them.
    private static final int SPREAD_MAX = 3;
    /// The rate of now is that of so many moments, so that one late look shows no dent.
    private static final int LATELY = 5;

    /// @param written records since the look before, by topic
    /// @param passed moments since then
    TopicTraffic next(Map<String, Long> written, long sinceMs, int passed) {
        int from = Moments.COUNT - Math.max(1, passed);
        boolean[] measured = Arrays.copyOfRange(isMeasured, passed, Moments.COUNT + passed);
        Arrays.fill(measured, from, Moments.COUNT, passed <= SPREAD_MAX);
        Set<String> busy = new HashSet<>(rates.keySet());
        busy.addAll(written.keySet());
        var moved = new HashMap<String, float[]>();
        for (String topic : busy) {
            float[] old = rates.getOrDefault(topic, new float[Moments.COUNT]);
            float[] now = Arrays.copyOfRange(old, passed, Moments.COUNT + passed);
            Arrays.fill(now, from, Moments.COUNT, written.getOrDefault(topic, 0L) * 1000f / Math.max(1, sinceMs));
            boolean isQuiet = true;
            for (float each : now) isQuiet &= each == 0;
            if (!isQuiet) moved.put(topic, now);
        }
        return new TopicTraffic(moved, measured);
    }

    /// Of these topics together; -1 at moments that were not measured.
    public float[] trend(Collection<String> topics) {
        float[] sum = new float[Moments.COUNT];
        for (String topic : topics) {
            float[] own = rates.get(topic);
            for (int i = 0; own != null && i < sum.length; i++) sum[i] += own[i];
        }
        for (int i = 0; i < sum.length; i++) if (!isMeasured[i]) sum[i] = Moments.UNKNOWN;
        return sum;
    }

    /// -1 if none of the last moments was measured.
    public float rate(String topic) {
        float[] own = rates.get(topic);
        float sum = 0;
        int count = 0;
        for (int i = Moments.COUNT - LATELY; i < Moments.COUNT; i++) {
            if (!isMeasured[i]) continue;
            count++;
            if (own != null) sum += own[i];
        }
        return count == 0 ? Moments.UNKNOWN : sum / count;
    }

    /// The mean since the look before, however long ago that was.
    float sinceLastLook(String topic) {
        return rates.containsKey(topic) ? rates.get(topic)[Moments.COUNT - 1] : 0;
    }
}
