package moldau.client;

import java.util.List;
import moldau.wire.batch.Header;

/// A record to send.
///
/// @param partition [#ANY] to choose by the key's hash, or at random if there is no key
/// @param timestampMs [#NOW] for the time of sending
/// @param key may be null
/// @param value null for a tombstone
public record Event(
        String topic, int partition, long timestampMs, byte[] key, byte[] value,
        List<Header> headers) {
    public static final int ANY = -1;
    public static final long NOW = -1;

    public static Event of(String topic, byte[] key, byte[] value) {
        return new Event(topic, ANY, NOW, key, value, List.of());
    }
}
