package moldau.streams.engine.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.List;
import java.util.Map;
import moldau.streams.KeyValue;
import moldau.streams.state.RocksDBConfigSetter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompressionType;
import org.rocksdb.Options;

class RestoreCompressionTest {

    private static final byte[] KEY = {1};
    private static final byte[] VALUE = new byte[64 << 10];

    @TempDir
    private File directory;

    public static final class Uncompressed implements RocksDBConfigSetter {

        @Override
        public void setConfig(String store, Options options, Map<String, Object> settings) {
            options.setCompressionType(CompressionType.NO_COMPRESSION);
        }

        @Override
        public void close(String store, Options options) {}
    }

    @Test
    void largeRestoredValuesAreCompressedAndReadableAfterARestart() {
        assertTrue(restoredBytes(Map.of()) < VALUE.length / 4);
        DiskDatabase base = open(Map.of());
        assertArrayEquals(VALUE, base.get(KEY));
        base.close();
    }

    @Test
    void aConfigSetterHasTheLastWord() {
        assertTrue(restoredBytes(Map.of("rocksdb.config.setter", Uncompressed.class)) > VALUE.length);
    }

    private long restoredBytes(Map<String, Object> settings) {
        DiskDatabase base = open(settings);
        base.fill(List.of(new KeyValue<>(KEY, VALUE)));
        base.close();
        return DiskFamilies.tableBytes(directory);
    }

    private DiskDatabase open(Map<String, Object> settings) {
        DiskDatabase.load();
        return new DiskDatabase(new DiskErrors("store", directory, StoreRecovery.NONE), directory,
                DiskValues.unchanged(ValueLayout.PLAIN), settings, DiskMeters.NONE);
    }
}
