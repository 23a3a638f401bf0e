package moldau.streams.kstream;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/// Says what to do with one branch of a split stream.
///
/// @param <K> the type of the keys
/// @param <V> the type of the values
/// @param name is appended to the split's name to form the branch's key in the resulting map
/// @param function transforms the branch before it goes into the map; may be null
/// @param consumer receives the branch, which is then left out of the map
public record Branched<K, V>(
        String name, Function<? super KStream<K, V>, ? extends KStream<K, V>> function,
        Consumer<? super KStream<K, V>> consumer) implements NamedOperation<Branched<K, V>> {

    /// Returns the defaults: no name, function or consumer.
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
