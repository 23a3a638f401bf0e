package moldau.client.common.header;

/// The headers of one record in their order; one key may stand there several times.
///
/// Headers of a record that has been sent are closed: changing them throws an
/// [IllegalStateException].
public interface Headers extends Iterable<Header> {
    Headers add(Header header) throws IllegalStateException;

    Headers add(String key, byte[] value) throws IllegalStateException;

    /// Takes out all headers with this key.
    Headers remove(String key) throws IllegalStateException;

    /// The last header with this key, or null.
    Header lastHeader(String key);

    /// All headers with this key, in their order.
    Iterable<Header> headers(String key);

    Header[] toArray();
}
