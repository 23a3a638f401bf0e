package moldau.streams.kstream.internals;

import moldau.streams.kstream.Window;

/// A window without an end.
public final class UnlimitedWindow extends Window {
    public UnlimitedWindow(long startMs) {
        super(startMs, Long.MAX_VALUE);
    }

    @Override
    public boolean overlap(Window other) {
        if (getClass() != other.getClass()) {
            throw new IllegalArgumentException("Only windows of one kind can overlap, and the other is a "
                    + other.getClass().getName());
        }
        return true;
    }
}
