package moldau.streams.engine.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import moldau.base.Digits;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.streams.engine.store.StoreCodec;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;

/// Streams the changes of a store to an HTTP client as server-sent events. They are read from the store's changelog, so
/// it does not matter where its tasks run or whether they move.
///
/// An event's id holds the changelog offsets, so that a client that reconnects with it resumes from there.
final class ChangeStream {
    private static final Duration POLL = Duration.ofMillis(500);
    /// The interval of keep-alive messages, whose failure reveals that a client has disconnected.
    private static final long BEAT_NANOS = 10_000_000_000L;
    private static final byte[] BEAT = {':', '\n', '\n'};

    private final Response response;
    private final Consumer reader;
    private final Map<TopicPartition, Long> next = new TreeMap<>();
    private final boolean isResumed;

    /// @param changelog the partitions to read
    /// @param lastId the client's `Last-Event-ID`; null for a new client
    ChangeStream(Response response, Consumer reader, List<TopicPartition> changelog, String lastId) {
        this.response = response;
        this.reader = reader;
        reader.assign(changelog);
        List<Long> known = offsets(lastId);
        next.putAll(reader.endOffsets(changelog));
        List<TopicPartition> inOrder = List.copyOf(next.keySet());
        isResumed = known.size() == inOrder.size()
                && IntStream.range(0, known.size()).allMatch(i -> known.get(i) <= next.get(inOrder.get(i)));
        if (isResumed) for (int i = 0; i < known.size(); i++) next.put(inOrder.get(i), known.get(i));
        next.forEach(reader::seek);
    }

    /// False for a new listener, and for one whose id does not fit the changelog, as after a reset of the application
    /// or with more partitions. Either needs the current rows.
    boolean isResumed() {
        return isResumed;
    }

    /// Returns the final event for an event stream that is temporarily unavailable.
    static byte[] failure(byte[] json) {
        return event("event: failure\ndata: ", json);
    }

    /// Formats an event on one line, because a line break would end its data. In JSON, a space can replace any line
    /// break.
    private static byte[] event(String before, byte[] json) {
        String line = new String(json, StandardCharsets.UTF_8).replace('\n', ' ').replace('\r', ' ');
        return (before + line + "\n\n").getBytes(StandardCharsets.UTF_8);
    }

    private static List<Long> offsets(String id) {
        if (id == null || !id.matches(Digits.LONG + "(-" + Digits.LONG + ")*")) return List.of();
        return Arrays.stream(id.split("-")).map(Long::valueOf).toList();
    }

    /// Sends the current rows, before any changes. A change made while the rows were read may be delivered twice.
    void tell(byte[] rows) throws IOException {
        send("event: now\ndata: ", rows);
    }

    /// Streams changes until the instance shuts down. Throws if the client disconnects.
    ///
    /// @param key the serialized key whose changes to send; null for all keys
    void follow(StoreCodec<?, ?> meaning, byte[] key, BooleanSupplier isEnding) throws IOException {
        write(BEAT);
        long toldNanos = System.nanoTime();
        while (!isEnding.getAsBoolean()) {
            for (Received each : reader.poll(POLL)) {
                next.put(new TopicPartition(each.topic(), each.partition()), each.offset() + 1);
                // A source topic that serves as the changelog may have records without keys, which the table has
                // skipped.
                if (each.key() == null) continue;
                StoreRow row = new StoreRow(meaning.loggedKey(each.key()), meaning.loggedValue(each.value()),
                        each.timestampMs());
                if (key != null && !Arrays.equals(key, meaning.keyBytes(RowJson.plain(row.key())))) continue;
                send("data: ", RowJson.written(json -> RowJson.write(json, row, meaning)));
                toldNanos = System.nanoTime();
            }
            if (System.nanoTime() - toldNanos < BEAT_NANOS) continue;
            write(BEAT);
            toldNanos = System.nanoTime();
        }
    }

    private void send(String before, byte[] json) throws IOException {
        StringBuilder id = new StringBuilder("id: ");
        for (long each : next.values()) id.append(id.length() > 4 ? "-" : "").append(each);
        write(event(id + "\n" + before, json));
    }

    private void write(byte[] bytes) throws IOException {
        Content.Sink.write(response, false, ByteBuffer.wrap(bytes));
    }
}
