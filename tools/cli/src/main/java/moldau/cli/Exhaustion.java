package moldau.cli;

import java.io.PrintStream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.Bugs;

/// Words the end of a command that has used up its heap or its stack. The limits of inputs prevent most of these ends,
/// but an input within them can still have a costly shape. A stack trace would tell the user nothing.
final class Exhaustion {
    /// Causes can form a circle.
    private static final int CAUSES_MAX = 20;

    private Exhaustion() {}

    /// @return null if neither the heap nor the stack is the cause
    static Failure behind(Throwable thrown) {
        Throwable cause = thrown;
        for (int i = 0; i < CAUSES_MAX && cause != null; i++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError full) return outOfMemory(full);
            if (cause instanceof StackOverflowError) {
                return Failure.of(Exit.FAILED, "M-2056 STACK_EXHAUSTED",
                                "an input or a schema is nested too deeply for the command's stack")
                        .hint("for a larger stack", "KAFKA_OPTS=-Xss16m");
            }
        }
        return null;
    }

    /// A full heap also hits threads that have nothing to do with it. Whatever else ends a thread is a bug, and is
    /// printed as the JVM prints it.
    static final class OfOtherThreads implements Thread.UncaughtExceptionHandler {
        @Override
        public void uncaughtException(Thread thread, Throwable thrown) {
            PrintStream err = System.err;
            if (thrown instanceof OutOfMemoryError full) {
                err.println(outOfMemory(full).hint("in the thread", thread.getName()).text());
            } else {
                err.print("Exception in thread \"" + thread.getName() + "\" ");
                thrown.printStackTrace(err);
            }
        }
    }

    private static Failure outOfMemory(OutOfMemoryError full) {
        return Failure.of(Exit.FAILED, "M-2055 OUT_OF_MEMORY",
                "the command ran out of memory (" + full.getMessage() + "). " + Bugs.remedy(full));
    }
}
