package moldau.demo;

import java.util.List;

/// All by which page views are told apart. Views are counted by their kind, so that any choice of pages, sources,
/// countries and devices can be added up afterwards.
///
/// @param facets a value for each of [#FACETS]
/// @param step as in [PageView]
record ViewKind(List<String> facets, String step) {
    static final List<String> FACETS = List.of("page", "source", "country", "device");
    private static final String BETWEEN = "\n";

    static ViewKind of(PageView view) {
        return new ViewKind(List.of(line(view.page()), view.source().isEmpty() ? "Typed in" : line(view.source()),
                view.country().isEmpty() ? "Elsewhere" : line(view.country()), line(view.device())), line(view.step()));
    }

    private static String line(String text) {
        return text.replace(BETWEEN, " ");
    }

    /// As a key in a store.
    String text() {
        return String.join(BETWEEN, facets) + BETWEEN + step;
    }

    static ViewKind of(String text) {
        List<String> parts = List.of(text.split(BETWEEN, -1));
        return new ViewKind(parts.subList(0, FACETS.size()), parts.getLast());
    }
}
