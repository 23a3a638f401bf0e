package moldau.streams.engine.task;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// What the windows of an input contain in the end, by their definitions. It has no store, and forgets nothing.
///
/// @param sizeMs the size, the time difference or the gap
/// @param advanceMs only for hopping windows
record WindowModel(Kind kind, long sizeMs, long advanceMs, long graceMs) {
    enum Kind { TUMBLING, HOPPING, SLIDING, SESSIONS }

    record Event(String key, long timeMs, int number) {}

    private record Span(String key, long start, long end) {}

    /// The numbers of the events in each window, by `key start end`.
    Map<String, String> results(List<Event> events) {
        Map<Span, SortedSet<Integer>> windows = new HashMap<>();
        List<Event> inTime = new ArrayList<>();
        long streamTime = -1;
        for (Event each : events) {
            streamTime = Math.max(streamTime, each.timeMs);
            long closeTime = streamTime - graceMs;
            switch (kind) {
                case TUMBLING -> addToFixed(windows, each, sizeMs, closeTime);
                case HOPPING -> addToFixed(windows, each, advanceMs, closeTime);
                case SESSIONS -> addToSessions(windows, each, closeTime - sizeMs);
                case SLIDING -> {
                    if (each.timeMs >= closeTime) inTime.add(each);
                }
            }
        }
        for (Event each : inTime) {
            addSliding(windows, inTime, each.key, Math.max(0, each.timeMs - sizeMs));
            addSliding(windows, inTime, each.key, each.timeMs + 1);
        }
        Map<String, String> results = new TreeMap<>();
        windows.forEach((span, numbers) -> results.put(span.key + " " + span.start + " " + span.end, text(numbers)));
        return results;
    }

    static String text(SortedSet<Integer> numbers) {
        return String.join(",", numbers.stream().map(String::valueOf).toList());
    }

    private void addToFixed(Map<Span, SortedSet<Integer>> windows, Event event, long stepMs, long closeTime) {
        for (long start = event.timeMs / stepMs * stepMs; start >= 0; start -= stepMs) {
            if (start + sizeMs <= Math.max(event.timeMs, closeTime)) return;
            windows.computeIfAbsent(new Span(event.key, start, start + sizeMs), _ -> new TreeSet<>()).add(event.number);
        }
    }

    private void addToSessions(Map<Span, SortedSet<Integer>> windows, Event event, long earliestOpenEnd) {
        List<Span> near = windows.keySet().stream().filter(each -> each.key.equals(event.key)
                && each.end >= earliestOpenEnd
                && each.end + sizeMs >= event.timeMs && each.start - sizeMs <= event.timeMs).toList();
        long start = near.stream().mapToLong(Span::start).reduce(event.timeMs, Math::min);
        long end = near.stream().mapToLong(Span::end).reduce(event.timeMs, Math::max);
        if (end < earliestOpenEnd) return;
        SortedSet<Integer> numbers = new TreeSet<>(List.of(event.number));
        for (Span each : near) numbers.addAll(windows.remove(each));
        windows.put(new Span(event.key, start, end), numbers);
    }

    private void addSliding(Map<Span, SortedSet<Integer>> windows, List<Event> events, String key, long start) {
        for (Event each : events) {
            if (!each.key.equals(key) || each.timeMs < start || each.timeMs > start + sizeMs) continue;
            windows.computeIfAbsent(new Span(key, start, start + sizeMs), _ -> new TreeSet<>()).add(each.number);
        }
    }
}
