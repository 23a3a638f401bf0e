package moldau.broker.observer;

import moldau.base.Clock;
import moldau.base.Containment;
import moldau.base.Guard;

/// Whether a broker observes. An operator can turn that off, and a bug in the observer ends it until the next start.
/// Callable from any thread.
public final class ObserverSwitch implements Guard {

    private final Containment containment;
    private final Clock clock;
    private volatile boolean isEnabled;
    private volatile boolean hasFailed;
    private volatile long sinceMs;

    public ObserverSwitch(Containment containment, Clock clock, boolean isEnabled) {
        this.containment = containment;
        this.clock = clock;
        this.isEnabled = isEnabled;
        this.sinceMs = clock.nowMs();
    }

    public void enable(boolean is) {
        if (is && !isEnabled) sinceMs = clock.nowMs();
        isEnabled = is;
    }

    public boolean isOn() {
        return isEnabled && !hasFailed;
    }

    /// For how long it has been on without a break.
    long observedMs() {
        return clock.nowMs() - sinceMs;
    }

    @Override
    public void failed(Throwable bug) {
        hasFailed = true;
        containment.report(Containment.Part.JOB, "observer of clients and groups", bug);
    }
}
