package moldau.client.common.header;

/// A name and a value that travel with a record beside its key and value.
public interface Header {
    String key();

    /// The value, or null.
    byte[] value();
}
