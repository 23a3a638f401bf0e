package moldau.streams.engine.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.query.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// A store with timestamps on a database of plain values.
class DiskValuesTest {
    private static final byte[] KEY = {1};
    private static final byte[] VALUE = {2, 3};
    private static final byte[] TIMED = ValueLayout.TIMESTAMPED.stored(VALUE, 7, null);
    private static final DiskValues PLAIN = DiskValues.unchanged(ValueLayout.PLAIN);
    private static final DiskValues WITH_TIMES = new DiskValues(ValueLayout.PLAIN, ValueLayout.TIMESTAMPED);

    @TempDir
    private Path directory;

    /// Opens the database, puts a value unless it is null, and says what is there then.
    private byte[] use(DiskValues values, byte[] value) {
        DiskDatabase.load();
        DiskDatabase base = new DiskDatabase(new DiskErrors("store", directory.toFile(), StoreRecovery.NONE),
                directory.toFile(), values, Map.of(), DiskMeters.NONE);
        try {
            if (value != null) base.put(KEY, value);
            base.commit(Map.of(), Position.emptyPosition());
            return base.get(KEY);
        } finally {
            base.close();
        }
    }

    @Test
    void plainValuesStayPlain() {
        use(PLAIN, VALUE);

        assertArrayEquals(ValueLayout.TIMESTAMPED.stored(VALUE, -1, null), use(WITH_TIMES, null));
        use(WITH_TIMES, TIMED);
        assertArrayEquals(VALUE, use(PLAIN, null));
    }

    @Test
    void aDatabaseThatKeepsMoreIsRefusedAndLeftAsItIs() {
        DiskValues timed = DiskValues.unchanged(ValueLayout.TIMESTAMPED);
        DiskValues headed = DiskValues.unchanged(ValueLayout.HEADERS);
        use(timed, TIMED);
        assertThrows(ProcessorStateException.class, () -> use(PLAIN, null));

        byte[] withHeaders = ValueLayout.HEADERS.stored(VALUE, 7, null);
        assertArrayEquals(withHeaders, use(headed, null));
        assertThrows(ProcessorStateException.class, () -> use(timed, null));
        assertThrows(ProcessorStateException.class, () -> use(PLAIN, null));
        assertArrayEquals(withHeaders, use(headed, null));
    }

    @Test
    void whatTheFirstReleaseLeftKeepsItsTimestamps() throws RocksDBException {
        use(PLAIN, TIMED);
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try (RocksDB db = RocksDB.open(directory.toString(), List.of(new ColumnFamilyDescriptor(bytes("default")),
                new ColumnFamilyDescriptor(bytes("offsets"))), families)) {
            db.put(families.getLast(), bytes("position"), new byte[1 + Integer.BYTES]);
            families.forEach(ColumnFamilyHandle::close);
        }

        assertArrayEquals(TIMED, use(WITH_TIMES, null));
        assertArrayEquals(TIMED, use(WITH_TIMES, null));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
