package moldau.streams.kstream;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/// What becomes of a branch.
///
/// @param name is added to the name of the split and finds the branch in its map
/// @param function makes the stream that stands in the map; null leaves the branch itself there
/// @param consumer takes the branch, which then is not in the map
public record Branched<K, V>(
        String name, Function<? super KStream<K, V>, ? extends KStream<K, V>> function,
        Consumer<? super KStream<K, V>> consumer) implements NamedOperation<Branched<K, V>> {

    /// Nothing asked for.
    static <K, V> Branched<K, V> unnamed() {
        return new Branched<>(null, null, null);
    }

    public static <K, V> Branched<K, V> as(String name) {
        Objects.requireNonNull(name, "name is null");
        return new Branched<>(name, null, null);
    }

    public static <K, V> Branched<K, V> withFunction(
            Function<? super KStream<K, V>, ? extends KStream<K, V>> chain) {
        return withFunction(chain, null);
    }

    public static <K, V> Branched<K, V> withConsumer(Consumer<KStream<K, V>> chain) {
        return withConsumer(chain, null);
    }

    public static <K, V> Branched<K, V> withFunction(
            Function<? super KStream<K, V>, ? extends KStream<K, V>> chain, String name) {
        Objects.requireNonNull(chain, "chain function is null");
        return new Branched<>(name, chain, null);
    }

    public static <K, V> Branched<K, V> withConsumer(
            Consumer<? super KStream<K, V>> chain, String name) {
        Objects.requireNonNull(chain, "chain consumer is null");
        return new Branched<>(name, null, chain);
    }

    @Override
    public Branched<K, V> withName(String name) {
        Objects.requireNonNull(name, "name is null");
        return new Branched<>(name, function, consumer);
    }
}
