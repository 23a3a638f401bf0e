package moldau.streams.state;

import moldau.client.common.utils.Bytes;

/// Creates key-value stores of bytes.
public interface KeyValueBytesStoreSupplier extends StoreSupplier<KeyValueStore<Bytes, byte[]>> {}
