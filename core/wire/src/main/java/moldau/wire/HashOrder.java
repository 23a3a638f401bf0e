package moldau.wire;

import java.util.Comparator;
import java.util.function.Function;

/// The order in which Apache Kafka lists what it keeps in a `HashMap` by name. The protocol promises no order, but this
/// one is the same on every broker, and programs and the tests of clients take such entries by their position.
public final class HashOrder {
    /// The buckets of a map of up to twelve entries.
    public static final int FEW = 16;

    private HashOrder() {}

    /// Names in the same bucket compare as equal, so that a stable sort keeps their order, as the map does.
    ///
    /// @param buckets the size of the map's table, a power of two
    public static <T> Comparator<T> by(Function<T, String> name, int buckets) {
        assert Integer.bitCount(buckets) == 1 : buckets;
        return Comparator.comparingInt(each -> {
            int hash = name.apply(each).hashCode();
            return (hash ^ hash >>> Short.SIZE) & buckets - 1;
        });
    }
}
