package moldau.base;

import java.util.function.Consumer;

/// Stands for one part of a node, such as a request, a partition or a job, and ends that part if its code has a bug.
/// Every task, timer and callback of the part runs under its guard. The innermost guard gets the bug.
@FunctionalInterface
public interface Guard {
    /// Ends the part, and reports the bug to [Containment].
    void failed(Throwable bug);

    /// Runs `task` now.
    default void run(Task task) {
        try {
            task.run();
        } catch (RuntimeException | Error bug) {
            failed(bug);
        }
    }

    /// Returns `task` under this guard, to be run later.
    default Task task(Task task) {
        return () -> run(task);
    }

    /// As [#task], for a callback that receives a result.
    default <T> Consumer<T> callback(Consumer<T> callback) {
        return answer -> run(() -> callback.accept(answer));
    }

    /// As [#task], for the completion callback of a [Work] job.
    default Work.Done done(Work.Done done) {
        return failure -> run(() -> done.done(failure));
    }
}
