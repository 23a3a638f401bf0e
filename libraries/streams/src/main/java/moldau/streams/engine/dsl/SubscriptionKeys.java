package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.util.Arrays;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.processor.api.ProcessingContext;

/// Builds the keys of the subscription store: `i32 length, foreign key, primary key`. All subscriptions to one foreign
/// row are therefore adjacent.
///
/// @param foreignSerde null for the application's default
/// @param primarySerde null for the application's default
record SubscriptionKeys<KO, K>(Serde<KO> foreignSerde, Serde<K> primarySerde) {

    /// Returns a copy in which the application's default key serde replaces null serdes.
    @SuppressWarnings("unchecked")
    SubscriptionKeys<KO, K> in(ProcessingContext context) {
        return new SubscriptionKeys<>(
                foreignSerde != null ? foreignSerde : (Serde<KO>) context.keySerde(),
                primarySerde != null ? primarySerde : (Serde<K>) context.keySerde());
    }

    Bytes key(SubscriptionTopics topics, Headers headers, KO foreignKey, K primaryKey) {
        byte[] foreign = foreignSerde.serializer().serialize(topics.foreignKeys(), headers, foreignKey);
        byte[] primary = primarySerde.serializer().serialize(topics.primaryKeys(), headers, primaryKey);
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + foreign.length + primary.length)
                .putInt(foreign.length).put(foreign).put(primary).array());
    }

    /// Returns the key prefix of all subscriptions to one foreign row.
    Bytes prefix(SubscriptionTopics topics, Headers headers, KO foreignKey) {
        byte[] foreign = foreignSerde.serializer().serialize(topics.foreignKeys(), headers, foreignKey);
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + foreign.length)
                .putInt(foreign.length).put(foreign).array());
    }

    /// Returns the first key after all keys with the prefix. This cannot overflow, because the prefix starts with a
    /// length, which is never -1.
    static Bytes after(Bytes prefix) {
        byte[] next = Arrays.copyOf(prefix.get(), prefix.get().length);
        int i = next.length - 1;
        while (next[i] == -1) {
            next[i--] = 0;
        }
        next[i]++;
        return Bytes.wrap(next);
    }
}
