package moldau.cli.race.generator;

import moldau.wire.batch.Codec;

/// What the producers of a load write. One consumer reads all of it.
///
/// @param connections of producers, to all brokers together
/// @param partitionsPerConnection the most partitions of its broker that a connection writes to
/// @param batchesPerRequest the most; a request has fewer if fewer are due
/// @param codec without one the values are 1 KB of random bytes, and with one they are JSON
public record Traffic(int partitions, int connections, int partitionsPerConnection, int batchesPerRequest,
        int recordsPerBatch, Codec codec) {
    /// Four producers on three brokers, which fill batches of 16 KB as Kafka's producer does by default.
    public static final Traffic KILOBYTES = new Traffic(100, 12, 100, 32, 15, Codec.NONE);
    public static final Traffic CROWD = new Traffic(1000, 1000, 10, 1, 1, Codec.NONE);
    public static final Traffic SINGLE_RECORDS = new Traffic(3, 3, 3, 1, 1, Codec.NONE);

    /// A producer's limit of 16 KB applies to the compressed batch, so more records fit.
    public static Traffic json(Codec codec) {
        return new Traffic(100, 12, 100, 32, 200, codec);
    }
}
