package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.TopicNameExtractor;
import moldau.streams.processor.api.FixedKeyProcessorSupplier;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.state.KeyValueStore;

/// A stream of records: each one is a fact of its own, and none replaces another.
/// Calls describe the topology and are made before it runs. An operation that may change keys
/// (`map`, `flatMap`, `selectKey`, `groupBy`, `process`) marks the stream: the next operation that
/// needs equal keys in one place sends it through a repartition topic first. Functions see records
/// one at a time on the thread of their task.
public interface KStream<K, V> {
    /// Keeps the records for which the predicate holds.
    default KStream<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, Named.GENERATED);
    }

    KStream<K, V> filter(Predicate<? super K, ? super V> predicate, Named named);

    /// Drops the records for which the predicate holds.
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

    /// Gives each record a new value; keys stay, so that nothing is repartitioned.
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

    /// Turns each record into one other, which must not be null.
    default <KOut, VOut> KStream<KOut, VOut> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KOut,
                    ? extends VOut>> mapper) {
        return map(mapper, Named.GENERATED);
    }

    <KOut, VOut> KStream<KOut, VOut> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KOut,
                    ? extends VOut>> mapper,
            Named named);

    /// Turns each record into any number of others, in the order of the iterable.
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

    /// Turns each record into any number of records with the same key.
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

    /// Prints the records. Ends the stream.
    void print(Printed<K, V> printed);

    /// Calls an action for each record. Ends the stream.
    default void foreach(ForeachAction<? super K, ? super V> action) {
        foreach(action, Named.GENERATED);
    }

    void foreach(ForeachAction<? super K, ? super V> action, Named named);

    /// Calls an action for each record and passes the record on as it is.
    default KStream<K, V> peek(ForeachAction<? super K, ? super V> action) {
        return peek(action, Named.GENERATED);
    }

    KStream<K, V> peek(ForeachAction<? super K, ? super V> action, Named named);

    /// Begins to divide the stream: each record goes to the first branch whose predicate holds.
    default BranchedKStream<K, V> split() {
        return split(Named.GENERATED);
    }

    BranchedKStream<K, V> split(Named named);

    /// The records of both streams, without any order between the two.
    default KStream<K, V> merge(KStream<K, V> otherStream) {
        return merge(otherStream, Named.GENERATED);
    }

    KStream<K, V> merge(KStream<K, V> otherStream, Named named);

    /// Sends the stream through a topic that this application makes and cleans, even if keys did
    /// not change.
    default KStream<K, V> repartition() {
        return repartition(Repartitioned.with(null, null));
    }

    KStream<K, V> repartition(Repartitioned<K, V> repartitioned);

    /// Writes the stream to a topic that exists.
    default void to(String topic) {
        to(topic, Produced.with(null, null));
    }

    void to(String topic, Produced<K, V> produced);

    /// Writes each record to the topic that the extractor names; all of them must exist.
    default void to(TopicNameExtractor<K, V> topicExtractor) {
        to(topicExtractor, Produced.with(null, null));
    }

    void to(TopicNameExtractor<K, V> topicExtractor, Produced<K, V> produced);

    /// Reads the stream as changes of a table: the last value of a key counts, null deletes it.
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

    /// Joins records of equal keys that lie within the window of each other.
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

    /// As `join`; a record of this stream that found no partner until its window closed is joined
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

    /// As `join`; a record of either stream that found no partner until its window closed is joined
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

    /// Joins each record with the value that the table has for its key now; without one there is no
    /// result.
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

    /// Joins each record with the value that the table has for its key now, or with null.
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

    /// Joins each record with the value of the global table under the key that the mapper finds.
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

    /// Joins each record with the value of the global table under the key that the mapper finds, or
    /// with null.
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

    /// The joiner is told the key of the stream's record only.
    @Deprecated
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner) {
        return join(globalTable, mapper, Keyless.streamKeyJoiner(joiner), Named.GENERATED);
    }

    /// The joiner is told the key of the stream's record only.
    @Deprecated
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner, Named named) {
        return join(globalTable, mapper, Keyless.streamKeyJoiner(joiner), named);
    }

    /// The joiner is told the key of the stream's record only.
    @Deprecated
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner) {
        return leftJoin(globalTable, mapper, Keyless.streamKeyJoiner(joiner), Named.GENERATED);
    }

    /// The joiner is told the key of the stream's record only.
    @Deprecated
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner, Named named) {
        return leftJoin(globalTable, mapper, Keyless.streamKeyJoiner(joiner), named);
    }

    /// Hands the records to a processor, which may forward any others and use the named stores.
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

    /// Hands the records to a processor that cannot change keys, so that nothing is repartitioned.
    default <VOut> KStream<K, VOut> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends VOut> processorSupplier,
            String... stateStoreNames) {
        return processValues(processorSupplier, Named.GENERATED, stateStoreNames);
    }

    <VOut> KStream<K, VOut> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends VOut> processorSupplier,
            Named named, String... stateStoreNames);
}
