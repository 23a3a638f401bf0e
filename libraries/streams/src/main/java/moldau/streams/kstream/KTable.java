package moldau.streams.kstream;

import java.util.function.BiFunction;
import java.util.function.Function;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueStore;

/// A table with the latest value of each key. A null value deletes its key. An update carries the previous value too,
/// if a downstream operation needs it. A table has its own store if you give it a [Materialized], or if a downstream
/// operation looks up its values.
public interface KTable<K, V> {
    /// Keeps the rows for which the predicate is true. A row that no longer matches is deleted.
    default KTable<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, Named.GENERATED);
    }

    KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Named named);

    default KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return filter(predicate, Named.GENERATED, materialized);
    }

    KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate, Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);

    /// Drops the rows for which the predicate is true.
    default KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filterNot(predicate, Named.GENERATED);
    }

    KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named);

    default KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return filterNot(predicate, Named.GENERATED, materialized);
    }

    KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate, Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);

    /// Gives each row a new value.
    default <VR> KTable<K, VR> mapValues(ValueMapper<? super V, ? extends VR> mapper) {
        return mapValues(Keyless.mapper(mapper), Named.GENERATED);
    }

    default <VR> KTable<K, VR> mapValues(ValueMapper<? super V, ? extends VR> mapper, Named named) {
        return mapValues(Keyless.mapper(mapper), named);
    }

    default <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper) {
        return mapValues(mapper, Named.GENERATED);
    }

    <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, Named named);

    default <VR> KTable<K, VR> mapValues(
            ValueMapper<? super V, ? extends VR> mapper,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return mapValues(Keyless.mapper(mapper), Named.GENERATED, materialized);
    }

    default <VR> KTable<K, VR> mapValues(
            ValueMapper<? super V, ? extends VR> mapper, Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return mapValues(Keyless.mapper(mapper), named, materialized);
    }

    default <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return mapValues(mapper, Named.GENERATED, materialized);
    }

    <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /// Returns the table's updates as a stream.
    default KStream<K, V> toStream() {
        return toStream(Named.GENERATED);
    }

    KStream<K, V> toStream(Named named);

    /// Returns the table's updates as a stream with new keys.
    default <KR> KStream<KR, V> toStream(
            KeyValueMapper<? super K, ? super V, ? extends KR> mapper) {
        return toStream(mapper, Named.GENERATED);
    }

    <KR> KStream<KR, V> toStream(
            KeyValueMapper<? super K, ? super V, ? extends KR> mapper, Named named);

    /// Holds updates back until a time limit or until their window closes.
    KTable<K, V> suppress(Suppressed<? super K> suppressed);

    /// Gives each row a new value, using a transformer that can access stores.
    default <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> transformerSupplier,
            String... stateStoreNames) {
        return transformValues(transformerSupplier, Named.GENERATED, stateStoreNames);
    }

    <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> transformerSupplier,
            Named named, String... stateStoreNames);

    default <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> transformerSupplier,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized,
            String... stateStoreNames) {
        return transformValues(transformerSupplier, materialized, Named.GENERATED, stateStoreNames);
    }

    <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> transformerSupplier,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized, Named named,
            String... stateStoreNames);

    /// Groups the rows by another key. An update first removes the old row from its group, and then adds the new one.
    default <KR, VR> KGroupedTable<KR, VR> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR,
                    ? extends VR>> mapper) {
        return groupBy(mapper, Grouped.with(null, null));
    }

    <KR, VR> KGroupedTable<KR, VR> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR,
                    ? extends VR>> mapper,
            Grouped<KR, VR> grouped);

    /// Joins rows with the same key. The result is updated when either table changes.
    default <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return join(other, joiner, Named.GENERATED);
    }

    <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named);

    default <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(other, joiner, Named.GENERATED, materialized);
    }

    <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named, Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /// Joins two tables as `join` does. A row of this table that has no match is joined with null.
    default <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return leftJoin(other, joiner, Named.GENERATED);
    }

    <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named);

    default <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return leftJoin(other, joiner, Named.GENERATED, materialized);
    }

    <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named, Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /// Joins two tables as `join` does. A row of either table that has no match is joined with null.
    default <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return outerJoin(other, joiner, Named.GENERATED);
    }

    <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named);

    default <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return outerJoin(other, joiner, Named.GENERATED, materialized);
    }

    <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named, Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /// Joins each row with the other table's row that its foreign key names.
    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other, Function<? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return join(
                other, Keyless.extractor(foreignKeyExtractor), joiner, TableJoined.with(null,
                null));
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return join(other, foreignKeyExtractor, joiner, TableJoined.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other, Function<? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined) {
        return join(other, Keyless.extractor(foreignKeyExtractor), joiner, tableJoined);
    }

    <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined);

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other, Function<? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(
                other, Keyless.extractor(foreignKeyExtractor), joiner, TableJoined.with(null,
                null), materialized);
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(other, foreignKeyExtractor, joiner, TableJoined.with(null, null), materialized);
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other, Function<? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(
                other, Keyless.extractor(foreignKeyExtractor), joiner, tableJoined, materialized);
    }

    <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner, TableJoined<K, KO> tableJoined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /// Joins each row with the other table's row that its foreign key names, or with null.
    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other, Function<? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return leftJoin(
                other, Keyless.extractor(foreignKeyExtractor), joiner, TableJoined.with(null,
                null));
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return leftJoin(other, foreignKeyExtractor, joiner, TableJoined.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other, Function<? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined) {
        return leftJoin(other, Keyless.extractor(foreignKeyExtractor), joiner, tableJoined);
    }

    <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined);

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other, Function<? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return leftJoin(
                other, Keyless.extractor(foreignKeyExtractor), joiner, TableJoined.with(null,
                null), materialized);
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return leftJoin(
                other, foreignKeyExtractor, joiner, TableJoined.with(null, null), materialized);
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other, Function<? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return leftJoin(
                other, Keyless.extractor(foreignKeyExtractor), joiner, tableJoined, materialized);
    }

    <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner, TableJoined<K, KO> tableJoined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /// Returns the name of the store under which the table can be queried, or null.
    String queryableStoreName();
}
