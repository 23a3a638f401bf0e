package moldau.wire.mirror;

import java.util.Locale;

/// What a mirror as a whole is doing.
///
/// ```text
///   PAUSED ◄──► RUNNING ◄──► PROMOTING ──► CLOSING ──► PROMOTED
///      └───────────┴──────── failover ────────┘
/// ```
public enum MirrorPhase {
    RUNNING,
    PAUSED,
    /// The mirror still copies, and waits for the source to stand still.
    PROMOTING,
    /// The mirror copies no more, and its topics are being made writable. There is no way back from here.
    CLOSING,
    PROMOTED;

    public boolean copies() {
        return this == RUNNING || this == PROMOTING;
    }

    public boolean isOver() {
        return this == CLOSING || this == PROMOTED;
    }

    public boolean mayBecome(MirrorPhase next) {
        return isOver() ? this == CLOSING && next == PROMOTED : next != PROMOTED;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
