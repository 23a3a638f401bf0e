package moldau.analytics.report;

import java.util.ArrayList;
import java.util.List;
import moldau.analytics.count.PageView;

/// What a visitor did without a pause of more than 30 minutes.
///
/// @param views page views and custom events, in order of time
record Visit(List<PageView> views) {
    static final long PAUSE_MAX_MS = 30 * 60_000;

    /// @param day all that one visitor did on one day, in order of time
    static List<Visit> split(List<PageView> day) {
        var visits = new ArrayList<Visit>(2);
        int start = 0;
        for (int i = 1; i <= day.size(); i++) {
            if (i < day.size() && day.get(i).atMs() - day.get(i - 1).atMs() <= PAUSE_MAX_MS) continue;
            visits.add(new Visit(i - start == day.size() ? day : day.subList(start, i)));
            start = i;
        }
        return visits;
    }

    PageView first() {
        return views.getFirst();
    }

    PageView last() {
        return views.getLast();
    }

    /// Whether the visitor left after one page, without a custom event.
    boolean isBounce() {
        return views.size() == 1 && !first().isCustomEvent();
    }

    long durationMs() {
        return last().atMs() - first().atMs();
    }
}
