package moldau.streams.kstream;

import java.util.Map;

/// Defines the windows that a timestamp belongs to, and how long they accept late records.
public abstract class Windows<W extends Window> {
    protected Windows() {
    }

    /// Returns all windows that contain the timestamp, by their start, with the earliest first.
    public abstract Map<Long, W> windowsFor(long timestamp);

    /// Returns the length of a window in milliseconds.
    public abstract long size();

    /// Returns for how many milliseconds after its end a window accepts late records.
    public abstract long gracePeriodMs();
}
