package moldau.streams.errors;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import moldau.client.common.header.Header;
import moldau.client.producer.ProducerRecord;
import moldau.streams.StreamsConfig;

/// Records for `errors.dead.letter.queue.topic.name`: the input's bytes with the error in headers.
final class DeadLetters {
    private String topic;

    void configure(Map<String, ?> configs) {
        Object name = configs.get(StreamsConfig.ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG);
        topic = name == null ? null : name.toString();
    }

    /// One record; none if no topic is set.
    List<ProducerRecord<byte[], byte[]>> of(ErrorHandlerContext context, Exception exception) {
        return of(context, context.sourceRawKey(), context.sourceRawValue(), exception);
    }

    List<ProducerRecord<byte[], byte[]>> of(
            ErrorHandlerContext context, byte[] key, byte[] value, Exception exception) {
        if (topic == null) return List.of();
        ProducerRecord<byte[], byte[]> letter = new ProducerRecord<>(
                topic, null, context.timestamp() < 0 ? null : context.timestamp(), key, value);
        if (context.headers() != null) {
            for (Header header : context.headers()) letter.headers().add(header);
        }
        StringWriter trace = new StringWriter();
        exception.printStackTrace(new PrintWriter(trace, true));
        header(letter, "exception", exception.getClass().getName());
        header(letter, "message", exception.getMessage());
        header(letter, "stacktrace", trace.toString());
        header(letter, "topic", context.topic());
        header(letter, "partition", String.valueOf(context.partition()));
        header(letter, "offset", String.valueOf(context.offset()));
        return List.of(letter);
    }

    private static void header(ProducerRecord<byte[], byte[]> letter, String name, String text) {
        letter.headers().add("__streams.errors." + name,
                text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }
}
