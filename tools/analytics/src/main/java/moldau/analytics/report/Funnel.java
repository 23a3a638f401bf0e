package moldau.analytics.report;

import java.util.List;
import java.util.stream.Stream;
import moldau.analytics.count.PagePattern;
import moldau.analytics.count.PageView;

/// Steps that visitors take in order on one day, with anything in between. A step is a [PagePattern] or the name of a
/// custom event.
public record Funnel(List<String> steps) {
    public static final Funnel NONE = new Funnel(List.of());
    static final int STEPS_MAX = 8;

    /// @param text the steps, separated by commas
    /// @throws IllegalArgumentException if there are too few or too many
    public static Funnel parse(String text) {
        List<String> steps = Stream.of(text.split(",")).map(String::strip).filter(step -> !step.isEmpty()).toList();
        if (steps.size() < 2 || steps.size() > STEPS_MAX) {
            throw new IllegalArgumentException("a funnel needs 2 to " + STEPS_MAX + " steps, separated by commas,"
                    + " such as /pricing,Signup");
        }
        return new Funnel(steps);
    }

    /// Whether a visitor who has taken `taken` steps takes the next one with this page view.
    boolean advances(int taken, PageView view) {
        if (taken == steps.size()) return false;
        String step = steps.get(taken);
        if (view.isCustomEvent()) return !step.startsWith("/") && step.equals(view.step());
        return step.contains("/") && PagePattern.matches(step, view.page());
    }
}
