package moldau.streams.engine.dsl;

import java.util.Map;
import moldau.streams.engine.topology.ByConfig;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.StateStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.VersionedBytesStoreSupplier;

/// Builds the store of a DSL operator. It combines the operator's `Materialized` with the application's settings, which
/// are known only at startup.
final class DslStore implements StoreBuilder<StateStore>, ByConfig {
    /// Makes the builder of one kind of store.
    interface Kind {
        StoreBuilder<?> builder(StoreSettings settings);
    }

    private final String name;
    private final Kind kind;
    private final boolean isVersioned;
    private final long historyMs;
    private long spareMs;
    private boolean caching;
    private boolean logging;
    private Map<String, String> topicConfig;

    /// @param asked the store options that the application passed to the operator
    /// @param caches whether the store may have a cache
    DslStore(String name, Materialized<?, ?, ?> asked, boolean caches, Kind kind) {
        this.name = name;
        this.kind = kind;
        this.isVersioned = asked.storeSupplier() instanceof VersionedBytesStoreSupplier;
        this.historyMs = asked.storeSupplier() instanceof VersionedBytesStoreSupplier versioned
                ? versioned.historyRetentionMs() : 0;
        this.caching = caches && !isVersioned && asked.cachingEnabled();
        this.logging = asked.loggingEnabled();
        this.topicConfig = Map.copyOf(asked.topicConfig());
    }

    /// Whether rows are kept with their history.
    boolean isVersioned() {
        return isVersioned;
    }

    /// How long versions are kept.
    long historyMs() {
        return historyMs;
    }

    /// How much longer the store retains windows than the aggregation needs them.
    long spareMs() {
        return spareMs;
    }

    DslStore withSpareMs(long ms) {
        spareMs = ms;
        return this;
    }

    @Override
    public StoreBuilder<?> builder(Map<String, ?> applicationConfigs) {
        StoreBuilder<?> builder = kind.builder(StoreSettings.of(applicationConfigs));
        if (caching) {
            builder.withCachingEnabled();
        } else {
            builder.withCachingDisabled();
        }
        return logging ? builder.withLoggingEnabled(topicConfig) : builder.withLoggingDisabled();
    }

    @Override
    public StateStore build() {
        return builder(Map.of()).build();
    }

    @Override
    public DslStore withCachingEnabled() {
        caching = !isVersioned;
        return this;
    }

    @Override
    public DslStore withCachingDisabled() {
        caching = false;
        return this;
    }

    @Override
    public DslStore withLoggingEnabled(Map<String, String> config) {
        logging = true;
        topicConfig = Map.copyOf(config);
        return this;
    }

    @Override
    public DslStore withLoggingDisabled() {
        logging = false;
        topicConfig = Map.of();
        return this;
    }

    @Override
    public Map<String, String> logConfig() {
        return topicConfig;
    }

    @Override
    public boolean loggingEnabled() {
        return logging;
    }

    @Override
    public String name() {
        return name;
    }
}
