package moldau.streams.state;

import moldau.client.common.utils.Bytes;

/// Makes key-value stores of bytes.
public interface KeyValueBytesStoreSupplier extends StoreSupplier<KeyValueStore<Bytes, byte[]>> {}
