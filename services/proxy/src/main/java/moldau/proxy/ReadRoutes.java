package moldau.proxy;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.http.Call;
import moldau.http.RecordReader.Read;
import moldau.http.RecordTooLarge;
import moldau.http.Refusal;
import moldau.records.condition.Where;
import moldau.records.format.JsonSpelling;
import moldau.records.json.PlainJson;

/// Reads that need no consumer instance: a page from an offset, and server-sent events.
final class ReadRoutes {
    static final String EVENT_STREAM = "text/event-stream";

    private static final int LIMIT_MAX = 10_000;
    private static final Duration LOOK = Duration.ofMillis(100);
    /// A page ends after this time, however few records have matched. The caller goes on with its cursor.
    private static final long SCAN_NANOS = Duration.ofSeconds(20).toNanos();
    /// The keep-alive interval of an event stream. Only a write reveals that a client has disconnected.
    private static final long BEAT_NANOS = Duration.ofSeconds(3).toNanos();

    private final ReaderSlots slots;
    private final RestingReadings resting;
    private final BooleanSupplier isClosed;

    ReadRoutes(ReaderSlots slots, RestingReadings resting, BooleanSupplier isClosed) {
        this.slots = slots;
        this.resting = resting;
        this.isClosed = isClosed;
    }

    /// The consumer is given up before the page is sent, so a caller who reads slowly holds only the page.
    void page(ProxyCall call) throws IOException {
        Call http = call.http();
        var query = Query.of(call);
        long limit = http.number("limit", 100, 1, LIMIT_MAX);
        Duration timeout = call.timeout(0);
        try (var page = new ResponsePage(http.memory())) {
            String behind = read(call, query.partitions, TopicReading::cursor, reading -> {
                collect(reading, new Filling(reading, query.writer(call, reading), page, limit), timeout);
                long unread = query.where == null ? 0 : query.where.unread().corruptCount();
                return ",\"next\":\"" + reading.cursor() + "\",\"end\":" + reading.isAtEnd()
                        + (reading.heldBack() == 0 ? "" : ",\"held_back\":" + reading.heldBack())
                        + (unread == 0 ? "" : ",\"unreadable\":" + unread) + "}";
            });
            page.send(http, ProxyCall.JSON, "{\"records\":", behind);
        }
    }

    /// The read of one partition in API v1.
    void messages(ProxyCall call) throws IOException {
        Call http = call.http();
        EmbeddedFormat format = Objects.requireNonNullElse(
                EmbeddedFormat.inHeader(http.header("Accept"), ProxyError.WRONG_FORMAT), EmbeddedFormat.BINARY);
        long limit = http.number("count", 1, 1, LIMIT_MAX);
        try (var page = new ResponsePage(http.memory())) {
            var partition = new TopicPartition(call.topic(), call.partition());
            String behind = read(call, "" + partition.partition(), it -> "" + it.next(partition), reading -> {
                var json = new RecordJson(call, format, JsonSpelling.STANDARD, reading::need);
                collect(reading, new Filling(reading, read -> json.of(read.whole(), 0), page, limit), Duration.ZERO);
                return "";
            });
            page.send(http, format.mediaType(), "", behind);
        }
    }

    /// Reads one page, and keeps the reading for the next.
    ///
    /// @param nextOffset gives the `offset` with which the caller will ask for the next page
    /// @param reader fills the page, and returns the text behind its records
    private String read(ProxyCall call, String partitions, Function<TopicReading, String> nextOffset,
            Function<TopicReading, String> reader) {
        try (var _ = slots.take(call.caller().user())) {
            TopicReading reading = resting.open(call, partitions, call.http().query("offset", "earliest"));
            String behind;
            try {
                behind = reader.apply(reading);
            } catch (RuntimeException | Error e) {
                reading.close();
                throw e;
            }
            resting.keep(call, partitions, nextOffset.apply(reading), reading);
            return behind;
        }
    }

    /// The query parameters that page reads and event streams share. Each is null if the request does not give it.
    private record Query(String partitions, EmbeddedFormat format, Where where) {
        static Query of(ProxyCall call) {
            String condition = call.http().query("where", "");
            return new Query(call.http().query("partition", null), RecordJson.queriedFormat(call),
                    condition.isBlank() ? null : Where.parse(condition));
        }

        /// Gives a record's JSON, or null if it does not match. Nobody knows whether a record that is too large would
        /// match, so it is always reported.
        Function<Read, byte[]> writer(ProxyCall call, TopicReading reading) {
            var json = new RecordJson(call, format, JsonSpelling.PLAIN, reading::need);
            return read -> {
                try {
                    Received record = read.whole();
                    return where == null || where.matches(json.searchable(record)) ? json.of(record, 0) : null;
                } catch (RecordTooLarge e) {
                    Received record = read.record();
                    return RecordJson.withoutContent(new TopicPartition(record.topic(), record.partition()),
                            record.offset(), record.timestampMs(), 0, e.getMessage());
                }
            };
        }
    }

    /// Puts the records of a reading into a page, until that is full.
    private static final class Filling implements Consumer<Read> {
        private final TopicReading reading;
        private final Function<Read, byte[]> writer;
        private final ResponsePage page;
        private final long limit;
        private boolean isFull;

        Filling(TopicReading reading, Function<Read, byte[]> writer, ResponsePage page, long limit) {
            this.reading = reading;
            this.writer = writer;
            this.page = page;
            this.limit = limit;
        }

        @Override
        public void accept(Read read) {
            if (isFull) return;
            byte[] json = writer.apply(read);
            boolean fits = json == null || page.add(json);
            if (fits) reading.pass(read.record());
            isFull = !fits || page.size() == limit || page.bytes() >= ResponsePage.BYTES_MAX;
            if (isFull) reading.endPoll();
        }
    }

    /// @param timeout how long to wait at the end of the topic for a first record
    private void collect(TopicReading reading, Filling filling, Duration timeout) {
        ResponsePage page = filling.page;
        long beganNanos = System.nanoTime();
        while (!filling.isFull && !isClosed.getAsBoolean()) {
            long nanos = System.nanoTime() - beganNanos;
            boolean waits = !reading.isAtEnd() || page.isEmpty() && nanos < timeout.toNanos();
            if (nanos > Math.max(SCAN_NANOS, timeout.toNanos()) || !waits && page.isEmpty()) return;
            try {
                if (!reading.poll(waits ? LOOK : Duration.ZERO, filling) && !waits) return;
            } catch (ProxyError | Refusal | RecordTooLarge e) {
                // The records before the failing one are returned first. The next request then gets the error.
                if (page.isEmpty()) throw e;
                return;
            }
        }
    }

    /// Writing blocks while the client does not read, and nothing more is fetched in that time.
    void events(ProxyCall call) throws IOException {
        Call http = call.http();
        var query = Query.of(call);
        String resumed = lastEventId(http);
        String from = resumed == null ? http.query("offset", "latest") : resumed;
        try (var _ = slots.take(call.caller().user());
                var reading = new TopicReading(call, query.partitions, from)) {
            // This header keeps nginx from holding events back.
            OutputStream out = new BufferedOutputStream(http.with("X-Accel-Buffering", "no").stream(EVENT_STREAM),
                    ProxyCall.READ_BYTES);
            try {
                stream(http, reading, query.writer(call, reading), out);
            } catch (RuntimeException e) {
                ProxyError error = ProxyError.of(e);
                if (error == null) throw e;
                out.write(failureEvent(error, reading.cursor()));
            }
            out.close();
        }
    }

    /// Returns null unless the client resumes a stream.
    static String lastEventId(Call http) {
        String id = http.header("Last-Event-ID");
        return id == null || id.isEmpty() ? null : id;
    }

    /// Encodes an error as an event. It has an id, because by the HTML standard a client loses its position if the
    /// first event of a response has none.
    ///
    /// @param cursor null if the client has no position yet
    static byte[] failureEvent(ProxyError error, String cursor) {
        String data = PlainJson.write(PlainJson.object("error_code", error.code(), "message", error.getMessage()));
        return bytes("event: failure\ndata: " + data + (cursor == null ? "" : "\nid: " + cursor) + "\n\n");
    }

    private void stream(Call http, TopicReading reading, Function<Read, byte[]> writer, OutputStream out)
            throws IOException {
        long beatNanos = System.nanoTime();
        boolean hasUnsent = false;
        while (!isClosed.getAsBoolean()) {
            http.checkCredential();
            if (System.nanoTime() - beatNanos >= 0) {
                // An id without data is no event for the page, but the browser resumes from it.
                out.write(bytes("id: " + reading.cursor() + "\n\n"));
                out.flush();
                beatNanos = System.nanoTime() + BEAT_NANOS;
            }
            boolean hasCome = poll(http, reading, hasUnsent ? Duration.ZERO : Duration.ofMillis(500), read -> {
                http.checkCredential();
                byte[] data = writer.apply(read);
                reading.pass(read.record());
                if (data != null) writeEvent(out, data, reading.cursor());
            });
            if (hasUnsent && !hasCome) out.flush();
            hasUnsent = hasCome;
        }
    }

    private static void writeEvent(OutputStream out, byte[] data, String cursor) {
        try {
            out.write(bytes("data: "));
            out.write(data);
            // The id comes last, because some clients resume from it even if the rest of its event has not arrived.
            out.write(bytes("\nid: " + cursor + "\n\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A credential can end during the wait. The caller then hears that, and not how a broker has refused the reader.
    private static boolean poll(Call http, TopicReading reading, Duration wait, Consumer<Read> taker) {
        try {
            return reading.poll(wait, taker);
        } catch (Refused e) {
            http.checkCredential();
            throw e;
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
