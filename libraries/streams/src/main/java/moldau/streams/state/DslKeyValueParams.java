package moldau.streams.state;

import java.util.Objects;
import moldau.streams.DslStoreFormat;

/// The options with which a DSL operation requests a key-value store.
public class DslKeyValueParams {
    private final String name;
    private final DslStoreFormat format;

    public DslKeyValueParams(String name, boolean isTimestamped) {
        this(name, isTimestamped ? DslStoreFormat.TIMESTAMPED : DslStoreFormat.PLAIN);
    }

    public DslKeyValueParams(String name, DslStoreFormat dslStoreFormat) {
        this.name = Objects.requireNonNull(name);
        this.format = dslStoreFormat;
    }

    public String name() {
        return name;
    }

    public boolean isTimestamped() {
        return format == DslStoreFormat.TIMESTAMPED;
    }

    public DslStoreFormat dslStoreFormat() {
        return format;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DslKeyValueParams that && format == that.format
                && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, format);
    }

    @Override
    public String toString() {
        return "DslKeyValueParams{name='" + name + "', dslStoreFormat=" + format + "}";
    }
}
