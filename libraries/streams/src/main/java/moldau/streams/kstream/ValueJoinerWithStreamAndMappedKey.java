package moldau.streams.kstream;

/// Computes the result of a join with a global table from the keys and values of both sides.
@FunctionalInterface
public interface ValueJoinerWithStreamAndMappedKey<
        StreamKey, TableKey, StreamValue, TableValue, VOut> {
    VOut apply(
            StreamKey streamKey, TableKey tableKey, StreamValue streamValue, TableValue tableValue);
}
