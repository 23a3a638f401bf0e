package moldau.streams.engine.dsl;

import moldau.streams.kstream.ValueJoiner;

/// The joiner and the type of a table-table join: inner, left or outer.
///
/// @param leftIsOptional whether a right row without a match produces a result
/// @param rightIsOptional whether a left row without a match produces a result
record TableJoin<V1, V2, VR>(
        ValueJoiner<? super V1, ? super V2, ? extends VR> joiner, boolean leftIsOptional,
        boolean rightIsOptional) {

    /// The result for two values of a key; null if there is none.
    VR of(V1 left, V2 right) {
        boolean exists = (left != null || leftIsOptional) && (right != null || rightIsOptional)
                && (left != null || right != null);
        return exists ? joiner.apply(left, right) : null;
    }

    /// Returns the same join with its sides swapped.
    TableJoin<V2, V1, VR> reversed() {
        return new TableJoin<>((right, left) -> joiner.apply(left, right), rightIsOptional,
                leftIsOptional);
    }
}
