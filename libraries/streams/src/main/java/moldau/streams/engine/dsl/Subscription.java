package moldau.streams.engine.dsl;

/// The subscription message of a foreign-key join: a left row now refers to a foreign row, or no longer does.
///
/// @param hash the hash of the left value, which the response echoes; null if the row was deleted
/// @param partition the left row's partition, to which the response goes; null if an old version sent the message
record Subscription<K>(byte[] hash, Kind kind, K primaryKey, Integer partition) {
    /// Whether the foreign side stores or deletes the subscription, and whether it responds. Ordinals are serialized.
    enum Kind {
        FORGET,
        FORGET_AND_ANSWER,
        KEEP_AND_ANSWER,
        KEEP_AND_ANSWER_IF_FOUND;

        boolean isForgotten() {
            return this == FORGET || this == FORGET_AND_ANSWER;
        }
    }

    /// The response to a subscription.
    ///
    /// @param hash copied from the subscription
    /// @param value the foreign row's value; null if there is no such row
    record Response<V>(byte[] hash, V value, Integer partition) {
    }

    /// A subscription together with its foreign key.
    record Keyed<KO, K>(KO foreignKey, Subscription<K> reference) {
    }
}
