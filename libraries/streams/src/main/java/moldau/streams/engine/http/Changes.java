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
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.streams.engine.store.Meaning;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;

/// Pushes the changes of a store to one who listens, as server-sent events. They come from the store's
/// changelog, so it does not matter where its tasks run, nor whether they move.
///
/// The id of an event says how far the changelog has been read; a listener that comes back with it
/// goes on from there.
final class Changes {
    private static final Duration POLL = Duration.ofMillis(500);
    /// Whoever has gone is noticed at the latest then.
    private static final long BEAT_NANOS = 10_000_000_000L;
    private static final byte[] BEAT = {':', '\n', '\n'};

    private final Response response;
    private final Consumer reader;
    private final Map<TopicPartition, Long> next = new TreeMap<>();

    /// @param changelog partitions to read
    /// @param lastId of the event that the listener had last; null for a new one
    Changes(Response response, Consumer reader, List<TopicPartition> changelog, String lastId) {
        this.response = response;
        this.reader = reader;
        reader.assign(changelog);
        List<Long> known = offsets(lastId);
        if (known.size() == changelog.size()) {
            for (int i = 0; i < known.size(); i++) next.put(changelog.get(i), known.get(i));
        } else {
            next.putAll(reader.endOffsets(changelog));
        }
        next.forEach(reader::seek);
    }

    private static List<Long> offsets(String id) {
        if (id == null || !id.matches("\\d{1,18}(-\\d{1,18})*")) return List.of();
        return Arrays.stream(id.split("-")).map(Long::valueOf).toList();
    }

    /// What there is now comes before what changes: a change in between comes twice.
    void tell(byte[] rows) throws IOException {
        send("event: now\ndata: ", rows);
    }

    /// Returns when the instance ends, and throws when the listener has gone.
    ///
    /// @param key whose changes are wanted, as its store serializes it; null for all
    void follow(Meaning<?, ?> meaning, byte[] key, BooleanSupplier isEnding) throws IOException {
        write(BEAT);
        long toldNanos = System.nanoTime();
        while (!isEnding.getAsBoolean()) {
            for (Received each : reader.poll(POLL)) {
                next.put(new TopicPartition(each.topic(), each.partition()), each.offset() + 1);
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
        write((id + "\n" + before + new String(json, StandardCharsets.UTF_8) + "\n\n")
                .getBytes(StandardCharsets.UTF_8));
    }

    private void write(byte[] bytes) throws IOException {
        Content.Sink.write(response, false, ByteBuffer.wrap(bytes));
    }
}
