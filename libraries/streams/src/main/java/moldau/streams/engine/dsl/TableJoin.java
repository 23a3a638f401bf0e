package moldau.streams.engine.dsl;

import moldau.streams.kstream.ValueJoiner;

/// Which rows two tables have in common.
///
/// @param leftIsOptional whether rows of the right table have a result alone
/// @param rightIsOptional whether rows of the left table have a result alone
record TableJoin<V1, V2, VR>(
        ValueJoiner<? super V1, ? super V2, ? extends VR> joiner, boolean leftIsOptional,
        boolean rightIsOptional) {

    /// The result for two values of a key; null if there is none.
    VR of(V1 left, V2 right) {
        boolean exists = (left != null || leftIsOptional) && (right != null || rightIsOptional)
                && (left != null || right != null);
        return exists ? joiner.apply(left, right) : null;
    }

    /// The same seen from the right.
    TableJoin<V2, V1, VR> reversed() {
        return new TableJoin<>((right, left) -> joiner.apply(left, right), rightIsOptional,
                leftIsOptional);
    }
}
