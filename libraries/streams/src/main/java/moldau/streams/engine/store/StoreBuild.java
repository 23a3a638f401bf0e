package moldau.streams.engine.store;

import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import moldau.streams.processor.StateStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.StoreSupplier;
import moldau.streams.state.WindowBytesStoreSupplier;

/// The builder of all stores of the library.
public final class StoreBuild<T extends StateStore> implements StoreBuilder<T> {
    private final String name;
    private final Changelog changelog;
    private final Function<StoreBuild<T>, T> build;
    private Map<String, String> logConfig = Map.of();
    private String metricsScope;
    private boolean caching;
    private boolean logging = true;
    /// The retention of a window store whose changelog can be searched by time; -1 for all other stores.
    private long searchableRetentionMs = -1;

    /// @param build makes a new store with the layers that [#caching] and [#loggingEnabled] say
    public StoreBuild(String name, Changelog changelog, Function<StoreBuild<T>, T> build) {
        this.name = Objects.requireNonNull(name, "name is null");
        this.changelog = changelog;
        this.build = build;
    }

    /// For the stores of a supplier.
    StoreBuild(StoreSupplier<?> supplier, Changelog changelog, Function<StoreBuild<T>, T> build) {
        this(supplier.name(), changelog, build);
        this.metricsScope = supplier.metricsScope();
    }

    /// What the supplier calls its kind of store; null if there is no supplier.
    public String metricsScope() {
        return metricsScope;
    }

    @Override
    public StoreBuild<T> withCachingEnabled() {
        caching = true;
        return this;
    }

    @Override
    public StoreBuild<T> withCachingDisabled() {
        caching = false;
        return this;
    }

    @Override
    public StoreBuild<T> withLoggingEnabled(Map<String, String> config) {
        logging = true;
        logConfig = Map.copyOf(config);
        return this;
    }

    @Override
    public StoreBuild<T> withLoggingDisabled() {
        logging = false;
        logConfig = Map.of();
        return this;
    }

    @Override
    public T build() {
        return build.apply(this);
    }

    @Override
    public Map<String, String> logConfig() {
        return logConfig;
    }

    @Override
    public boolean loggingEnabled() {
        return logging;
    }

    @Override
    public String name() {
        return name;
    }

    /// Declares that no changelog record of a window store is older than the start of its window. The DSL's stores are
    /// like that, but a processor may put an entry into any window.
    public static StoreBuilder<?> searchableByTime(StoreBuilder<?> builder, WindowBytesStoreSupplier supplier) {
        // A store of the program's own may keep more than its retention says.
        boolean isBuiltIn = supplier instanceof Supplied.Windows || supplier instanceof Supplied.WindowsWithHeaders;
        if (isBuiltIn && builder instanceof StoreBuild<?> own) {
            own.searchableRetentionMs = supplier.retentionPeriod();
        }
        return builder;
    }

    public boolean isSearchableByTime() {
        return searchableRetentionMs >= 0;
    }

    /// The timestamp before which all changelog records have expired, once the store has this changelog key.
    public long expiredBefore(byte[] key) {
        return isSearchableByTime() ? Math.max(0, Math.max(0, WindowKey.start(key)) - searchableRetentionMs) : 0;
    }

    public boolean caching() {
        return caching;
    }

    Changelog changelog() {
        return changelog;
    }
}
