package moldau.broker.logging;

import java.util.HashMap;
import java.util.Map;
import moldau.base.Clock;

/// Limits repeated log lines to one per minute for each subject. It is used on one event loop.
public final class Seldom {
    private static final long QUIET_NANOS = 60_000_000_000L;
    /// Beyond this many subjects, all are forgotten, so some lines may repeat early.
    private static final int SUBJECTS_MAX = 1_000;

    private final Clock clock;
    private final Map<String, Long> quietUntilNanos = new HashMap<>();

    public Seldom(Clock clock) {
        this.clock = clock;
    }

    /// Whether it is time for a line about `subject`; the caller writes it then.
    public boolean isDue(String subject) {
        long now = clock.nowNanos();
        Long quietUntil = quietUntilNanos.get(subject);
        if (quietUntil != null && now - quietUntil < 0) return false;
        if (quietUntilNanos.size() >= SUBJECTS_MAX) quietUntilNanos.clear();
        quietUntilNanos.put(subject, now + QUIET_NANOS);
        return true;
    }
}
