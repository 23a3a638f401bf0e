package moldau.cli.terminal;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Lines of an input, as bytes: what they mean is the reader's. Ends are `\n` or `\r\n`, or what the reader says.
public final class Lines {
    private final BufferedInputStream in;
    private final Line line = new Line();
    /// Null for the ends of lines.
    private final byte[] delimiter;
    private boolean isRead;

    public Lines(InputStream in) {
        this(in, null);
    }

    /// @param delimiter what ends each; if it is empty, only the end of the input does
    public Lines(InputStream in, byte[] delimiter) {
        this.in = new BufferedInputStream(in, 64 * 1024);
        this.delimiter = delimiter;
    }

    /// @return null at the end of the input
    public byte[] next() {
        line.reset();
        try {
            if (delimiter != null) return nextDelimited();
            int b;
            while ((b = in.read()) >= 0) {
                if (b == '\n') return whole();
                line.write(b);
            }
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", "the input cannot be read: " + e.getMessage());
        }
        return line.size() == 0 ? null : whole();
    }

    private byte[] nextDelimited() throws IOException {
        if (delimiter.length == 0) {
            if (isRead) return null;
            isRead = true;
            return in.readAllBytes();
        }
        int b;
        while ((b = in.read()) >= 0) {
            line.write(b);
            if (line.endsWith(delimiter)) return Arrays.copyOf(line.toByteArray(), line.size() - delimiter.length);
        }
        return line.size() == 0 ? null : line.toByteArray();
    }

    private byte[] whole() {
        byte[] bytes = line.toByteArray();
        boolean hasReturn = bytes.length > 0 && bytes[bytes.length - 1] == '\r';
        return hasReturn ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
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
