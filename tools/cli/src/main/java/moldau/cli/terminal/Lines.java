package moldau.cli.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;

/// Lines of an input, as bytes: what they mean is the reader's. Ends are `\n` or `\r\n`, or what the reader says.
/// A text that has no `\n` at all has `\r` as its line ends.
public final class Lines {
    private static final int READ_BYTES = 64 * 1024;
    private static final int PEEK_BYTES = READ_BYTES / 2;
    private static final int LINE_BYTES_MAX = InputLimit.LINE.max();
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BITS = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private final InputStream in;
    private final boolean isOfText;
    /// What ends each line. For a text it is null until the start of the input has shown it.
    private byte[] delimiter;
    /// The bytes from `start` to `end` have been read and are not handed out yet.
    private byte[] buffer = new byte[READ_BYTES];
    private int start;
    private int end;
    private boolean hasEnded;
    private long number;

    public Lines(InputStream in) {
        this(in, null);
    }

    /// @param delimiter what ends each; if it is empty, only the end of the input does
    public Lines(InputStream in, byte[] delimiter) {
        this.in = in;
        this.delimiter = delimiter;
        this.isOfText = delimiter == null;
    }

    /// @return null at the end of the input
    public byte[] next() {
        number++;
        if (delimiter == null) delimiter = new byte[] {findLineEnd()};
        int searched = 0;
        do {
            int at = findDelimiter(start + searched);
            if (at >= 0) return take(at, at + delimiter.length);
            searched = end - start;
        } while (readMore());
        // An empty input that is taken as a whole is one empty record.
        boolean hasRest = start < end || delimiter.length == 0 && number == 1;
        return hasRest ? take(end, end) : null;
    }

    private byte[] take(int lineEnd, int next) {
        boolean hasReturn = isOfText && lineEnd > start && buffer[lineEnd - 1] == '\r';
        int size = lineEnd - start - (hasReturn ? 1 : 0);
        if (size > LINE_BYTES_MAX) throw tooLong();
        byte[] line = Arrays.copyOfRange(buffer, start, start + size);
        start = next;
        return line;
    }

    /// Returns where the first delimiter begins whose last byte is at `from` or later, or -1.
    private int findDelimiter(int from) {
        if (delimiter.length == 0) return -1;
        int last = delimiter.length - 1;
        for (int at = Math.max(from, start + last); (at = find(delimiter[last], at)) >= 0; at++) {
            if (last == 0 || Arrays.equals(buffer, at - last, at, delimiter, 0, last)) return at - last;
        }
        return -1;
    }

    /// Compares eight bytes at a time: subtracting 1 from each byte of a word sets the high bit of its first zero. The
    /// JDK has no search in a byte array, and that of a string is four times as slow until it is fully compiled.
    private int find(byte wanted, int from) {
        long pattern = (wanted & 0xff) * LOW_BITS;
        int at = from;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long word = (long) WORDS.get(buffer, at) ^ pattern;
            long zeros = word - LOW_BITS & ~word & HIGH_BITS;
            if (zeros != 0) return at + Long.numberOfTrailingZeros(zeros) / Byte.SIZE;
        }
        for (; at < end; at++) if (buffer[at] == wanted) return at;
        return -1;
    }

    private byte findLineEnd() {
        boolean hasReturn = false;
        int b = 0;
        // Binary data has control characters, and its returns are not line ends.
        for (int i = 0; i < READ_BYTES - 1 && ((b = byteAt(i)) >= ' ' || b == '\t' || b == '\r'); i++) {
            hasReturn |= b == '\r';
        }
        boolean hasOnlyReturns =
                hasReturn && (b < 0 || b >= ' ' || b == '\t' || b == '\r' && byteAt(READ_BYTES - 1) != '\n');
        return (byte) (hasOnlyReturns ? '\r' : '\n');
    }

    /// Waits for the byte at this distance from `start`.
    ///
    /// @return -1 if the input ends before it
    private int byteAt(int distance) {
        while (start + distance >= end) if (!readMore()) return -1;
        return buffer[start + distance] & 0xff;
    }

    /// Waits for more of the input. The unused bytes may move within the buffer.
    ///
    /// @return false at the end of the input
    private boolean readMore() {
        if (hasEnded) return false;
        makeRoom();
        try {
            int count = in.read(buffer, end, Math.min(READ_BYTES, buffer.length - end));
            hasEnded = count < 0;
            if (!hasEnded) end += count;
            return !hasEnded;
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", "the input cannot be read: " + e.getMessage());
        }
    }

    private void makeRoom() {
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
        }
        if (end < buffer.length) return;
        // The longest line needs room for a return and for its delimiter, or for the read that finds the end.
        int sizeMax = LINE_BYTES_MAX + 1 + (delimiter == null ? 1 : Math.max(1, delimiter.length));
        if (end >= sizeMax) throw tooLong();
        buffer = Arrays.copyOf(buffer, end >= LINE_BYTES_MAX / 2 ? sizeMax : 2 * end);
    }

    private Failure tooLong() {
        String what = isOfText ? "line " + number : delimiter.length == 0 ? "the input" : "record " + number;
        return InputLimit.LINE.failure(what).hint("if that is intended", "raise max.request.size too");
    }

    /// Waits until the input goes on or ends, and returns the start of what has arrived, without consuming it.
    public byte[] peek() {
        if (start == end || end - start < PEEK_BYTES && hasArrived()) readMore();
        return Arrays.copyOfRange(buffer, start, Math.min(end, start + PEEK_BYTES));
    }

    /// Whether the next line may make us wait for whoever writes it.
    public boolean mayWait() {
        return start == end && !hasArrived();
    }

    private boolean hasArrived() {
        try {
            return in.available() > 0;
        } catch (IOException e) {
            return false;
        }
    }

    /// One line, as text.
    ///
    /// @return null at the end of the input
    public static String read(InputStream in) {
        byte[] line = new Lines(in).next();
        return line == null ? null : new String(line, StandardCharsets.UTF_8);
    }
}
