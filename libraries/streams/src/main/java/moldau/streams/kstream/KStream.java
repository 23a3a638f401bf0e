package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.TopicNameExtractor;
import moldau.streams.processor.api.FixedKeyProcessorSupplier;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.state.KeyValueStore;

/// A stream of independent records, of which none replaces another. Its methods define the topology before it runs. The
/// functions that you pass are called for one record at a time, on the thread of their task.
///
/// After an operation that can change keys (`map`, `flatMap`, `selectKey`, `groupBy`, `process`), the next join or
/// aggregation first sends the stream through a repartition topic.
public interface KStream<K, V> {
    /// Keeps the records for which the predicate is true.
    default KStream<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, Named.GENERATED);
    }

    KStream<K, V> filter(Predicate<? super K, ? super V> predicate, Named named);

    /// Drops the records for which the predicate is true.
    default KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filterNot(predicate, Named.GENERATED);
    }

    KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named);

    /// Gives each record a new key.
    default <KOut> KStream<KOut, V> selectKey(
            KeyValueMapper<? super K, ? super V, ? extends KOut> mapper) {
        return selectKey(mapper, Named.GENERATED);
    }

    <KOut> KStream<KOut, V> selectKey(
            KeyValueMapper<? super K, ? super V, ? extends KOut> mapper, Named named);

    /// Gives each record a new value. Keys do not change, so no repartitioning is needed.
    default <VOut> KStream<K, VOut> mapValues(ValueMapper<? super V, ? extends VOut> mapper) {
        return mapValues(Keyless.mapper(mapper), Named.GENERATED);
    }

    default <VOut> KStream<K, VOut> mapValues(
            ValueMapper<? super V, ? extends VOut> mapper, Named named) {
        return mapValues(Keyless.mapper(mapper), named);
    }

    default <VOut> KStream<K, VOut> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VOut> mapper) {
        return mapValues(mapper, Named.GENERATED);
    }

    <VOut> KStream<K, VOut> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VOut> mapper, Named named);

    /// Transforms each record into one new record, which must not be null.
    default <KOut, VOut> KStream<KOut, VOut> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KOut,
                    ? extends VOut>> mapper) {
        return map(mapper, Named.GENERATED);
    }

    <KOut, VOut> KStream<KOut, VOut> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KOut,
                    ? extends VOut>> mapper,
            Named named);

    /// Transforms each record into any number of records, in the order of the iterable.
    default <KOut, VOut> KStream<KOut, VOut> flatMap(
            KeyValueMapper<? super K, ? super V,
                    ? extends Iterable<? extends KeyValue<? extends KOut,
                    ? extends VOut>>> mapper) {
        return flatMap(mapper, Named.GENERATED);
    }

    <KR, VOut> KStream<KR, VOut> flatMap(
            KeyValueMapper<? super K, ? super V,
                    ? extends Iterable<? extends KeyValue<? extends KR, ? extends VOut>>> mapper,
            Named named);

    /// Transforms each record into any number of records with the same key.
    default <VOut> KStream<K, VOut> flatMapValues(
            ValueMapper<? super V, ? extends Iterable<? extends VOut>> mapper) {
        return flatMapValues(Keyless.mapper(mapper), Named.GENERATED);
    }

    default <VOut> KStream<K, VOut> flatMapValues(
            ValueMapper<? super V, ? extends Iterable<? extends VOut>> mapper, Named named) {
        return flatMapValues(Keyless.mapper(mapper), named);
    }

    default <VOut> KStream<K, VOut> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VOut>> mapper) {
        return flatMapValues(mapper, Named.GENERATED);
    }

    <VOut> KStream<K, VOut> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VOut>> mapper,
            Named named);

    /// Prints the records. No further operation can follow.
    void print(Printed<K, V> printed);

    /// Calls an action for each record. No further operation can follow.
    default void foreach(ForeachAction<? super K, ? super V> action) {
        foreach(action, Named.GENERATED);
    }

    void foreach(ForeachAction<? super K, ? super V> action, Named named);

    /// Calls an action for each record, and forwards the record unchanged.
    default KStream<K, V> peek(ForeachAction<? super K, ? super V> action) {
        return peek(action, Named.GENERATED);
    }

    KStream<K, V> peek(ForeachAction<? super K, ? super V> action, Named named);

    /// Splits the stream. Each record goes to the first branch whose predicate is true.
    default BranchedKStream<K, V> split() {
        return split(Named.GENERATED);
    }

    BranchedKStream<K, V> split(Named named);

    /// Merges two streams. Records of different streams have no defined order.
    default KStream<K, V> merge(KStream<K, V> otherStream) {
        return merge(otherStream, Named.GENERATED);
    }

    KStream<K, V> merge(KStream<K, V> otherStream, Named named);

    /// Sends the stream through an internal repartition topic, even if its keys have not changed.
    default KStream<K, V> repartition() {
        return repartition(Repartitioned.with(null, null));
    }

    KStream<K, V> repartition(Repartitioned<K, V> repartitioned);

    /// Writes the stream to a topic, which must exist.
    default void to(String topic) {
        to(topic, Produced.with(null, null));
    }

    void to(String topic, Produced<K, V> produced);

    /// Writes each record to the topic that the extractor names. These topics must exist.
    default void to(TopicNameExtractor<K, V> topicExtractor) {
        to(topicExtractor, Produced.with(null, null));
    }

    void to(TopicNameExtractor<K, V> topicExtractor, Produced<K, V> produced);

    /// Converts the stream to a table, which has the latest value of each key. A null value deletes its key.
    default KTable<K, V> toTable() {
        return toTable(Named.GENERATED, Materialized.with(null, null));
    }

    default KTable<K, V> toTable(Named named) {
        return toTable(named, Materialized.with(null, null));
    }

    default KTable<K, V> toTable(Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return toTable(Named.GENERATED, materialized);
    }

    KTable<K, V> toTable(
            Named named, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);

    /// Groups the records by their key, for an aggregation.
    default KGroupedStream<K, V> groupByKey() {
        return groupByKey(Grouped.with(null, null));
    }

    KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped);

    /// Groups the records by a new key, for an aggregation.
    default <KOut> KGroupedStream<KOut, V> groupBy(
            KeyValueMapper<? super K, ? super V, KOut> mapper) {
        return groupBy(mapper, Grouped.with(null, null));
    }

    <KOut> KGroupedStream<KOut, V> groupBy(
            KeyValueMapper<? super K, ? super V, KOut> mapper, Grouped<KOut, V> grouped);

    /// Joins records of both streams that have the same key, and whose timestamps are within the window.
    default <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> otherStream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner, JoinWindows windows) {
        return join(otherStream, Keyless.joiner(joiner), windows, StreamJoined.none());
    }

    default <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        return join(otherStream, joiner, windows, StreamJoined.none());
    }

    default <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> otherStream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner, JoinWindows windows,
            StreamJoined<K, V, VRight> streamJoined) {
        return join(otherStream, Keyless.joiner(joiner), windows, streamJoined);
    }

    <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows, StreamJoined<K, V, VRight> streamJoined);

    /// Joins two streams as `join` does. A record of this stream that has no match when its window closes is joined
    /// with null.
    default <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> otherStream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner, JoinWindows windows) {
        return leftJoin(otherStream, Keyless.joiner(joiner), windows, StreamJoined.none());
    }

    default <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        return leftJoin(otherStream, joiner, windows, StreamJoined.none());
    }

    default <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> otherStream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner, JoinWindows windows,
            StreamJoined<K, V, VRight> streamJoined) {
        return leftJoin(otherStream, Keyless.joiner(joiner), windows, streamJoined);
    }

    <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows, StreamJoined<K, V, VRight> streamJoined);

    /// Joins two streams as `join` does. A record of either stream that has no match when its window closes is joined
    /// with null.
    default <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> otherStream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner, JoinWindows windows) {
        return outerJoin(otherStream, Keyless.joiner(joiner), windows, StreamJoined.none());
    }

    default <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        return outerJoin(otherStream, joiner, windows, StreamJoined.none());
    }

    default <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> otherStream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner, JoinWindows windows,
            StreamJoined<K, V, VRight> streamJoined) {
        return outerJoin(otherStream, Keyless.joiner(joiner), windows, streamJoined);
    }

    <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows, StreamJoined<K, V, VRight> streamJoined);

    /// Joins each record with the table's current value for its key. A record without such a value is dropped.
    default <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table,
            ValueJoiner<? super V, ? super TableValue, ? extends VOut> joiner) {
        return join(table, Keyless.joiner(joiner), Joined.with(null, null, null));
    }

    default <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table,
            ValueJoinerWithKey<? super K, ? super V, ? super TableValue, ? extends VOut> joiner) {
        return join(table, joiner, Joined.with(null, null, null));
    }

    default <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table,
            ValueJoiner<? super V, ? super TableValue, ? extends VOut> joiner,
            Joined<K, V, TableValue> joined) {
        return join(table, Keyless.joiner(joiner), joined);
    }

    <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table,
            ValueJoinerWithKey<? super K, ? super V, ? super TableValue, ? extends VOut> joiner,
            Joined<K, V, TableValue> joined);

    /// Joins each record with the table's current value for its key, or with null.
    default <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table,
            ValueJoiner<? super V, ? super VTable, ? extends VOut> joiner) {
        return leftJoin(table, Keyless.joiner(joiner), Joined.with(null, null, null));
    }

    default <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table,
            ValueJoinerWithKey<? super K, ? super V, ? super VTable, ? extends VOut> joiner) {
        return leftJoin(table, joiner, Joined.with(null, null, null));
    }

    default <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table, ValueJoiner<? super V, ? super VTable, ? extends VOut> joiner,
            Joined<K, V, VTable> joined) {
        return leftJoin(table, Keyless.joiner(joiner), joined);
    }

    <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table,
            ValueJoinerWithKey<? super K, ? super V, ? super VTable, ? extends VOut> joiner,
            Joined<K, V, VTable> joined);

    /// Joins each record with the global table's value for the key that the mapper returns.
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoiner<? super V, ? super GlobalValue, ? extends VOut> joiner) {
        return join(globalTable, mapper, Keyless.mappedJoiner(joiner), Named.GENERATED);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super GlobalKey, ? super V,
                    ? super GlobalValue, ? extends VOut> joiner) {
        return join(globalTable, mapper, joiner, Named.GENERATED);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoiner<? super V, ? super GlobalValue, ? extends VOut> joiner, Named named) {
        return join(globalTable, mapper, Keyless.mappedJoiner(joiner), named);
    }

    <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super GlobalKey, ? super V,
                    ? super GlobalValue, ? extends VOut> joiner,
            Named named);

    /// Joins each record with the global table's value for the key that the mapper returns, or with null.
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoiner<? super V, ? super GlobalValue, ? extends VOut> joiner) {
        return leftJoin(globalTable, mapper, Keyless.mappedJoiner(joiner), Named.GENERATED);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super GlobalKey, ? super V,
                    ? super GlobalValue, ? extends VOut> joiner) {
        return leftJoin(globalTable, mapper, joiner, Named.GENERATED);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoiner<? super V, ? super GlobalValue, ? extends VOut> joiner, Named named) {
        return leftJoin(globalTable, mapper, Keyless.mappedJoiner(joiner), named);
    }

    <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super GlobalKey, ? super V,
                    ? super GlobalValue, ? extends VOut> joiner,
            Named named);

    /// Joins with a global table. The joiner receives the key of the stream's record, and not the table's key.
    @Deprecated
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner) {
        return join(globalTable, mapper, Keyless.streamKeyJoiner(joiner), Named.GENERATED);
    }

    /// Joins with a global table. The joiner receives the key of the stream's record, and not the table's key.
    @Deprecated
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner, Named named) {
        return join(globalTable, mapper, Keyless.streamKeyJoiner(joiner), named);
    }

    /// Joins with a global table. The joiner receives the key of the stream's record, and not the table's key.
    @Deprecated
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner) {
        return leftJoin(globalTable, mapper, Keyless.streamKeyJoiner(joiner), Named.GENERATED);
    }

    /// Joins with a global table. The joiner receives the key of the stream's record, and not the table's key.
    @Deprecated
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner, Named named) {
        return leftJoin(globalTable, mapper, Keyless.streamKeyJoiner(joiner), named);
    }

    /// Passes the records to a processor, which can use the named stores and forward any records.
    default <KOut, VOut> KStream<KOut, VOut> process(
            ProcessorSupplier<? super K, ? super V, ? extends KOut,
                    ? extends VOut> processorSupplier,
            String... stateStoreNames) {
        return process(processorSupplier, Named.GENERATED, stateStoreNames);
    }

    <KOut, VOut> KStream<KOut, VOut> process(
            ProcessorSupplier<? super K, ? super V, ? extends KOut,
                    ? extends VOut> processorSupplier,
            Named named, String... stateStoreNames);

    /// Passes the records to a processor that cannot change keys, so no repartitioning is needed.
    default <VOut> KStream<K, VOut> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends VOut> processorSupplier,
            String... stateStoreNames) {
        return processValues(processorSupplier, Named.GENERATED, stateStoreNames);
    }

    <VOut> KStream<K, VOut> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends VOut> processorSupplier,
            Named named, String... stateStoreNames);
}
