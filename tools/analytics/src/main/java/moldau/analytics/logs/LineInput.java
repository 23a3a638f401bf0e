package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;

/// Reads the lines of a log in bounded memory, and knows the byte offset of each.
final class LineInput {
    /// Servers limit a request line and each header to about 8 KB. The rest of a longer line is dropped.
    static final int LINE_BYTES_MAX = InputLimit.ACCESS_LOG_LINE.max();

    /// @param offset where the line starts
    /// @param number counted from 1
    /// @param isComplete whether a line break follows. Without one, the server may still be writing the line.
    /// @param isCut whether its rest was dropped
    record Line(String text, long offset, long number, boolean isComplete, boolean isCut) {
        long checksum() {
            var checksum = new CRC32C();
            checksum.update(text.getBytes(UTF_8));
            return checksum.getValue();
        }

        /// Whether the line begins with a text that has this checksum.
        boolean beginsWith(long wanted) {
            var checksum = new CRC32C();
            for (byte each : text.getBytes(UTF_8)) {
                checksum.update(each);
                if (checksum.getValue() == wanted) return true;
            }
            return false;
        }
    }

    private final InputStream in;
    private final byte[] buffer = new byte[64 << 10];
    private final byte[] line = new byte[LINE_BYTES_MAX];
    private int position;
    private int limit;
    private long offset;
    private long number;
    private boolean followsCarriageReturn;
    private boolean hasEnded;

    LineInput(InputStream in) {
        this.in = in;
    }

    /// @return null at the end of the input
    Line next() throws IOException {
        if (followsCarriageReturn && fill() && buffer[position] == '\n') {
            position++;
            offset++;
        }
        long start = offset;
        long length = 0;
        while (fill()) {
            byte next = buffer[position++];
            offset++;
            followsCarriageReturn = next == '\r';
            if (next == '\n' || next == '\r') return line(start, length, true);
            // A log that was truncated while the server had it open starts with zeros.
            if (next == 0 && length == 0) continue;
            if (length < line.length) line[(int) length] = next;
            length++;
        }
        return length == 0 ? null : line(start, length, false);
    }

    private Line line(long start, long length, boolean isComplete) {
        String text = Utf8Text.withoutMark(new String(line, 0, (int) Math.min(length, line.length), UTF_8));
        return new Line(text, start, ++number, isComplete, length > line.length);
    }

    private boolean fill() throws IOException {
        if (position < limit) return true;
        // If the file grew now, the rest of an incomplete line would look like a line of its own.
        if (hasEnded) return false;
        position = 0;
        limit = Math.max(0, in.read(buffer));
        hasEnded = limit == 0;
        return limit > 0;
    }

    /// Goes forward to a line that was read before, or to the end of the input if that comes first.
    void skipTo(long lineOffset, long lineNumber) throws IOException {
        followsCarriageReturn = false;
        number = lineNumber - 1;
        while (offset < lineOffset && fill()) {
            int buffered = (int) Math.min(limit - position, lineOffset - offset);
            position += buffered;
            offset += buffered;
            if (offset < lineOffset) offset += in.skip(lineOffset - offset);
        }
    }
}
