package moldau.client.parallel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.concurrent.ExecutionException;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.CorruptRecordException;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.errors.RecordBatchTooLargeException;
import moldau.client.common.errors.RecordTooLargeException;
import moldau.client.common.errors.RetriableException;
import moldau.client.common.header.Header;
import moldau.client.common.header.internals.RecordHeader;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.Producer;
import moldau.client.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The topic for records that have failed `attempts` times. A dead letter has the record's key, value and headers, plus
/// headers for its origin and error, with the same names as in a share group's dead letters.
record DeadLetterTopic(Producer<byte[], byte[]> producer, String name, int attempts) {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterTopic.class);
    private static final String HEADER = "__dlq.errors.";
    /// The error message is truncated, because it may quote the whole record and make the dead letter too large.
    private static final int MESSAGE_CHARS_MAX = 1000;

    /// Writes a dead letter, and waits for its acknowledgement. It gets the current time as its timestamp, so that
    /// retention does not delete an old record at once.
    ///
    /// If the added headers make the record too large, it is sent with only the headers for its origin, or with none of
    /// them. The record's own bytes are never cut.
    void send(ConsumerRecord<byte[], byte[]> record, String group, Exception why)
            throws InterruptedException, ExecutionException {
        String message = why.toString();
        List<Header> all = List.of(header("topic", record.topic()), header("partition", record.partition()),
                header("offset", record.offset()), header("group", group), header("delivery.count", attempts),
                header("message", message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX))));
        if (fits(record, all)) return;
        List<Header> origin = all.subList(0, 3);
        if (!fits(record, origin)) send(record, List.of());
        LOG.warn("The dead letter for {} was too large for topic {} and was written without some or all of its {}*"
                + " headers. The record failed with: {}", place(record), name, HEADER, message);
    }

    private boolean fits(ConsumerRecord<byte[], byte[]> record, List<Header> added)
            throws InterruptedException, ExecutionException {
        try {
            send(record, added);
            return true;
        } catch (ExecutionException | KafkaException e) {
            if (isTooLarge(e)) return false;
            throw e;
        }
    }

    private void send(ConsumerRecord<byte[], byte[]> record, List<Header> added)
            throws InterruptedException, ExecutionException {
        var letter = new ProducerRecord<>(name, record.key(), record.value());
        record.headers().forEach(letter.headers()::add);
        added.forEach(letter.headers()::add);
        producer.send(letter).get();
    }

    /// Returns whether the failure is retriable. CORRUPT_MESSAGE is not, because older brokers return it for a record
    /// without a key in a compacted topic.
    static boolean mayPass(Exception failure) {
        Throwable why = unwrapped(failure);
        return why instanceof RetriableException && !(why instanceof CorruptRecordException)
                || why instanceof InterruptedException || why instanceof InterruptException;
    }

    /// Returns the exception that stops the consumer when a dead letter cannot be written. The record stays
    /// uncommitted.
    KafkaException refusal(ConsumerRecord<byte[], byte[]> record, Exception failure) {
        Throwable why = unwrapped(failure);
        return new KafkaException("The record at " + place(record) + " cannot be written to the dead-letter topic "
                + name + ": " + why.getMessage() + (isTooLarge(failure)
                        ? ". Raise the topic's max.message.bytes and the producer's max.request.size." : ""), why);
    }

    private static boolean isTooLarge(Exception failure) {
        Throwable why = unwrapped(failure);
        return why instanceof RecordTooLargeException || why instanceof RecordBatchTooLargeException;
    }

    private static Throwable unwrapped(Exception failure) {
        return failure instanceof ExecutionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private static String place(ConsumerRecord<?, ?> record) {
        return "offset " + record.offset() + " of " + record.topic() + "-" + record.partition();
    }

    private static Header header(String name, Object value) {
        return new RecordHeader(HEADER + name, value.toString().getBytes(UTF_8));
    }
}
