package moldau.streams.kstream;

import moldau.streams.processor.StreamPartitioner;

/// Options for a foreign-key join.
///
/// @param <K> the type of the keys
/// @param <KO> the type of the other table's keys
/// @param partitioner the partitioner of this table's topic, or null for the default
/// @param otherPartitioner the partitioner of the other table's topic, or null for the default
/// @param name the name of the processors, the internal topics and the subscription store
public record TableJoined<K, KO>(
        StreamPartitioner<K, Void> partitioner, StreamPartitioner<KO, Void> otherPartitioner,
        String name) implements NamedOperation<TableJoined<K, KO>> {

    public static <K, KO> TableJoined<K, KO> with(
            StreamPartitioner<K, Void> partitioner, StreamPartitioner<KO, Void> otherPartitioner) {
        return new TableJoined<>(partitioner, otherPartitioner, null);
    }

    public static <K, KO> TableJoined<K, KO> as(String name) {
        return new TableJoined<>(null, null, name);
    }

    public TableJoined<K, KO> withPartitioner(StreamPartitioner<K, Void> partitioner) {
        return new TableJoined<>(partitioner, otherPartitioner, name);
    }

    public TableJoined<K, KO> withOtherPartitioner(StreamPartitioner<KO, Void> otherPartitioner) {
        return new TableJoined<>(partitioner, otherPartitioner, name);
    }

    @Override
    public TableJoined<K, KO> withName(String name) {
        return new TableJoined<>(partitioner, otherPartitioner, name);
    }
}
