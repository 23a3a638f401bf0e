package moldau.cli.terminal;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// Lines of an input, as bytes: what they mean is the reader's. Ends are `\n` or `\r\n`, or what the reader says.
/// A text that has no `\n` at all has `\r` as its line ends.
public final class Lines {
    private static final int BUFFER_SIZE = 64 * 1024;
    /// Far more than a record may have by default, and little enough for the heap to hold a few copies.
    private static final int LINE_BYTES_MAX = (int) Math.min(Runtime.getRuntime().maxMemory() / 8, 1 << 30);

    private final BufferedInputStream in;
    private final Line line = new Line();
    /// Null for the ends of lines.
    private final byte[] delimiter;
    private boolean isRead;
    /// What ends a line; 0 until the start of the input has shown it.
    private char lineEnd;
    private long number;

    public Lines(InputStream in) {
        this(in, null);
    }

    /// @param delimiter what ends each; if it is empty, only the end of the input does
    public Lines(InputStream in, byte[] delimiter) {
        this.in = new BufferedInputStream(in, BUFFER_SIZE);
        this.delimiter = delimiter;
    }

    /// @return null at the end of the input
    public byte[] next() {
        line.reset();
        number++;
        try {
            if (delimiter != null) return nextDelimited();
            if (lineEnd == 0) lineEnd = findLineEnd();
            int b;
            while ((b = in.read()) >= 0) {
                if (b == lineEnd) return whole();
                add(b);
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        return line.size() == 0 ? null : whole();
    }

    private char findLineEnd() throws IOException {
        in.mark(BUFFER_SIZE);
        boolean hasReturn = false;
        int b = 0;
        // Binary data has control characters, and its returns are not line ends.
        for (int i = 0; i < BUFFER_SIZE - 1 && ((b = in.read()) >= ' ' || b == '\t' || b == '\r'); i++) {
            hasReturn |= b == '\r';
        }
        boolean hasOnlyReturns = hasReturn && (b < 0 || b >= ' ' || b == '\t' || b == '\r' && in.read() != '\n');
        in.reset();
        return hasOnlyReturns ? '\r' : '\n';
    }

    private void add(int b) {
        if (line.size() == LINE_BYTES_MAX) throw tooLong();
        line.write(b);
    }

    private Failure tooLong() {
        String what = delimiter == null ? "line " + number : delimiter.length == 0 ? "the input" : "record " + number;
        return Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT",
                        what + " is longer than " + (LINE_BYTES_MAX >> 20) + " MiB, which is too much for one record")
                .hint("if that is intended", "raise max.request.size, and the heap with KAFKA_HEAP_OPTS");
    }

    private byte[] nextDelimited() throws IOException {
        if (delimiter.length == 0) {
            if (isRead) return null;
            isRead = true;
            byte[] all = in.readNBytes(LINE_BYTES_MAX + 1);
            if (all.length > LINE_BYTES_MAX) throw tooLong();
            return all;
        }
        int b;
        while ((b = in.read()) >= 0) {
            add(b);
            if (line.endsWith(delimiter)) return Arrays.copyOf(line.toByteArray(), line.size() - delimiter.length);
        }
        return line.size() == 0 ? null : line.toByteArray();
    }

    private byte[] whole() {
        byte[] bytes = line.toByteArray();
        boolean hasReturn = bytes.length > 0 && bytes[bytes.length - 1] == '\r';
        return hasReturn ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
    }

    /// Waits until the input goes on or ends, and returns the start of what has arrived, without consuming it.
    public byte[] peek() {
        try {
            in.mark(BUFFER_SIZE);
            var next = new byte[BUFFER_SIZE / 2];
            int count = Math.max(0, in.read(next));
            in.reset();
            return Arrays.copyOf(next, count);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static Failure unreadable(IOException e) {
        return Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", "the input cannot be read: " + e.getMessage());
    }

    /// Whether the next line may make us wait for whoever writes it.
    public boolean mayWait() {
        try {
            return in.available() == 0;
        } catch (IOException e) {
            return true;
        }
    }

    /// One line, as text.
    ///
    /// @return null at the end of the input
    public static String read(InputStream in) {
        byte[] line = new Lines(in).next();
        return line == null ? null : new String(line, StandardCharsets.UTF_8);
    }

    /// What was read of a line.
    private static final class Line extends ByteArrayOutputStream {
        boolean endsWith(byte[] end) {
            int from = count - end.length;
            return from >= 0 && Arrays.equals(buf, from, count, end, 0, end.length);
        }
    }
}
