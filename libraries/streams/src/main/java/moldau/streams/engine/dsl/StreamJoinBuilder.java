package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import moldau.client.common.serialization.Serde;
import moldau.streams.DslStoreFormat;
import moldau.streams.engine.store.StoreBuild;
import moldau.streams.engine.store.Times;
import moldau.streams.errors.StreamsException;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.JoinWindows;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.StreamJoined;
import moldau.streams.kstream.ValueJoinerWithKey;
import moldau.streams.state.DslKeyValueParams;
import moldau.streams.state.DslStoreSuppliers;
import moldau.streams.state.DslWindowParams;
import moldau.streams.state.Stores;
import moldau.streams.state.WindowBytesStoreSupplier;

/// Builds the names, stores and graph steps of a stream-stream join.
///
/// @param isLeft whether unmatched records of the left stream produce a result
/// @param isRight whether unmatched records of the right stream produce a result
record StreamJoinBuilder<K, V1, V2, VOut>(
        ValueJoinerWithKey<? super K, ? super V1, ? super V2, ? extends VOut> joiner,
        JoinWindows windows, StreamJoined<K, V1, V2> asked, boolean isLeft, boolean isRight) {

    StreamJoinBuilder {
        Objects.requireNonNull(joiner, "joiner is null");
        Objects.requireNonNull(windows, "windows is null");
        Objects.requireNonNull(asked, "streamJoined is null");
    }

    KStream<K, VOut> join(DslStream<K, V1> leftFlow, DslStream<K, V2> rightFlow) {
        Objects.requireNonNull(rightFlow, "otherStream is null");
        if (asked.thisStoreSupplier() != null && asked.otherStoreSupplier() != null
                && asked.thisStoreSupplier().name().equals(asked.otherStoreSupplier().name())) {
            throw new StreamsException("Both sides of a join are to be kept in a store named "
                    + asked.thisStoreSupplier().name() + ". Give each its own name.");
        }
        GraphPlace<K, V1> left = leftFlow.forJoin(
                suffixed("-left"), asked.keySerde(), asked.valueSerde());
        GraphPlace<K, V2> right = rightFlow.forJoin(
                suffixed("-right"), asked.keySerde(), asked.otherValueSerde());
        Set<String> sources = left.copartitionedWith(List.of(right));
        Graph graph = left.graph();
        Names names = graph.names;
        String leftWindowed = names.suffixed(asked.name(), "-this-windowed", "KSTREAM-WINDOWED-");
        String rightWindowed = names.suffixed(asked.name(), "-other-windowed", "KSTREAM-WINDOWED-");
        String leftGenerated =
                names.processor(isRight ? "KSTREAM-OUTERTHIS-" : "KSTREAM-JOINTHIS-");
        String rightGenerated =
                names.processor(isLeft ? "KSTREAM-OUTEROTHER-" : "KSTREAM-JOINOTHER-");
        String leftSuffix = isRight ? "-outer-this-join" : "-this-join";
        String rightSuffix = isLeft ? "-outer-other-join" : "-other-join";
        String merge = names.suffixed(asked.name(), "-merge", "KSTREAM-MERGE-");

        DslStore leftStore = window(storeName(leftGenerated, leftSuffix), left.valueSerde(),
                left.keySerde(), asked.thisStoreSupplier());
        DslStore rightStore = window(storeName(rightGenerated, rightSuffix),
                right.valueSerde(), right.keySerde(), asked.otherStoreSupplier());
        StreamJoin.Side leftSide = new StreamJoin.Side(
                windowed(left, leftWindowed, leftStore),
                first(suffixed(leftSuffix), leftGenerated), leftStore, isLeft);
        StreamJoin.Side rightSide = new StreamJoin.Side(
                windowed(right, rightWindowed, rightStore),
                first(suffixed(rightSuffix), rightGenerated), rightStore, isRight);
        DslStore unmatched = (isLeft || isRight) && windows.waitsForPartners()
                ? unmatched(leftGenerated, left, right.valueSerde()) : null;
        if (asked.storeName() == null) {
            if (asked.thisStoreSupplier() == null) names.generatedStore(leftStore.name(), asked.loggingEnabled());
            if (asked.otherStoreSupplier() == null) names.generatedStore(rightStore.name(), asked.loggingEnabled());
            if (asked.thisStoreSupplier() == null && unmatched != null) {
                names.generatedStore(unmatched.name(), asked.loggingEnabled());
            }
        }
        StreamJoin<K, V1, V2, VOut> part = new StreamJoin<>(
                leftSide, rightSide, merge, windows, joiner, unmatched);
        GraphStep step = graph.add(List.of(left.step(), right.step()), part.step());
        return new DslStream<>(
                new GraphPlace<>(graph, step, merge, sources, asked.keySerde(), null), false);
    }

    private String suffixed(String suffix) {
        return asked.name() == null ? null : asked.name() + suffix;
    }

    private String storeName(String generated, String suffix) {
        return (asked.storeName() == null ? generated : asked.storeName() + suffix) + "-store";
    }

    private static <K, V> GraphStep windowed(GraphPlace<K, V> place, String name, DslStore store) {
        return place.graph().add(place.step(),
                new GraphStep(name, GraphPlace.worker(name, StreamJoin.window(store))));
    }

    private Materialized<?, ?, ?> logging() {
        Materialized<K, Object, ?> options = Materialized.with(null, null);
        return asked.loggingEnabled()
                ? options.withLoggingEnabled(asked.topicConfig()) : options.withLoggingDisabled();
    }

    private DslStoreSuppliers suppliers(StoreSettings settings) {
        return first(asked.dslStoreSuppliers(), settings.suppliers());
    }

    /// Returns the window store of one side, which retains duplicates with the same key and timestamp.
    private <V> DslStore window(
            String name, Serde<V> valueSerde, Serde<K> keySerde, WindowBytesStoreSupplier given) {
        if (given != null) {
            check(given);
        }
        Duration retention = Duration.ofMillis(retentionMs());
        return new DslStore(given != null ? given.name() : name, logging(), false, settings -> {
            WindowBytesStoreSupplier supplier = given != null ? given
                    : suppliers(settings).windowStore(new DslWindowParams(name, retention,
                            Duration.ofMillis(windows.size()), true,
                            EmitStrategy.onWindowUpdate(), false, DslStoreFormat.PLAIN));
            return StoreBuild.searchableByTime(Stores.windowStoreBuilder(supplier, keySerde, valueSerde), supplier);
        });
    }

    private long retentionMs() {
        return Times.sum(windows.size(), windows.gracePeriodMs());
    }

    private void check(WindowBytesStoreSupplier given) {
        if (!given.retainDuplicates()) {
            throw new StreamsException("A join keeps all records of a key and time, but store " + given.name()
                    + " would keep only the last. Let it retain duplicates.");
        }
        if (given.windowSize() != windows.size() || given.retentionPeriod() != retentionMs()) {
            throw new StreamsException("Store " + given.name() + " has windows of " + given.windowSize()
                    + " ms and keeps them for " + given.retentionPeriod() + " ms. For its join, make that "
                    + windows.size() + " and " + retentionMs() + " ms.");
        }
    }

    /// Names the store of unmatched records. The name derives from the left store's if the application supplies that.
    private String unmatchedName(String leftGenerated, Names names) {
        String suffix = (isRight ? "-outer-shared-join" : "-left-shared-join") + "-store";
        String number = leftGenerated.substring(leftGenerated.lastIndexOf('-') + 1);
        String name = asked.storeName() == null ? "KSTREAM-OUTERSHARED-" + number + "-store"
                : asked.storeName() + suffix;
        WindowBytesStoreSupplier given = asked.thisStoreSupplier();
        if (given == null || given.name().isEmpty() || names.areFormer()) return name;
        names.former().renamed(given.name() + suffix, name);
        return given.name() + suffix;
    }

    /// Returns the store for the records of a left or outer join that have no match yet.
    private DslStore unmatched(
            String leftGenerated, GraphPlace<K, V1> left, Serde<V2> rightValueSerde) {
        String name = unmatchedName(leftGenerated, left.names());
        return new DslStore(name, logging(), false, settings -> {
            boolean inMemory = asked.dslStoreSuppliers() == null
                    && asked.thisStoreSupplier() != null
                    && !asked.thisStoreSupplier().get().persistent();
            return Stores.keyValueStoreBuilder(inMemory ? Stores.inMemoryKeyValueStore(name)
                    : suppliers(settings).keyValueStore(
                            new DslKeyValueParams(name, DslStoreFormat.PLAIN)),
                    new UnmatchedKeySerde<>(left.keySerde()),
                    new UnmatchedValuesSerde<>(left.valueSerde(), rightValueSerde));
        });
    }
}
