package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.analytics.logs.LineInput.Line;

/// The first lines of a log, which identify it among the imported logs. They are kept in memory, because a pipe cannot
/// be read twice.
final class LogHead {
    private static final int LINES_MAX = 1_024;
    private static final int CHARS_MAX = 2 << 20;
    /// A file with no request among so many lines is not an access log.
    private static final int LEADING_LINES_MAX = 100;
    /// A log that shares this many non-bot requests with an imported log is a copy. Different servers share only health
    /// checks.
    private static final int SHARED_REQUESTS_MAX = 8;
    /// After the first differing line, this many shared requests are enough to mark a copy.
    private static final int SHARED_LATER_REQUESTS_MAX = 3;
    /// A log whose requests match an imported log's for this many pages, ignoring addresses, is a copy. Simultaneous
    /// health checks of two servers request fewer pages.
    private static final int SHARED_PAGES_MAX = 3;

    /// The non-blank lines, by line number.
    private final TreeMap<Long, Line> lines = new TreeMap<>();
    private Line firstRequest;

    private LogHead() {}

    /// @param isGrowing whether the server may still be writing the last line
    /// @return null if the log is still empty
    /// @throws IOException if the input is no access log
    static LogHead read(LineInput input, boolean isGrowing) throws IOException {
        var head = new LogHead();
        String problem = null;
        long chars = 0;
        for (Line line; head.wantsMore(chars) && (line = input.next()) != null; ) {
            if (isGrowing && !line.isComplete()) break;
            if (line.text().isBlank()) continue;
            head.lines.put(line.number(), line);
            chars += line.text().length();
            if (head.firstRequest != null) continue;
            try {
                AccessLogLine.parse(line.text());
                head.firstRequest = line;
            } catch (IllegalArgumentException e) {
                if (problem == null) problem = "line " + line.number() + ": " + e.getMessage();
            }
        }
        if (head.firstRequest != null) return head;
        if (problem == null) return null;
        throw new IOException("this is not an access log of nginx, Apache httpd or Caddy; " + problem);
    }

    private boolean wantsMore(long chars) {
        return firstRequest == null ? lines.size() < LEADING_LINES_MAX : lines.size() < LINES_MAX && chars < CHARS_MAX;
    }

    AccessLogLine firstRequest() {
        return AccessLogLine.parse(firstRequest.text());
    }

    Line last() {
        return lines.lastEntry().getValue();
    }

    List<Line> after(long number) {
        return List.copyOf(lines.tailMap(number, false).values());
    }

    /// A digest of the first request, which all logs that begin with it share.
    ///
    /// @param site counts if the request names no host, because the logs of two sites can begin with one health check
    String digest(String site) {
        AccessLogLine line = firstRequest();
        // IP addresses are left out, because the digest is stored and they could be recovered from it by brute force.
        String text = firstRequest.text().strip().replace(line.address(), "");
        for (String each : line.forwardedFor()) text = text.replace(each, "");
        try {
            byte[] bytes = ((line.host().isEmpty() ? site : "") + " " + text).getBytes(UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /// Returns whether this is a different log from an imported one with the same first request.
    ///
    /// @param mark the imported log's position, or null if there is none
    /// @throws IOException if this is an edited copy of that log, which would be counted twice
    boolean differsFrom(LogCheckpoint.Mark mark) throws IOException {
        if (mark == null) return false;
        for (LineFingerprint each : mark.withLastLine()) {
            Line line = lines.get(each.number());
            // A copy can end early, and within a line.
            if (each.number() > last().number() || line != null && !line.isComplete()) return false;
            if (line != null && mark.matches(each, line)) continue;
            // Release 0.4.0 stored only a log's last line, which cannot tell another log from an edited copy.
            boolean isStartKnown = !mark.landmarks().isEmpty()
                    && mark.landmarks().getFirst().number() <= LineFingerprint.EVERY_LINE_UNTIL;
            boolean isCopy = !isStartKnown || sharesRequests(mark, each.number()) || hasOtherAddresses(mark);
            if (isCopy) throw editedCopy(each.number());
            return true;
        }
        return false;
    }

    private boolean sharesRequests(LogCheckpoint.Mark mark, long firstDifference) {
        Set<Long> known = mark.withLastLine().stream().map(LineFingerprint::check).collect(Collectors.toSet());
        List<Line> ofPeople = lines.values().stream().limit(2L * LineFingerprint.EVERY_LINE_UNTIL)
                .filter(LogHead::isByPerson).toList();
        List<Long> all = checks(ofPeople, 0);
        List<Long> later = checks(ofPeople, firstDifference);
        long sharedLater = later.stream().filter(known::contains).count();
        return all.stream().filter(known::contains).count() >= SHARED_REQUESTS_MAX
                || sharedLater > 0 && sharedLater >= Math.min(later.size(), SHARED_LATER_REQUESTS_MAX);
    }

    /// Returns whether this is the imported log with masked addresses. Many sites mask them on rotation, which changes
    /// every line.
    private boolean hasOtherAddresses(LogCheckpoint.Mark mark) {
        Set<Long> known = mark.landmarks().stream().map(LineFingerprint::request).collect(Collectors.toSet());
        return lines.values().stream()
                .filter(each -> isByPerson(each) && known.contains(LineFingerprint.of(each).request()))
                .map(each -> AccessLogLine.parse(each.text()).page().path()).distinct().count() >= SHARED_PAGES_MAX;
    }

    private static List<Long> checks(List<Line> lines, long from) {
        return lines.stream().filter(each -> each.number() >= from).map(each -> LineFingerprint.of(each).check())
                .distinct().toList();
    }

    private static boolean isByPerson(Line line) {
        try {
            return !AccessLogLine.parse(line.text()).isByBot();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    static IOException editedCopy(long line) {
        return new IOException("the file begins like a log that was imported, but differs from it in line " + line
                + ". An edited copy would count twice. If it is another server's log, remove the requests that both"
                + " begin with");
    }
}
