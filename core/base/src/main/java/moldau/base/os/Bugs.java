package moldau.base.os;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import moldau.base.Loop;

/// Hears of a bug that has escaped a task on a loop. Nobody knows what it has left half done, so a node halts. Bugs in
/// a part that can end by itself go to [moldau.base.Containment]. A library never halts: see [LibraryWorld].
@FunctionalInterface
public interface Bugs {
    void found(Loop where, Throwable what);

    /// The thread of `loop` runs no more tasks. It is called on that thread.
    default void loopEnded(Loop loop) {
    }

    /// Prints it and halts the process: state that was shared may be wrong.
    static Bugs halting() {
        // Printing needs memory. These bytes are written without any, if there is none.
        byte[] withoutMemory = (lastWords("this node", new OutOfMemoryError("Java heap space")) + "\n")
                .getBytes(StandardCharsets.US_ASCII);
        var standardError = new FileOutputStream(FileDescriptor.err);
        Runtime runtime = Runtime.getRuntime();
        write(standardError, new byte[0]);
        return (where, what) -> {
            boolean isSaid = false;
            try {
                System.err.println(lastWords(where, what));
                isSaid = true;
                what.printStackTrace();
                QueuedOutput.flushAll();
            } finally {
                try {
                    if (!isSaid) write(standardError, withoutMemory);
                } finally {
                    runtime.halt(70);
                }
            }
        };
    }

    /// The first call links this code, which takes memory too. So it is called once ahead, with no bytes.
    private static void write(FileOutputStream to, byte[] line) {
        try {
            to.write(line);
        } catch (IOException _) {
            // Nobody reads the standard error stream.
        }
    }

    /// Why the process halts, for its operator. Memory that ran out, here or in a job, is no bug as a rule.
    static String lastWords(Object where, Throwable what) {
        for (Throwable cause = what; cause != null; cause = cause.getCause()) {
            if (!(cause instanceof OutOfMemoryError full)) continue;
            return "moldau: halted, out of memory on " + where + " (" + full.getMessage() + "). " + remedy(full);
        }
        return "moldau: halted by a bug on " + where;
    }

    /// A sentence that says how to give the process more of what it has run out of.
    static String remedy(OutOfMemoryError full) {
        String said = String.valueOf(full.getMessage());
        if (said.contains("native thread")) return "Raise the limit of processes (`ulimit -u`) and start again.";
        if (said.contains("direct buffer")) return "Raise -XX:MaxDirectMemorySize in KAFKA_HEAP_OPTS and start again.";
        long heapMib = Runtime.getRuntime().maxMemory() >> 20;
        return "The heap has " + heapMib + " MB: start again with KAFKA_HEAP_OPTS=-Xmx"
                + 2 * heapMib + "m or more.";
    }
}
