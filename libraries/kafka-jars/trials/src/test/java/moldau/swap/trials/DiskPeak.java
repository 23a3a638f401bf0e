package moldau.swap.trials;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.AbstractEventListener.EnabledEventCallback;
import org.rocksdb.Options;
import org.rocksdb.TableFileCreationInfo;

/// Finds the most disk that a state directory takes. It peaks when RocksDB has written a table and has not yet deleted
/// the files that the table replaces, which sampling would catch only by luck. All options keep their defaults.
public final class DiskPeak implements RocksDBConfigSetter {

    private static final AtomicLong KB = new AtomicLong();

    private AbstractEventListener listener;

    static long kb() {
        return KB.get();
    }

    /// Java cannot tell how many blocks a file has reserved.
    static void measure(String directory) {
        try (var lines = new ProcessBuilder("du", "-sk", directory).start().inputReader()) {
            KB.accumulateAndGet(Long.parseLong(lines.readLine().split("\t")[0]), Math::max);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void setConfig(String store, Options options, Map<String, Object> settings) {
        listener = new AbstractEventListener(EnabledEventCallback.ON_TABLE_FILE_CREATED) {
            @Override
            public void onTableFileCreated(TableFileCreationInfo table) {
                measure((String) settings.get("state.dir"));
            }
        };
        options.setListeners(List.of(listener));
    }

    @Override
    public void close(String store, Options options) {
        listener.close();
    }
}
