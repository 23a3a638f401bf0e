package moldau.cli.race.generator;

/// What was written, acknowledged and read again. Latencies count from when a batch was due, and are known only for a
/// fixed rate.
///
/// @param bytes of the records' values, before compression
/// @param nanos from the first batch until the consumer had the last
public record Delivered(long records, long bytes, long nanos, Latencies toAcknowledgement, Latencies toConsumer) {
    public static Delivered nothing() {
        return new Delivered(0, 0, 0, new Latencies(), new Latencies());
    }

    public Delivered plus(Delivered other) {
        return new Delivered(records + other.records, bytes + other.bytes, nanos + other.nanos,
                toAcknowledgement.plus(other.toAcknowledgement), toConsumer.plus(other.toConsumer));
    }
}
