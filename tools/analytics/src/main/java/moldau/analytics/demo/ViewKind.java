package moldau.analytics.demo;

import java.util.List;
import moldau.analytics.count.PageView;

/// A page view as a [Breakdown] lists it.
///
/// @param facets a value for each of [#FACETS]
/// @param step as in [PageView]
record ViewKind(List<String> facets, String step) {
    static final List<String> FACETS = List.of("page", "source", "country", "device");

    static ViewKind of(PageView view) {
        String source = view.origin().source();
        PageView.Profile profile = view.profile();
        return new ViewKind(List.of(view.page(), source.isEmpty() ? "Typed in" : source,
                profile.country().isEmpty() ? "Elsewhere" : profile.country(),
                profile.device().isEmpty() ? "Computer" : profile.device()), view.step());
    }
}
