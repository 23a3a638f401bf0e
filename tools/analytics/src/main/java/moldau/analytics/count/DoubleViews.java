package moldau.analytics.count;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Removes the page views of an access log that the script has reported too, so that a site may have both.
///
/// Each report cancels at most one line of the log, for the same page at about the same time. The visitor's own lines
/// come first. A log that is imported days later has other ids for the same visitors, because their salt is gone, so
/// any line of the same kind of browser counts next. The order in which the page views arrived does not matter.
final class DoubleViews {
    /// The largest time difference between a log line and the script's report of one page view. It allows for loading
    /// time and clock skew.
    static final long APART_MS_MAX = 30_000;

    private record Seen(String visitor, PageView view) {}

    private DoubleViews() {}

    /// @param visitors the page views of one site and day
    static void removeFrom(Map<String, List<PageView>> visitors) {
        var unpaired = new ArrayList<Seen>();
        visitors.forEach((visitor, views) -> views.stream().filter(each -> !each.isCustomEvent())
                .forEach(each -> unpaired.add(new Seen(visitor, each))));
        unpaired.sort(Comparator.comparingLong(each -> each.view.atMs()));
        Set<PageView> paired = Collections.newSetFromMap(new IdentityHashMap<>());
        pair(unpaired, paired, each -> List.of(each.view.page(), each.visitor));
        // A visitor who has the same id in the log and in the script's reports is not matched with other visitors.
        Set<String> known = unpaired.stream().filter(each -> paired.contains(each.view)).map(Seen::visitor)
                .collect(Collectors.toSet());
        unpaired.removeIf(each -> known.contains(each.visitor));
        pair(unpaired, paired, each -> List.of(each.view.page(), each.view.profile().device(),
                each.view.profile().browser(), each.view.profile().system()));
        // The log format `common` names no browser.
        unpaired.removeIf(each -> paired.contains(each.view)
                || each.view.isFromLog() && !each.view.profile().device().isEmpty());
        pair(unpaired, paired, each -> each.view.page());
        for (List<PageView> each : visitors.values()) each.removeIf(view -> view.isFromLog() && paired.contains(view));
    }

    /// Pairs log lines with the script's reports, and adds both to `paired`.
    ///
    /// @param views in order of time
    /// @param alike returns equal keys for page views that may be duplicates
    private static void pair(List<Seen> views, Set<PageView> paired, Function<Seen, Object> alike) {
        var waiting = new HashMap<Object, ArrayDeque<PageView>>();
        for (Seen each : views) {
            ArrayDeque<PageView> earlier = waiting.computeIfAbsent(alike.apply(each), _ -> new ArrayDeque<>(1));
            while (!earlier.isEmpty() && earlier.peek().atMs() < each.view.atMs() - APART_MS_MAX) earlier.remove();
            if (earlier.isEmpty() || earlier.peek().isFromLog() == each.view.isFromLog()) {
                earlier.add(each.view);
            } else {
                paired.add(earlier.remove());
                paired.add(each.view);
            }
        }
    }
}
