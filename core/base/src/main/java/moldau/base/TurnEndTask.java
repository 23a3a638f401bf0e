package moldau.base;

/// A task that runs once at the end of an event loop's turn, however often it was scheduled before that.
public final class TurnEndTask {
    private final Task run;
    private boolean isScheduled;

    /// @param task may schedule itself again
    public TurnEndTask(Task task) {
        this.run = () -> {
            isScheduled = false;
            task.run();
        };
    }

    /// Schedules the task on the current event loop, unless it is scheduled already.
    public void schedule(Loop loop) {
        if (isScheduled) return;
        isScheduled = true;
        loop.atTurnEnd(run);
    }

    public boolean isScheduled() {
        return isScheduled;
    }
}
