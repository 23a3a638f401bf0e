package moldau.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// Standard output that ends the process when a write fails. [java.io.PrintStream] swallows errors, so a command would
/// keep running after its pipe is closed (`| head`), or report success on a full disk.
///
/// The process ends immediately, as on SIGPIPE, so that no offsets are committed for records that were not printed. A
/// node keeps running without its output.
public final class Output extends OutputStream {
    /// The exit status that a shell reports for a process killed by SIGPIPE.
    private static final int READER_GONE = 128 + 13;

    private static volatile boolean isOfNode;

    private static volatile boolean isUsed;

    private final FileOutputStream file = new FileOutputStream(FileDescriptor.out);

    Output() {
        isUsed = true;
    }

    /// Ends the process if the reader of standard output has closed it. Commands call this while they wait for records.
    public static void endIfUnread() {
        if (isUsed && OutputReader.isGone()) ProcessEnd.with(READER_GONE);
    }

    /// Marks this process as a node, which keeps running if writes to standard output fail.
    public static void ofNode() {
        isOfNode = true;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) {
        try {
            file.write(bytes, from, count);
        } catch (IOException e) {
            if (!isOfNode) end(e);
        }
    }

    private static void end(IOException why) {
        String message = String.valueOf(why.getMessage());
        if (message.contains("Broken pipe")) ProcessEnd.with(READER_GONE);
        Failure failure = Failure.of(Exit.FAILED, "M-2030 OUTPUT_FAILED", "the output cannot be written: " + message);
        try (var err = new FileOutputStream(FileDescriptor.err)) {
            err.write((failure.text() + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // Standard error has failed too, so only the exit code reports the problem.
        }
        ProcessEnd.with(Exit.FAILED);
    }
}
