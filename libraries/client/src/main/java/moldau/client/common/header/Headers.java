package moldau.client.common.header;

/// The headers of one record, in order. A key can occur several times.
///
/// The headers of a record that has been sent are read-only, and changing them throws an [IllegalStateException].
public interface Headers extends Iterable<Header> {
    Headers add(Header header) throws IllegalStateException;

    Headers add(String key, byte[] value) throws IllegalStateException;

    /// Removes all headers with this key.
    Headers remove(String key) throws IllegalStateException;

    /// The last header with this key, or null.
    Header lastHeader(String key);

    /// All headers with this key, in their order.
    Iterable<Header> headers(String key);

    Header[] toArray();
}
