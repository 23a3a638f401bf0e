package moldau.broker.config;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Sorted;

/// What the stored settings of topics, or of groups, come to. Each is worked out once, and all without settings of
/// their own share one result. It belongs to the event loop of its [Configs].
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

    /// Every change and every deletion leaves a result behind that nobody asks for again. All are forgotten once those
    /// are the majority, which costs each change a constant amount of work.
    void tidy(ClusterImage image) {
        if (known.size() > 2 * image.configs().size() + SPARE) clear();
    }

    void clear() {
        known.clear();
    }
}
