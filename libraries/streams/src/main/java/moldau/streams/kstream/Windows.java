package moldau.streams.kstream;

import java.util.Map;

/// Which windows a moment belongs to, and how long they wait for late records.
public abstract class Windows<W extends Window> {
    protected Windows() {
    }

    /// All windows that hold a moment, by their start, earliest first.
    public abstract Map<Long, W> windowsFor(long timestamp);

    /// Milliseconds from the start of a window to its end.
    public abstract long size();

    /// Milliseconds after its end in which a window still takes records.
    public abstract long gracePeriodMs();
}
