package moldau.streams.engine.store;

import java.util.function.Supplier;
import moldau.client.common.utils.Bytes;
import moldau.streams.errors.StreamsException;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionStore;
import moldau.streams.state.WindowStore;

/// Creates RocksDB stores. RocksDB is an optional dependency, so its use is confined to the `Disk` classes and their
/// helpers.
final class DiskStores {
    private DiskStores() {}

    static KeyValueStore<Bytes, byte[]> keyValues(String name, ValueLayout layout) {
        return made(name, () -> new DiskKeyValues(name, layout));
    }

    static KeyValueStore<Bytes, byte[]> versions(String name, long historyMs, long segmentMs) {
        return made(name, () -> new DiskVersions(name, historyMs, segmentMs));
    }

    static WindowStore<Bytes, byte[]> windows(Supplied.Windows traits) {
        return made(traits.name(), () -> new DiskWindows(traits));
    }

    static SessionStore<Bytes, byte[]> sessions(Supplied.Sessions traits) {
        return made(traits.name(), () -> new DiskSessions(traits));
    }

    private static <S> S made(String store, Supplier<S> make) {
        try {
            DiskDatabase.load();
            return make.get();
        } catch (NoClassDefFoundError missing) {
            throw new StreamsException("Store " + store + " is to be kept on disk, which needs"
                    + " RocksDB: add org.rocksdb:rocksdbjni to the program, or keep it in memory,"
                    + " by default.dsl.store=in_memory for the DSL or"
                    + " Stores.inMemoryKeyValueStore.", missing);
        }
    }
}
