package moldau.broker.config;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Sorted;

/// Caches the effective settings of topics or of groups. All those without overrides share one result. It belongs to
/// the event loop of its [Configs].
final class Resolved<T> {
    /// The results that may be kept beyond twice the number of resources that have settings.
    private static final int SPARE = 16;

    private final BiFunction<ConfigLayers, Map<String, String>, T> resolve;
    private final IdentityHashMap<Sorted<String, String>, T> known = new IdentityHashMap<>();

    Resolved(BiFunction<ConfigLayers, Map<String, String>, T> resolve) {
        this.resolve = resolve;
    }

    T of(ConfigLayers layers, Sorted<String, String> own) {
        return known.computeIfAbsent(own, _ -> resolve.apply(layers, own.toMap()));
    }

    /// Clears the cache once most entries are stale. Each change or deletion leaves one stale entry, so the amortized
    /// cost is constant.
    void tidy(ClusterImage image) {
        if (known.size() > 2 * image.configs().size() + SPARE) clear();
    }

    void clear() {
        known.clear();
    }
}
