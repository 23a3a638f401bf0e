package moldau.streams.state;

import java.util.Map;
import org.rocksdb.Options;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes the options of RocksDB: `rocksdb.config.setter`.
public interface RocksDBConfigSetter {
    Logger LOG = LoggerFactory.getLogger(RocksDBConfigSetter.class);

    /// Called when a store is opened.
    void setConfig(String storeName, Options options, Map<String, Object> configs);

    /// Called when it is closed; the place to free what [#setConfig] made.
    void close(String storeName, Options options);
}
