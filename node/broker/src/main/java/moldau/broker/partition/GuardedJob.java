package moldau.broker.partition;

import moldau.base.Containment;
import moldau.base.FailureBackoff;
import moldau.base.Guard;
import moldau.base.Task;

/// The guard of one background job of a shard. After a bug the job forgets what it was doing, and starts again after
/// a pause that is longer each time. On the shard's loop.
public final class GuardedJob implements Guard {
    /// A job that has run for so long after a pause has recovered.
    private static final long RECOVERED_MS = 600_000;

    private final Shard shard;
    private final String name;
    private final Task reset;
    private final Task resume;
    private final FailureBackoff backoff = new FailureBackoff();
    private boolean isPaused;
    private long resumedMs;

    /// A job that keeps nothing between its runs, and asks [#isPaused] before each.
    public GuardedJob(Shard shard, String name) {
        this(shard, name, () -> {}, () -> {});
    }

    /// @param reset drops the job's state and gives back what it holds. It must not rely on that state being whole.
    /// @param resume starts the job again
    public GuardedJob(Shard shard, String name, Task reset, Task resume) {
        this.shard = shard;
        this.name = name;
        this.reset = reset;
        this.resume = resume;
    }

    public boolean isPaused() {
        return isPaused;
    }

    @Override
    public void failed(Throwable bug) {
        shard.containment().report(Containment.Part.JOB, name, bug);
        if (!isPaused) pause();
        reset.run();
    }

    private void pause() {
        isPaused = true;
        if (shard.clock().nowMs() - resumedMs > RECOVERED_MS) backoff.succeeded();
        shard.loop().at(shard.clock().nanosIn(backoff.failed()), () -> {
            isPaused = false;
            resumedMs = shard.clock().nowMs();
            run(resume);
        });
    }
}
