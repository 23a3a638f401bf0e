package moldau.streams.kstream;

import java.util.Map;
import moldau.client.common.serialization.Serde;
import moldau.streams.state.DslStoreSuppliers;
import moldau.streams.state.WindowBytesStoreSupplier;

/// Options for joining two streams.
///
/// @param <K> the type of the keys
/// @param <V1> the type of the left values
/// @param <V2> the type of the right values
/// @param name the name of the processors and the repartition topics
/// @param storeName the name of the stores and their changelogs
/// @param topicConfig the settings of the changelog topics
public record StreamJoined<K, V1, V2>(
        Serde<K> keySerde, Serde<V1> valueSerde, Serde<V2> otherValueSerde,
        DslStoreSuppliers dslStoreSuppliers, WindowBytesStoreSupplier thisStoreSupplier,
        WindowBytesStoreSupplier otherStoreSupplier, String name, String storeName,
        boolean loggingEnabled, Map<String, String> topicConfig)
        implements NamedOperation<StreamJoined<K, V1, V2>> {

    /// Returns the default options.
    static <K, V1, V2> StreamJoined<K, V1, V2> none() {
        return new StreamJoined<>(null, null, null, null, null, null, null, null, true, Map.of());
    }

    public static <K, V1, V2> StreamJoined<K, V1, V2> with(
            WindowBytesStoreSupplier storeSupplier, WindowBytesStoreSupplier otherStoreSupplier) {
        return StreamJoined.<K, V1, V2>none().withThisStoreSupplier(storeSupplier)
                .withOtherStoreSupplier(otherStoreSupplier);
    }

    public static <K, V1, V2> StreamJoined<K, V1, V2> with(DslStoreSuppliers storeSuppliers) {
        return StreamJoined.<K, V1, V2>none().withDslStoreSuppliers(storeSuppliers);
    }

    public static <K, V1, V2> StreamJoined<K, V1, V2> as(String storeName) {
        return StreamJoined.<K, V1, V2>none().withStoreName(storeName);
    }

    public static <K, V1, V2> StreamJoined<K, V1, V2> with(
            Serde<K> keySerde, Serde<V1> valueSerde, Serde<V2> otherValueSerde) {
        return StreamJoined.<K, V1, V2>none().withKeySerde(keySerde).withValueSerde(valueSerde)
                .withOtherValueSerde(otherValueSerde);
    }

    @Override
    public StreamJoined<K, V1, V2> withName(String name) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, loggingEnabled,
                topicConfig);
    }

    public StreamJoined<K, V1, V2> withStoreName(String storeName) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, loggingEnabled,
                topicConfig);
    }

    public StreamJoined<K, V1, V2> withKeySerde(Serde<K> keySerde) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, loggingEnabled,
                topicConfig);
    }

    public StreamJoined<K, V1, V2> withValueSerde(Serde<V1> valueSerde) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, loggingEnabled,
                topicConfig);
    }

    public StreamJoined<K, V1, V2> withOtherValueSerde(Serde<V2> otherValueSerde) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, loggingEnabled,
                topicConfig);
    }

    public StreamJoined<K, V1, V2> withDslStoreSuppliers(DslStoreSuppliers dslStoreSuppliers) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, loggingEnabled,
                topicConfig);
    }

    public StreamJoined<K, V1, V2> withThisStoreSupplier(
            WindowBytesStoreSupplier thisStoreSupplier) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, loggingEnabled,
                topicConfig);
    }

    public StreamJoined<K, V1, V2> withOtherStoreSupplier(
            WindowBytesStoreSupplier otherStoreSupplier) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, loggingEnabled,
                topicConfig);
    }

    public StreamJoined<K, V1, V2> withLoggingEnabled(Map<String, String> config) {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, true, config);
    }

    public StreamJoined<K, V1, V2> withLoggingDisabled() {
        return new StreamJoined<>(keySerde, valueSerde, otherValueSerde, dslStoreSuppliers,
                thisStoreSupplier, otherStoreSupplier, name, storeName, false, Map.of());
    }
}
