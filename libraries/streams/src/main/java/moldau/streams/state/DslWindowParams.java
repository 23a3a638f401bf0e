package moldau.streams.state;

import java.time.Duration;
import java.util.Objects;
import moldau.streams.DslStoreFormat;
import moldau.streams.kstream.EmitStrategy;

/// The options with which a DSL operation requests a window store.
public class DslWindowParams {
    private final String name;
    private final Duration retentionPeriod;
    private final Duration windowSize;
    private final boolean retainDuplicates;
    private final EmitStrategy emitStrategy;
    private final boolean isSlidingWindow;
    private final DslStoreFormat format;

    public DslWindowParams(String name, Duration retentionPeriod, Duration windowSize,
            boolean retainDuplicates, EmitStrategy emitStrategy, boolean isSlidingWindow,
            boolean isTimestamped) {
        this(name, retentionPeriod, windowSize, retainDuplicates, emitStrategy, isSlidingWindow,
                isTimestamped ? DslStoreFormat.TIMESTAMPED : DslStoreFormat.PLAIN);
    }

    public DslWindowParams(String name, Duration retentionPeriod, Duration windowSize,
            boolean retainDuplicates, EmitStrategy emitStrategy, boolean isSlidingWindow,
            DslStoreFormat dslStoreFormat) {
        this.name = Objects.requireNonNull(name);
        this.retentionPeriod = retentionPeriod;
        this.windowSize = windowSize;
        this.retainDuplicates = retainDuplicates;
        this.emitStrategy = emitStrategy;
        this.isSlidingWindow = isSlidingWindow;
        this.format = dslStoreFormat;
    }

    public String name() {
        return name;
    }

    public Duration retentionPeriod() {
        return retentionPeriod;
    }

    public Duration windowSize() {
        return windowSize;
    }

    public boolean retainDuplicates() {
        return retainDuplicates;
    }

    public EmitStrategy emitStrategy() {
        return emitStrategy;
    }

    public boolean isSlidingWindow() {
        return isSlidingWindow;
    }

    public boolean isTimestamped() {
        return format == DslStoreFormat.TIMESTAMPED;
    }

    public DslStoreFormat dslStoreFormat() {
        return format;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DslWindowParams that && retainDuplicates == that.retainDuplicates
                && isSlidingWindow == that.isSlidingWindow && format == that.format
                && name.equals(that.name) && Objects.equals(windowSize, that.windowSize)
                && Objects.equals(retentionPeriod, that.retentionPeriod)
                && Objects.equals(emitStrategy, that.emitStrategy);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, retentionPeriod, windowSize, retainDuplicates, emitStrategy,
                isSlidingWindow, format);
    }

    @Override
    public String toString() {
        return "DslWindowParams{name='" + name + "', retentionPeriod=" + retentionPeriod
                + ", windowSize=" + windowSize + ", retainDuplicates=" + retainDuplicates
                + ", emitStrategy=" + emitStrategy + ", isSlidingWindow=" + isSlidingWindow
                + ", dslStoreFormat=" + format + "}";
    }
}
