package moldau.streams.kstream;

/// Makes the result of a join with a global table, knowing the keys of both sides.
@FunctionalInterface
public interface ValueJoinerWithStreamAndMappedKey<
        StreamKey, TableKey, StreamValue, TableValue, VOut> {
    VOut apply(
            StreamKey streamKey, TableKey tableKey, StreamValue streamValue, TableValue tableValue);
}
