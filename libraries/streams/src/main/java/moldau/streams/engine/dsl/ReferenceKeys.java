package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.util.Arrays;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.processor.api.ProcessingContext;

/// Keys of the store of references: `i32 length, foreign key, primary key`. All references to a
/// foreign row lie side by side.
///
/// @param foreignSerde null for the application's default
/// @param primarySerde null for the application's default
record ReferenceKeys<KO, K>(Serde<KO> foreignSerde, Serde<K> primarySerde) {

    /// The same with the application's defaults where nothing was given.
    @SuppressWarnings("unchecked")
    ReferenceKeys<KO, K> in(ProcessingContext context) {
        return new ReferenceKeys<>(
                foreignSerde != null ? foreignSerde : (Serde<KO>) context.keySerde(),
                primarySerde != null ? primarySerde : (Serde<K>) context.keySerde());
    }

    Bytes key(ReferenceTopics topics, Headers headers, KO foreignKey, K primaryKey) {
        byte[] foreign = foreignSerde.serializer().serialize(topics.foreignKeys(), headers, foreignKey);
        byte[] primary = primarySerde.serializer().serialize(topics.primaryKeys(), headers, primaryKey);
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + foreign.length + primary.length)
                .putInt(foreign.length).put(foreign).put(primary).array());
    }

    /// What all keys of a foreign row begin with.
    Bytes prefix(ReferenceTopics topics, Headers headers, KO foreignKey) {
        byte[] foreign = foreignSerde.serializer().serialize(topics.foreignKeys(), headers, foreignKey);
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + foreign.length)
                .putInt(foreign.length).put(foreign).array());
    }

    /// The first key after all that begin with the prefix. There always is one: no length is -1.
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
