package moldau.streams.kstream;

import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Adapts functions without a key parameter to the variants with one, so that each operator is implemented only once.
final class Keyless {
    private Keyless() {
    }

    static <K, V, VR> ValueMapperWithKey<K, V, VR> mapper(
            ValueMapper<? super V, ? extends VR> mapper) {
        Objects.requireNonNull(mapper, "mapper is null");
        return (_, value) -> mapper.apply(value);
    }

    static <K, V1, V2, VR> ValueJoinerWithKey<K, V1, V2, VR> joiner(
            ValueJoiner<? super V1, ? super V2, ? extends VR> joiner) {
        Objects.requireNonNull(joiner, "joiner is null");
        return (_, value1, value2) -> joiner.apply(value1, value2);
    }

    static <K1, K2, V1, V2, VR> ValueJoinerWithStreamAndMappedKey<K1, K2, V1, V2, VR> mappedJoiner(
            ValueJoiner<? super V1, ? super V2, ? extends VR> joiner) {
        Objects.requireNonNull(joiner, "joiner is null");
        return (_, _, value1, value2) -> joiner.apply(value1, value2);
    }

    static <K, V, KO> BiFunction<K, V, KO> extractor(
            Function<? super V, ? extends KO> foreignKeyExtractor) {
        Objects.requireNonNull(foreignKeyExtractor, "foreignKeyExtractor is null");
        return (_, value) -> foreignKeyExtractor.apply(value);
    }

    static <K1, K2, V1, V2, VR> ValueJoinerWithStreamAndMappedKey<K1, K2, V1, V2, VR> streamKeyJoiner(
            ValueJoinerWithKey<? super K1, ? super V1, ? super V2, ? extends VR> joiner) {
        Objects.requireNonNull(joiner, "joiner is null");
        return (key, _, value1, value2) -> joiner.apply(key, value1, value2);
    }
}
