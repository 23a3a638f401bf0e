package moldau.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The configuration reports where the stores of the DSL are, with RocksDB's library and without it.
class DefaultStoresTest {
    private static final String ON_DISK = "rocksDB RocksDBDslStoreSuppliers";

    @Test
    void withRocksDbTheDefaultIsOnDisk() {
        assertEquals(ON_DISK, new Report().apply(Map.of()));
    }

    private static URLClassLoader withoutRocksDb() throws MalformedURLException {
        var urls = new ArrayList<URL>();
        for (String each : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!each.contains("rocksdbjni")) urls.add(Path.of(each).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    @Test
    void withoutRocksDbTheDirectoryOfACustomStoreNamesNoOffsets(@TempDir File task) throws Exception {
        File store = Files.createDirectories(task.toPath().resolve("own/part")).getParent().toFile();
        try (var loader = withoutRocksDb()) {
            Class<?> offsets = loader.loadClass(DiskOffsets.class.getName());
            assertEquals(Map.of(), offsets.getMethod("of", File.class).invoke(null, task));
            assertEquals(Set.of(), offsets.getMethod("topics", File.class).invoke(null, store));
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void withoutRocksDbTheDefaultIsInMemoryAndAChoiceStays() throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (var loader = withoutRocksDb()) {
            Thread.currentThread().setContextClassLoader(loader);
            var report = (Function<Map<String, String>, String>) loader.loadClass(Report.class.getName())
                    .getConstructor().newInstance();
            assertEquals("in_memory InMemoryDslStoreSuppliers", report.apply(Map.of()));
            assertEquals(ON_DISK, report.apply(Map.of("default.dsl.store", "rocksDB")));
            assertEquals(ON_DISK, report.apply(Map.of("dsl.store.suppliers.class",
                    BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class.getName())));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    public static final class Report implements Function<Map<String, String>, String> {
        @Override
        public String apply(Map<String, String> given) {
            var settings = new HashMap<>(given);
            settings.putAll(Map.of("application.id", "stores", "bootstrap.servers", "127.0.0.1:9"));
            var config = new StreamsConfig(settings);
            return config.getString("default.dsl.store") + " "
                    + new TopologyConfig(config).dslStoreSuppliers.getSimpleName();
        }
    }
}
