package moldau.broker.logging;

import java.util.HashMap;
import java.util.Map;
import moldau.base.Clock;

/// Keeps lines from filling the log that would come with every request: each subject's comes at
/// most once a minute. On one loop.
public final class Seldom {
    private static final long QUIET_NANOS = 60_000_000_000L;
    /// Beyond it all are forgotten: some lines come early then.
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
