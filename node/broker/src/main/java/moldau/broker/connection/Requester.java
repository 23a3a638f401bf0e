package moldau.broker.connection;

import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Task;

/// A caller that waits on its own event loop for results from other loops, usually a [Request]. Its [#failed] may be
/// called on any loop.
public interface Requester extends Guard {
    /// The event loop on which the requester waits.
    Loop loop();

    /// Runs `task` on the requester's event loop under this guard, immediately if that is the current loop.
    default void back(Task task) {
        if (loop().isCurrent()) run(task);
        else loop().insist(task(task));
    }

    /// Returns a requester for a component of the broker. Bugs are reported to `guard` on `loop`.
    static Requester on(Loop loop, Guard guard) {
        return new Requester() {
            @Override
            public Loop loop() {
                return loop;
            }

            @Override
            public void failed(Throwable bug) {
                if (loop.isCurrent()) guard.failed(bug);
                else loop.insist(() -> guard.failed(bug));
            }
        };
    }
}
