package moldau.streams.kstream;

import java.time.Duration;
import moldau.client.common.serialization.Serde;

/// Options for joining a stream with a table.
///
/// @param <K> the type of the keys
/// @param <VLeft> the type of the left values
/// @param <VRight> the type of the right values
/// @param name the name of the processor, and of the repartition topic if there is one
/// @param gracePeriod how long records wait for the table to reach their timestamp, or null to join them at once
public record Joined<K, VLeft, VRight>(
        Serde<K> keySerde, Serde<VLeft> valueSerde, Serde<VRight> otherValueSerde, String name,
        Duration gracePeriod) implements NamedOperation<Joined<K, VLeft, VRight>> {

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> with(
            Serde<K> keySerde, Serde<VLeft> valueSerde, Serde<VRight> otherValueSerde) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, null, null);
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> with(
            Serde<K> keySerde, Serde<VLeft> valueSerde, Serde<VRight> otherValueSerde,
            String name) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, null);
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> with(
            Serde<K> keySerde, Serde<VLeft> valueSerde, Serde<VRight> otherValueSerde, String name,
            Duration gracePeriod) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, gracePeriod);
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> keySerde(Serde<K> keySerde) {
        return new Joined<>(keySerde, null, null, null, null);
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> valueSerde(Serde<VLeft> valueSerde) {
        return new Joined<>(null, valueSerde, null, null, null);
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> otherValueSerde(
            Serde<VRight> otherValueSerde) {
        return new Joined<>(null, null, otherValueSerde, null, null);
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> as(String name) {
        return new Joined<>(null, null, null, name, null);
    }

    public Joined<K, VLeft, VRight> withKeySerde(Serde<K> keySerde) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, gracePeriod);
    }

    public Joined<K, VLeft, VRight> withValueSerde(Serde<VLeft> valueSerde) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, gracePeriod);
    }

    public Joined<K, VLeft, VRight> withOtherValueSerde(Serde<VRight> otherValueSerde) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, gracePeriod);
    }

    @Override
    public Joined<K, VLeft, VRight> withName(String name) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, gracePeriod);
    }

    public Joined<K, VLeft, VRight> withGracePeriod(Duration gracePeriod) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, gracePeriod);
    }
}
