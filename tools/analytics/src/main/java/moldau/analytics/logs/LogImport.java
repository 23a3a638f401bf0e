package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import moldau.analytics.collect.Anonymizer;
import moldau.analytics.collect.PageAddress;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.collect.TrustedProxies;
import moldau.analytics.logs.LineInput.Line;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;
import tools.jackson.core.io.JsonStringEncoder;

/// Reads the lines of an access log that are not in the topic yet.
///
/// A log is recognized by its [LogHead]. It can therefore be read again after it has grown, or after it was rotated and
/// compressed, and no line counts twice.
public final class LogImport implements AutoCloseable {
    private static final int LINES_PER_TRANSACTION = 20_000;
    /// Enough of a file to recognize gzip and UTF-16.
    private static final int EXAMINED_BYTES = 64;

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
    /// The digest of the log that the open checkpoint belongs to.
    private String digest = "";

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
        var in = new PushbackInputStream(file, EXAMINED_BYTES);
        byte[] start = in.readNBytes(EXAMINED_BYTES);
        in.unread(start);
        if (Utf8Text.isUtf16(start)) throw new IOException("the file " + Utf8Text.UTF_16_REFUSAL);
        boolean isGzip = HexFormat.of().formatHex(start).startsWith("1f8b");
        return isGzip ? new GZIPInputStream(new BufferedInputStream(in), 64 << 10) : in;
    }

    /// @param in the log from its start
    /// @param isGrowing whether the server may still be writing the last line
    /// @throws IOException if the input is no access log, or is an edited copy of one that was imported
    ImportSummary read(InputStream in, boolean isGrowing) throws IOException {
        var summary = new ImportSummary();
        var input = new LineInput(in);
        LogHead head = LogHead.read(input, isGrowing);
        if (head == null) return summary;
        open(head);
        summary.importedBefore = committedLines();
        if (committedLines() > head.last().number() && !resume(input, head.last(), isGrowing)) {
            summary.isOlderCopy = true;
            return summary;
        }
        var pending = new ArrayDeque<>(head.after(committedLines()));
        Line uncommitted = null;
        for (Line line; (line = pending.isEmpty() ? input.next() : pending.removeFirst()) != null; ) {
            if (!line.isComplete() && (isGrowing || !isWhole(line, head, summary))) break;
            if (line.text().isBlank()) continue;
            send(line, summary);
            checkpoint.pass(line);
            uncommitted = line;
            if (checkpoint.isFull() || line.number() - committedLines() >= LINES_PER_TRANSACTION) {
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

    /// Servers behind one load balancer can begin their logs with the same health check. Such logs share a digest, and
    /// get a number after it in the order of their import.
    private void open(LogHead head) throws IOException {
        String found = head.digest(source.site);
        if (found.equals(digest) && !head.differsFrom(checkpoint.mark())) return;
        close();
        // The positions are only read here, because opening another log's checkpoint would fence its importer.
        Map<String, LogCheckpoint.Mark> known = LogPositions.read(target, found);
        for (int number = 1; ; number++) {
            String id = number == 1 ? found : found + "-" + number;
            if (head.differsFrom(known.get(id))) continue;
            checkpoint = new LogCheckpoint(target, id);
            // Another process may have imported a log under this id in the meantime.
            if (!head.differsFrom(checkpoint.mark())) break;
            close();
        }
        digest = found;
    }

    /// Goes past the last line that was imported.
    ///
    /// @param current the last line that was read
    /// @return false if the input ends before that line, as an older copy of the log does
    private boolean resume(LineInput input, Line current, boolean isGrowing) throws IOException {
        Line line = current;
        for (LineFingerprint each : checkpoint.mark().withLastLine()) {
            if (each.number() <= line.number()) continue;
            // A followed log is read every second, so it is skipped by byte offset. A copy may have other line endings,
            // so its lines are counted.
            if (isGrowing) input.skipTo(each.offset(), each.number());
            do {
                line = input.next();
            } while (line != null && line.number() < each.number());
            if (line != null && checkpoint.mark().matches(each, line)) continue;
            if (line == null || !line.isComplete()) return false;
            throw LogHead.editedCopy(each.number());
        }
        return true;
    }

    /// A last line without a line break may have been cut. It is left for a later import unless it has all fields.
    private static boolean isWhole(Line line, LogHead head, ImportSummary summary) {
        if (line.text().isBlank()) return false;
        boolean isWhole;
        try {
            isWhole = AccessLogLine.parse(line.text()).userAgent() != null || head.firstRequest().userAgent() == null;
        } catch (IllegalArgumentException _) {
            isWhole = false;
        }
        if (!isWhole) countUnreadable(line, "it is incomplete", summary);
        return isWhole;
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
            String reason = line.isCut() ? InputLimit.ACCESS_LOG_LINE.refusal("it") : e.getMessage();
            var json = new StringBuilder("{\"unreadable\":\"");
            JsonStringEncoder.getInstance()
                    .quoteAsString(source.file + ", " + countUnreadable(line, reason, summary), json);
            checkpoint.add(digest, json.append("\"}").toString().getBytes(UTF_8));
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
        var wanted = new Anonymizer.PageRequest(site, request.atMs(), page, request.referrer(),
                target.proxies.client(request.address(), request.forwardedFor()), request.userAgent(), "", "", 0);
        if (target.anonymizer.excludes(wanted)) {
            summary.excluded++;
            return;
        }
        Anonymizer.Identified event = target.anonymizer.anonymize(wanted);
        checkpoint.add(event.visitor(), event.view().fromLog().json());
        if (event.view().isBot()) summary.bots++;
        else summary.pageViews++;
        summary.earliestMs = Math.min(summary.earliestMs, request.atMs());
    }

    /// Drops what has not been committed. The next [#read] continues from the committed position.
    @Override
    public void close() {
        if (checkpoint != null) checkpoint.close();
        checkpoint = null;
        digest = "";
    }
}
