package moldau.broker.connection;

import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Task;

/// Somebody who has asked other event loops for something, and waits on its own: as a rule a [Request]. Its
/// [#failed] may be called on any loop.
public interface Requester extends Guard {
    /// Where it waits.
    Loop loop();

    /// Runs `task` on that loop and under this guard: now, if the caller is there.
    default void back(Task task) {
        if (loop().isCurrent()) run(task);
        else loop().insist(task(task));
    }

    /// A part of the broker that asks as a client would. `guard` hears of bugs on `loop`.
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
