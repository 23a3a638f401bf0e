package moldau.streams.state;

import java.time.Duration;
import java.util.Objects;
import moldau.streams.DslStoreFormat;
import moldau.streams.kstream.EmitStrategy;

/// The options with which a DSL operation requests a session store.
public class DslSessionParams {
    private final String name;
    private final Duration retentionPeriod;
    private final EmitStrategy emitStrategy;
    private final DslStoreFormat format;

    public DslSessionParams(String name, Duration retentionPeriod, EmitStrategy emitStrategy) {
        this(name, retentionPeriod, emitStrategy, DslStoreFormat.PLAIN);
    }

    public DslSessionParams(String name, Duration retentionPeriod, EmitStrategy emitStrategy,
            DslStoreFormat dslStoreFormat) {
        this.name = Objects.requireNonNull(name);
        this.retentionPeriod = retentionPeriod;
        this.emitStrategy = emitStrategy;
        this.format = dslStoreFormat;
    }

    public String name() {
        return name;
    }

    public Duration retentionPeriod() {
        return retentionPeriod;
    }

    public EmitStrategy emitStrategy() {
        return emitStrategy;
    }

    public DslStoreFormat storeFormat() {
        return format;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DslSessionParams that && format == that.format
                && name.equals(that.name) && Objects.equals(retentionPeriod, that.retentionPeriod)
                && Objects.equals(emitStrategy, that.emitStrategy);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, retentionPeriod, emitStrategy, format);
    }

    @Override
    public String toString() {
        return "DslSessionParams{name='" + name + "', retentionPeriod=" + retentionPeriod
                + ", emitStrategy=" + emitStrategy + ", dslStoreFormat=" + format + "}";
    }
}
