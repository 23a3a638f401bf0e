package moldau.analytics.report;

import moldau.analytics.count.PageView;
import tools.jackson.core.JsonGenerator;

/// The figures of one row, one point of the chart or a whole period.
///
/// Page views are added visitor by visitor and visit by visit. To count each of those once, it is therefore enough to
/// remember the last one.
final class Figures {
    private long visitors;
    private long visits;
    private long views;
    private long events;
    private long bounces;
    private long durationMs;
    private long cents;
    private long lastVisitor = -1;
    private long lastVisit = -1;

    /// @param visitorNumber tells the visitors of a report apart, as `visitNumber` does for the visits
    void add(long visitorNumber, long visitNumber, Visit visit, PageView view) {
        if (visitorNumber != lastVisitor) visitors++;
        if (visitNumber != lastVisit) {
            visits++;
            if (visit.isBounce()) bounces++;
            durationMs += visit.durationMs();
        }
        lastVisitor = visitorNumber;
        lastVisit = visitNumber;
        if (view.isCustomEvent()) events++;
        else views++;
        cents += view.cents();
    }

    /// Adds the figures of other visitors.
    Figures merge(Figures other) {
        visitors += other.visitors;
        visits += other.visits;
        views += other.views;
        events += other.events;
        bounces += other.bounces;
        durationMs += other.durationMs;
        cents += other.cents;
        return this;
    }

    long visitors() {
        return visitors;
    }

    void writeProperties(JsonGenerator json) {
        json.writeNumberProperty("visitors", visitors);
        json.writeNumberProperty("visits", visits);
        json.writeNumberProperty("views", views);
        json.writeNumberProperty("events", events);
        json.writeNumberProperty("bounces", bounces);
        json.writeNumberProperty("durationMs", durationMs);
        json.writeNumberProperty("cents", cents);
    }
}
