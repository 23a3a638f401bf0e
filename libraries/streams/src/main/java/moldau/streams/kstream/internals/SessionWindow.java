package moldau.streams.kstream.internals;

import moldau.streams.kstream.Window;

/// The window of a session. Both ends are inclusive.
public final class SessionWindow extends Window {
    public SessionWindow(long startMs, long endMs) {
        super(startMs, endMs);
    }

    @Override
    public boolean overlap(Window other) {
        if (getClass() != other.getClass()) {
            throw new IllegalArgumentException("Only windows of one kind can overlap, and the other is a "
                    + other.getClass().getName());
        }
        return !(other.end() < startMs || endMs < other.start());
    }
}
