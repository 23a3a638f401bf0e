package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import moldau.analytics.collect.Anonymizer;
import moldau.analytics.collect.PageAddress;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.collect.TrustedProxies;
import moldau.analytics.logs.LineInput.Line;
import tools.jackson.core.io.JsonStringEncoder;

/// Reads the lines of an access log that are not in the topic yet.
///
/// A log is recognized by its first request. It can therefore be read again after it has grown, or after it was rotated
/// and compressed, and no line counts twice.
public final class LogImport implements AutoCloseable {
    private static final int LINES_PER_TRANSACTION = 20_000;
    /// A file with no request among so many lines is not an access log.
    private static final int LEADING_LINES_MAX = 100;

    /// Where page views go, and how they are made.
    ///
    /// @param positions the compacted topic that holds how far each log has been read
    public record Target(Map<String, String> connection, String events, String positions, TrackedSites sites,
            TrustedProxies proxies, Anonymizer anonymizer) {}

    /// @param site of the lines that name no virtual host; null if they are not expected
    public record Source(Path file, String site) {}

    private final Target target;
    private final Source source;
    private LogCheckpoint checkpoint;
    private String identity = "";

    public LogImport(Target target, Source source) {
        this.target = target;
        this.source = source;
    }

    /// Imports the whole file, which may be compressed with gzip or be a pipe.
    public static ImportSummary run(Target target, Source source) throws IOException {
        try (var log = new LogImport(target, source); var file = new FileInputStream(source.file.toFile())) {
            return log.read(unpacked(file), false);
        }
    }

    private static InputStream unpacked(InputStream file) throws IOException {
        var in = new PushbackInputStream(file, 2);
        byte[] magic = in.readNBytes(2);
        in.unread(magic);
        String start = HexFormat.of().formatHex(magic);
        if (start.equals("fffe") || start.equals("feff")) {
            throw new IOException("the file is in UTF-16. Convert it first: iconv -f UTF-16 -t UTF-8");
        }
        return start.equals("1f8b") ? new GZIPInputStream(new BufferedInputStream(in), 64 << 10) : in;
    }

    /// @param in the log from its start
    /// @param isGrowing whether the server may still be writing the last line
    /// @throws IOException if the input is no access log, or differs from what was imported under its identity
    ImportSummary read(InputStream in, boolean isGrowing) throws IOException {
        var summary = new ImportSummary();
        var input = new LineInput(in);
        List<Line> pending = leadingLines(input, isGrowing);
        if (pending.isEmpty()) return summary;
        open(pending.getLast());
        LogCheckpoint.Mark mark = checkpoint.mark();
        if (mark != null) {
            summary.importedBefore = mark.number();
            if (!resume(input, pending.getLast(), mark)) return summary;
            pending.clear();
        }
        Line uncommitted = null;
        for (Line line; (line = pending.isEmpty() ? input.next() : pending.removeFirst()) != null; ) {
            if (!line.isComplete() && (isGrowing || !isWhole(line, summary))) break;
            if (line.text().isBlank()) continue;
            send(line, summary);
            if (pending.isEmpty()) checkpoint.pass(line);
            uncommitted = line;
            // The mark must not lie before the first request, where `resume` starts to look for it.
            boolean isDue = checkpoint.isFull() || line.number() - committedLines() >= LINES_PER_TRANSACTION;
            if (pending.isEmpty() && isDue) {
                checkpoint.commit(line);
                uncommitted = null;
            }
        }
        if (uncommitted != null) checkpoint.commit(uncommitted);
        return summary;
    }

    private long committedLines() {
        return checkpoint.mark() == null ? 0 : checkpoint.mark().number();
    }

    /// Returns the lines up to the first request, or none if the log is still empty.
    private static List<Line> leadingLines(LineInput input, boolean isGrowing) throws IOException {
        var lines = new ArrayList<Line>();
        String problem = null;
        for (Line line; lines.size() < LEADING_LINES_MAX && (line = input.next()) != null; ) {
            if (isGrowing && !line.isComplete()) break;
            if (line.text().isBlank()) continue;
            lines.add(line);
            try {
                AccessLogLine.parse(line.text());
                return lines;
            } catch (IllegalArgumentException e) {
                if (problem == null) problem = "line " + line.number() + ": " + e.getMessage();
            }
        }
        if (problem != null) throw new IOException("this is not an access log of nginx or Apache httpd; " + problem);
        return lines;
    }

    private void open(Line firstRequest) {
        // The logs of two sites can start with the same line, such as that of a health check.
        AccessLogLine line = AccessLogLine.parse(firstRequest.text());
        // The digest is stored, and there are few enough addresses to try them all.
        String text = firstRequest.text().strip().replace(line.address(), "");
        for (String each : line.forwardedFor()) text = text.replace(each, "");
        String found = digest((line.host().isEmpty() ? source.site : "") + " " + text);
        if (found.equals(identity)) return;
        close();
        checkpoint = new LogCheckpoint(target, found);
        identity = found;
    }

    private static String digest(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /// Goes past the last line that was imported.
    ///
    /// @return false if the input ends before that line, as an older copy of the log does
    private static boolean resume(LineInput input, Line firstRequest, LogCheckpoint.Mark mark) throws IOException {
        Line last = firstRequest;
        // A shorter file never comes to the mark, so only the landmarks tell another server's log from an older copy.
        for (Landmark each : mark.landmarks()) {
            last = advance(input, last, each.offset(), each.number());
            if (last == null) return false;
            if (each.matches(last)) continue;
            // A copy can end within a line.
            if (!last.isComplete()) return false;
            throw anotherLog(each.number());
        }
        last = advance(input, last, mark.offset(), mark.number());
        if (last == null) return false;
        if (last.checksum() == mark.checksum()) return true;
        throw anotherLog(mark.number());
    }

    /// @return null if the input ends before that offset
    private static Line advance(LineInput input, Line current, long offset, long number) throws IOException {
        if (offset <= current.offset()) return current;
        input.skipTo(offset, number);
        return input.next();
    }

    private static IOException anotherLog(long line) {
        return new IOException("a log with the same first request was imported, but this file differs from it in line "
                + line + ". If it is another server's log, remove the requests that both begin with");
    }

    /// A last line without a line break may have been cut. It is left for a later import unless it can be parsed.
    private static boolean isWhole(Line line, ImportSummary summary) {
        try {
            AccessLogLine.parse(line.text());
            return true;
        } catch (IllegalArgumentException e) {
            if (!line.text().isBlank()) countUnreadable(line, "it is incomplete", summary);
            return false;
        }
    }

    private static String countUnreadable(Line line, String reason, ImportSummary summary) {
        String problem = "line " + line.number() + ": " + reason;
        if (summary.unreadable++ == 0) summary.firstProblem = problem;
        return problem;
    }

    private void send(Line line, ImportSummary summary) throws IOException {
        AccessLogLine request;
        try {
            request = AccessLogLine.parse(line.text());
        } catch (IllegalArgumentException e) {
            // This record is no page view, so the program counts it and makes it a dead letter. It names the line but
            // does not quote it, because the line may hold an address.
            var json = new StringBuilder("{\"unreadable\":\"");
            JsonStringEncoder.getInstance()
                    .quoteAsString(source.file + ", " + countUnreadable(line, e.getMessage(), summary), json);
            checkpoint.add(identity, json.append("\"}").toString().getBytes(UTF_8));
            return;
        }
        if (request.host().isEmpty() && source.site == null) {
            throw new IOException("line " + line.number() + " names no virtual host, and there are several sites."
                    + " Write the file as SITE=FILE");
        }
        String site = request.host().isEmpty() ? source.site : target.sites.find(request.host());
        if (site == null) summary.otherSites++;
        else if (request.isPageView()) send(site, request, summary);
        else summary.otherRequests++;
    }

    private void send(String site, AccessLogLine request, ImportSummary summary) {
        var page = new PageAddress(request.host(), request.page().path(), request.page().query());
        Anonymizer.Identified event = target.anonymizer.anonymize(new Anonymizer.PageRequest(site, request.atMs(), page,
                request.referrer(), target.proxies.client(request.address(), request.forwardedFor()),
                request.userAgent(), "", "", 0));
        checkpoint.add(event.visitor(), event.view().json());
        if (event.view().isBot()) summary.bots++;
        else summary.pageViews++;
        summary.earliestMs = Math.min(summary.earliestMs, request.atMs());
    }

    /// Drops what has not been committed. The next [#read] continues from the committed position.
    @Override
    public void close() {
        if (checkpoint != null) checkpoint.close();
        checkpoint = null;
        identity = "";
    }
}
