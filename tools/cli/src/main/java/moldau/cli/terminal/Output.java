package moldau.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// Standard output of a command, which ends with it: [java.io.PrintStream] keeps failures to itself, and a
/// command would go on for a reader that has gone (`| head`) or call it success that a disk was full.
///
/// The process ends on the spot, as others do of SIGPIPE: what was read and not printed must not be
/// committed on the way out. A node goes on without its output.
public final class Output extends OutputStream {
    /// What a shell says of a process that SIGPIPE ended.
    private static final int READER_GONE = 128 + 13;

    private static volatile boolean isOfNode;

    private static volatile boolean isUsed;

    private final FileOutputStream file = new FileOutputStream(FileDescriptor.out);

    Output() {
        isUsed = true;
    }

    /// For commands that wait for something to print: ends this process if nobody would read it.
    public static void endIfUnread() {
        if (isUsed && OutputReader.isGone()) ProcessEnd.with(READER_GONE);
    }

    /// This process is a node, which nobody needs to read.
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
            // Then the exit code alone tells it.
        }
        ProcessEnd.with(Exit.FAILED);
    }
}
