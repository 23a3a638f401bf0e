package moldau.streams.engine.dsl;

/// Tells a row of the foreign table that a row of the left table refers to it, or no longer does.
///
/// @param hash of the left value, which the answer brings back; null if the row was deleted
/// @param partition of the left row, where the answer goes; null if it was sent by an old version
record Reference<K>(byte[] hash, Kind kind, K primaryKey, Integer partition) {
    /// What is asked for. The ordinals are written.
    enum Kind {
        FORGET,
        FORGET_AND_ANSWER,
        KEEP_AND_ANSWER,
        KEEP_AND_ANSWER_IF_FOUND;

        boolean isForgotten() {
            return this == FORGET || this == FORGET_AND_ANSWER;
        }
    }

    /// What a foreign row answers.
    ///
    /// @param hash as the reference brought it
    /// @param value null if there is no row
    record Answer<V>(byte[] hash, V value, Integer partition) {
    }

    /// A reference beside the foreign key under which it is kept.
    record Keyed<KO, K>(KO foreignKey, Reference<K> reference) {
    }
}
