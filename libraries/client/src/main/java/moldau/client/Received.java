package moldau.client;

import java.util.List;
import moldau.wire.batch.Header;

/// A record that was read. Its arrays belong to the caller.
///
/// @param timestampMs -1 if it has no timestamp
/// @param appendTime true if the broker set the timestamp, and false if the producer did
/// @param key may be null
/// @param value null for a tombstone
/// @param leaderEpoch the leader epoch of its batch, or -1 if that is unknown
public record Received(
        String topic, int partition, long offset, long timestampMs, boolean appendTime,
        byte[] key, byte[] value, List<Header> headers, int leaderEpoch) {}
