package moldau.client.parallel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.concurrent.ExecutionException;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.Producer;
import moldau.client.producer.ProducerRecord;

/// Where records go that have failed `attempts` times: their own bytes and headers, and headers that say whence and
/// why, named as those of a share group's dead letters.
record DeadLetterTopic(Producer<byte[], byte[]> producer, String name, int attempts) {
    private static final String HEADER = "__dlq.errors.";
    /// An exception may quote the whole record, which would make the letter too large to be sent.
    private static final int MESSAGE_CHARS_MAX = 1000;

    /// Returns when the broker has the letter. Its time is now, lest retention take an old record at once.
    void send(ConsumerRecord<byte[], byte[]> record, String group, Exception why)
            throws InterruptedException, ExecutionException {
        var letter = new ProducerRecord<>(name, record.key(), record.value());
        record.headers().forEach(letter.headers()::add);
        String message = why.toString();
        add(letter, "topic", record.topic());
        add(letter, "partition", record.partition());
        add(letter, "offset", record.offset());
        add(letter, "group", group);
        add(letter, "delivery.count", attempts);
        add(letter, "message", message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX)));
        producer.send(letter).get();
    }

    private static void add(ProducerRecord<byte[], byte[]> letter, String header, Object value) {
        letter.headers().add(HEADER + header, value.toString().getBytes(UTF_8));
    }
}
