package moldau.analytics.report;

import java.util.Locale;
import moldau.analytics.count.PageView;

/// What the dashboard can list and filter by.
public enum Dimension {
    PAGE, EVENT, ENTRY, EXIT, CHANNEL, SOURCE, MEDIUM, CAMPAIGN, COUNTRY, DEVICE, BROWSER, SYSTEM;

    /// The name in requests and responses.
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Whether a whole visit has one value. A visit can have several pages and several custom events.
    boolean describesVisit() {
        return this != PAGE && this != EVENT;
    }

    /// Whether an empty value means that the visit belongs in no row. Otherwise it means direct or unknown.
    boolean isOptional() {
        return this == MEDIUM || this == CAMPAIGN;
    }

    /// A visit takes its origin from its first page view, so a step within the site never changes it.
    String of(Visit visit, TrafficSources sources) {
        PageView first = visit.first();
        return switch (this) {
            case ENTRY -> first.page();
            case EXIT -> visit.last().page();
            case CHANNEL -> sources.channel(first.origin());
            case SOURCE -> sources.name(first.origin().source());
            case MEDIUM -> first.origin().medium();
            case CAMPAIGN -> first.origin().campaign();
            case COUNTRY -> first.profile().country();
            case DEVICE -> first.profile().device();
            case BROWSER -> first.profile().browser();
            case SYSTEM -> first.profile().system();
            case PAGE, EVENT -> throw new IllegalStateException(this + " does not describe a visit");
        };
    }
}
