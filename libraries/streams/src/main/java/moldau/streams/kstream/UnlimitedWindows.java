package moldau.streams.kstream;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import moldau.streams.kstream.internals.UnlimitedWindow;

/// A single window with a start and no end. Earlier records belong to no window.
public final class UnlimitedWindows extends Windows<UnlimitedWindow> {
    public final long startMs;

    private UnlimitedWindows(long startMs) {
        this.startMs = startMs;
    }

    /// Creates the window that starts at the epoch.
    public static UnlimitedWindows of() {
        return new UnlimitedWindows(0);
    }

    /// Creates the window that starts at this time.
    public UnlimitedWindows startOn(Instant start) throws IllegalArgumentException {
        if (start == null) {
            throw new IllegalArgumentException("start cannot be null.");
        }
        long ms = start.toEpochMilli();
        if (ms < 0) {
            throw new IllegalArgumentException("The window start cannot be before 1970: " + start);
        }
        return new UnlimitedWindows(ms);
    }

    @Override
    public Map<Long, UnlimitedWindow> windowsFor(long timestamp) {
        return timestamp >= startMs ? Map.of(startMs, new UnlimitedWindow(startMs)) : Map.of();
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long gracePeriodMs() {
        return 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UnlimitedWindows that && startMs == that.startMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(startMs);
    }

    @Override
    public String toString() {
        return "UnlimitedWindows{startMs=" + startMs + "}";
    }
}
