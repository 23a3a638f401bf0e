package moldau.records.format;

import java.math.BigDecimal;

/// A sink that treats all scalars alike, and so takes each as an object.
public interface BoxingSink extends ValueSink {
    /// @param scalar as a leaf of a [ValueTree]
    void put(Object scalar);

    @Override
    default void nothing() {
        put(null);
    }

    @Override
    default void bool(boolean value) {
        put(value);
    }

    @Override
    default void integer(long value) {
        put(value);
    }

    @Override
    default void real(double value) {
        put(value);
    }

    @Override
    default void real(float value) {
        put(value);
    }

    @Override
    default void decimal(BigDecimal value) {
        put(value);
    }

    @Override
    default void text(String value) {
        put(value);
    }

    @Override
    default void bytes(byte[] value) {
        put(value);
    }

    @Override
    default void time(TimeValue.Kind kind, long seconds, int nanos) {
        put(new TimeValue(kind, seconds, nanos));
    }
}
