package moldau.proxy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import moldau.client.Received;
import moldau.http.Call;
import moldau.registry.json.PlainJson;
import moldau.registry.record.Where;

/// Reads that need no consumer instance: a page from an offset, and server-sent events.
final class ReadRoutes {
    private static final int LIMIT_MAX = 10_000;
    private static final Duration LOOK = Duration.ofMillis(100);
    /// A page ends after this time, however few records have matched. The caller goes on with its cursor.
    private static final long SCAN_NANOS = Duration.ofSeconds(20).toNanos();
    /// Writing is the only way to find out that a client has gone.
    private static final long BEAT_NANOS = Duration.ofSeconds(3).toNanos();
    private static final int EVENTS_BYTES = 32 << 10;

    private final ReaderSlots slots;
    private final BooleanSupplier isClosed;

    ReadRoutes(ReaderSlots slots, BooleanSupplier isClosed) {
        this.slots = slots;
        this.isClosed = isClosed;
    }

    void page(ProxyCall call) throws IOException {
        Call http = call.http();
        RecordJson json = RecordJson.asQueried(call);
        Predicate<Received> filter = filter(call, json);
        long limit = http.number("limit", 100, 1, LIMIT_MAX);
        Duration timeout = call.timeout(0);
        try (var _ = slots.take(call.caller().user());
                var reading = new TopicReading(call, http.query("partition", null), http.query("offset", "earliest"))) {
            List<byte[]> records = collect(reading, json, filter, limit, timeout);
            ProxyCall.send(http, 200, ProxyCall.JSON, RecordJson.array("{\"records\":", records,
                    ",\"next\":\"" + reading.cursor() + "\",\"end\":" + reading.isAtEnd() + "}"));
        }
    }

    /// The read of one partition in API v1.
    void messages(ProxyCall call) throws IOException {
        Call http = call.http();
        EmbeddedFormat format = Objects.requireNonNullElse(
                EmbeddedFormat.inHeader(http.header("Accept"), ProxyError.WRONG_FORMAT), EmbeddedFormat.BINARY);
        long limit = http.number("count", 1, 1, LIMIT_MAX);
        try (var _ = slots.take(call.caller().user());
                var reading = new TopicReading(call, "" + call.partition(), http.query("offset", "earliest"))) {
            List<byte[]> records = collect(reading, new RecordJson(call, format), _ -> true, limit, Duration.ZERO);
            ProxyCall.send(http, 200, format.mediaType(), RecordJson.array("", records, ""));
        }
    }

    private static Predicate<Received> filter(ProxyCall call, RecordJson json) {
        String condition = call.http().query("where", "");
        if (condition.isBlank()) return _ -> true;
        Where where = Where.parse(condition);
        return record -> where.test(json.searchable(record));
    }

    /// @param timeout how long to wait at the end of the topic for a first record
    private List<byte[]> collect(TopicReading reading, RecordJson json, Predicate<Received> filter, long limit,
            Duration timeout) {
        var records = new ArrayList<byte[]>();
        long beganNanos = System.nanoTime();
        for (long bytes = 0; records.size() < limit && bytes < ReaderSlots.PAGE_BYTES && !isClosed.getAsBoolean(); ) {
            long nanos = System.nanoTime() - beganNanos;
            boolean waits = !reading.isAtEnd() || records.isEmpty() && nanos < timeout.toNanos();
            if (nanos > Math.max(SCAN_NANOS, timeout.toNanos()) || !waits && records.isEmpty()) break;
            Received record = reading.poll(waits ? LOOK : Duration.ZERO);
            if (record == null && !waits) break;
            if (record == null) continue;
            try {
                if (filter.test(record)) {
                    records.add(json.of(record, 0));
                    bytes += records.getLast().length;
                }
            } catch (ProxyError e) {
                // The records before it are returned first. The next request then begins with the refusal.
                if (records.isEmpty()) throw e;
                break;
            }
            reading.pass(record);
        }
        return records;
    }

    /// Writing blocks while the client does not read, and nothing more is fetched in that time.
    void events(ProxyCall call) throws IOException {
        Call http = call.http();
        RecordJson json = RecordJson.asQueried(call);
        Predicate<Received> filter = filter(call, json);
        String resumed = http.header("Last-Event-ID");
        String from = resumed == null || resumed.isEmpty() ? http.query("offset", "latest") : resumed;
        try (var _ = slots.take(call.caller().user());
                var reading = new TopicReading(call, http.query("partition", null), from)) {
            // This header keeps nginx from holding events back.
            OutputStream out = http.with("X-Accel-Buffering", "no").stream("text/event-stream");
            var events = new StringBuilder();
            try {
                stream(reading, json, filter, events, out);
            } catch (RuntimeException e) {
                ProxyError error = ProxyError.of(e);
                if (error == null) throw e;
                String data = PlainJson.write(
                        PlainJson.object("error_code", error.code(), "message", error.getMessage()));
                flush(events.append("event: failure\ndata: ").append(data).append("\n\n"), out);
            }
            out.close();
        }
    }

    private void stream(TopicReading reading, RecordJson json, Predicate<Received> filter, StringBuilder events,
            OutputStream out) throws IOException {
        long beatNanos = System.nanoTime();
        while (!isClosed.getAsBoolean()) {
            if (System.nanoTime() - beatNanos >= 0) {
                // An id without data is no event for the page, but the browser resumes from it.
                flush(events.append("id: ").append(reading.cursor()).append("\n\n"), out);
                beatNanos = System.nanoTime() + BEAT_NANOS;
            }
            Received record = reading.poll(events.isEmpty() ? Duration.ofMillis(500) : Duration.ZERO);
            if (record != null) {
                byte[] data = filter.test(record) ? json.of(record, 0) : null;
                reading.pass(record);
                if (data != null) {
                    events.append("id: ").append(reading.cursor()).append("\ndata: ")
                            .append(new String(data, StandardCharsets.UTF_8)).append("\n\n");
                }
            }
            if (record == null && !events.isEmpty() || events.length() >= EVENTS_BYTES) flush(events, out);
        }
    }

    private static void flush(StringBuilder events, OutputStream out) throws IOException {
        byte[] bytes = events.toString().getBytes(StandardCharsets.UTF_8);
        events.setLength(0);
        if (events.capacity() > 4 * EVENTS_BYTES) events.trimToSize();
        out.write(bytes);
    }
}
