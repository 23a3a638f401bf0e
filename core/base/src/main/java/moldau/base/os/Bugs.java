package moldau.base.os;

import moldau.base.Loop;

/// Hears of what nobody should catch: a failed assertion or an impossible state in a task on a loop.
/// The node decides what to take offline, or halts. A library never halts: see [LibraryWorld].
@FunctionalInterface
public interface Bugs {
    void found(Loop where, Throwable what);

    /// The thread of `loop` runs no more tasks. It is called on that thread.
    default void loopEnded(Loop loop) {
    }

    /// Prints it and halts the process: state that was shared may be wrong.
    static Bugs halting() {
        return (where, what) -> {
            try {
                System.err.println(lastWords(where, what));
                what.printStackTrace();
            } finally {
                // Without memory even printing may fail.
                Runtime.getRuntime().halt(70);
            }
        };
    }

    /// Why the process halts, for its operator. Memory that ran out, here or in a job, is no bug as a rule.
    static String lastWords(Object where, Throwable what) {
        for (Throwable cause = what; cause != null; cause = cause.getCause()) {
            if (!(cause instanceof OutOfMemoryError)) continue;
            String said = String.valueOf(cause.getMessage());
            return "moldau: halted, out of memory on " + where + " (" + said + "). " + remedy(said);
        }
        return "moldau: halted by a bug on " + where;
    }

    private static String remedy(String said) {
        if (said.contains("native thread")) return "Raise the limit of processes (`ulimit -u`) and start again.";
        if (said.contains("direct buffer")) return "Raise -XX:MaxDirectMemorySize in KAFKA_HEAP_OPTS and start again.";
        long heapMib = Runtime.getRuntime().maxMemory() >> 20;
        return "The heap has " + heapMib + " MB: start again with KAFKA_HEAP_OPTS=-Xmx"
                + 2 * heapMib + "m or more.";
    }
}
