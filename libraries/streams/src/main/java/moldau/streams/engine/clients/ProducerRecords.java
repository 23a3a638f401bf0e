package moldau.streams.engine.clients;

import java.util.ArrayList;
import java.util.List;
import moldau.client.Event;
import moldau.client.common.header.Headers;
import moldau.client.producer.ProducerRecord;
import moldau.wire.batch.Header;

/// Converts between the plain producer's [Event] and Kafka's [ProducerRecord].
public final class ProducerRecords {
    private ProducerRecords() {}

    public static ProducerRecord<byte[], byte[]> of(Event event) {
        return new ProducerRecord<>(event.topic(), event.partition() < 0 ? null : event.partition(),
                event.timestampMs() < 0 ? null : event.timestampMs(), event.key(), event.value(), headers(event));
    }

    public static Headers headers(Event event) {
        return PolledRecords.headers(event.headers());
    }

    public static Event event(ProducerRecord<byte[], byte[]> record) {
        return new Event(record.topic(), record.partition() == null ? Event.ANY : record.partition(),
                record.timestamp() == null ? Event.NOW : record.timestamp(), record.key(), record.value(),
                plain(record.headers()));
    }

    /// @param headers null if there are none
    public static List<Header> plain(Headers headers) {
        if (headers == null) return List.of();
        List<Header> all = null;
        for (var each : headers) {
            if (all == null) all = new ArrayList<>();
            all.add(Header.of(each.key(), each.value()));
        }
        return all == null ? List.of() : all;
    }
}
