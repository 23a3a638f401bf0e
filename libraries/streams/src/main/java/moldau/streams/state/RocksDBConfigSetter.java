package moldau.streams.state;

import java.util.Map;
import org.rocksdb.Options;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes the options of RocksDB. Name it in `rocksdb.config.setter`.
public interface RocksDBConfigSetter {
    Logger LOG = LoggerFactory.getLogger(RocksDBConfigSetter.class);

    /// Is called when a store is opened.
    void setConfig(String storeName, Options options, Map<String, Object> configs);

    /// Is called when a store is closed. Release the objects that [#setConfig] has created here.
    void close(String storeName, Options options);
}
