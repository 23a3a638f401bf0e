package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.streams.twin.RuntimePlan.Part;

/// The committed results of a [RuntimeRun], and how much of them two runs must have in common.
final class RuntimeResults {
    private final RuntimePlan plan;
    private final Map<String, List<Result>> byKey = new TreeMap<>();
    private int count;

    private record Result(String value, long timestampMs) {
        @Override
        public String toString() {
            return value + "@" + timestampMs;
        }
    }

    RuntimeResults(RuntimePlan plan) {
        this.plan = plan;
    }

    void add(String key, String value, long timestampMs) {
        byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Result(value, timestampMs));
        count++;
    }

    int count() {
        return count;
    }

    void mustAgreeWith(RuntimeResults apaches) {
        assertFalse(byKey.isEmpty(), "there are no results");
        Set<String> keys = new TreeSet<>(byKey.keySet());
        keys.addAll(apaches.byKey.keySet());
        for (String key : keys) {
            List<String> theirs = new ArrayList<>(apaches.compared(key));
            List<String> ours = compared(key);
            if (key.startsWith(Part.PUNCTUATORS + " minute")) {
                // Kafka Streams punctuates after a batch of records, and so passes over some minutes.
                theirs.removeAll(ours);
                assertEquals(List.of(), theirs, key + ": minutes in which only Apache's punctuator was called");
                continue;
            }
            int same = 0;
            while (same < Math.min(theirs.size(), ours.size()) && theirs.get(same).equals(ours.get(same))) same++;
            assertEquals(excerpt(theirs, same), excerpt(ours, same), key + ", from result " + same + " on");
        }
    }

    private static List<String> excerpt(List<String> all, int from) {
        return all.subList(from, Math.min(all.size(), from + 3));
    }

    /// What does not depend on when caches were flushed, or on the order in which tasks wrote to a topic.
    private List<String> compared(String key) {
        List<Result> all = byKey.getOrDefault(key, List.of());
        List<String> texts = all.stream().map(Result::toString).toList();
        Result last = all.isEmpty() || all.getLast().value == null ? null : all.getLast();
        return switch (Part.valueOf(key.substring(0, key.indexOf(' ')))) {
            case SUPPRESSED, CLOSED_WINDOWS, TABLE_JOIN, GLOBAL_JOIN, RETENTION -> texts;
            case TOTALS, WINDOWS, SESSIONS ->
                    plan.cacheBytes == 0 ? texts : last == null ? List.of() : List.of(last.toString());
            case REPARTITIONED, REGROUPED -> last == null ? List.of() : List.of(last.value);
            case STREAM_JOIN -> texts.stream().sorted().toList();
            case PUNCTUATORS -> all.stream().map(Result::value).sorted().toList();
        };
    }
}
