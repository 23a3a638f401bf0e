package moldau.records.format;

import java.math.BigDecimal;

/// Where a value goes while it is read from its bytes. A value is one call for a scalar, or the calls from a `begin`
/// to its `end`. If the bytes turn out to be corrupt, the calls stop with an exception, and the sink has only a part.
public interface ValueSink {
    void nothing();

    void bool(boolean value);

    void integer(long value);

    void real(double value);

    default void real(float value) {
        real((double) value);
    }

    void decimal(BigDecimal value);

    void text(String value);

    /// @param value now belongs to the sink
    void bytes(byte[] value);

    /// See [TimeValue] for what the numbers mean.
    void time(TimeValue.Kind kind, long seconds, int nanos);

    void beginList();

    void endList();

    /// Begins a record or a map.
    ///
    /// @param typeName of an Avro record or a Protobuf message; otherwise null
    void beginObject(String typeName);

    /// Announces the next field of an object.
    ///
    /// @return whether its value is to follow. If not, the reader only checks it.
    boolean field(String name);

    void endObject();

    /// Whether the sink is told the branch of an Avro union, where the value alone would be encoded as another one.
    /// A reader asks only where that may be so.
    default boolean namesBranches() {
        return false;
    }

    default void beginBranch(String name) {}

    default void endBranch() {}
}
