package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.zip.CRC32C;
import moldau.analytics.logs.LineInput.Line;

/// The fingerprint of a line, which distinguishes logs that begin alike. One is stored for each of a log's first lines,
/// and then whenever the line count has doubled.
///
/// @param check only 16 bits of the line's checksum, which are too few to recover an address from
/// @param request a checksum without the addresses, which also matches a copy in which they are masked
record LineFingerprint(long offset, long number, long check, long request) {
    static final long NO_REQUEST = -1;
    static final int EVERY_LINE_UNTIL = 32;
    private static final long CHECK_MASK = 0xffff;

    LineFingerprint {
        check &= CHECK_MASK;
    }

    static LineFingerprint of(Line line) {
        return new LineFingerprint(line.offset(), line.number(), line.checksum(), requestOf(line));
    }

    private static long requestOf(Line line) {
        try {
            AccessLogLine request = AccessLogLine.parse(line.text());
            var checksum = new CRC32C();
            checksum.update((request.atMs() + " " + request.page().path() + " " + request.userAgent()).getBytes(UTF_8));
            return checksum.getValue();
        } catch (IllegalArgumentException _) {
            return NO_REQUEST;
        }
    }

    static LineFingerprint parse(String text) {
        String[] parts = text.split(":");
        return new LineFingerprint(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]),
                parts.length > 3 ? Long.parseLong(parts[3]) : NO_REQUEST);
    }

    boolean matches(Line line) {
        return (line.checksum() & CHECK_MASK) == check;
    }

    String text() {
        return offset + ":" + number + ":" + check + ":" + request;
    }
}
