package moldau.replay;

import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;
import moldau.base.Digits;
import moldau.wire.batch.Header;

/// Reads the dead letters of Spring Kafka, of its retry topics, and of Spring Cloud Stream. All three have the same
/// headers behind their own prefix, and write numbers as big-endian bytes.
final class SpringHeaders {
    private static final String TOPIC = "original-topic";
    private static final String OF_RETRY_TOPICS = "kafka_";
    private static final String GROUP = "kafka_dlt-original-consumer-group";
    private static final String PREFIX = "(kafka_dlt-|kafka_|x-)";
    private static final Pattern DIGITS = Pattern.compile(Digits.LONG);
    private static final Pattern OF_TOPIC = Pattern.compile(PREFIX + TOPIC);
    /// A record that kept the count of its attempts, or its deserializer's exception, would fail again at once.
    private static final Pattern OF_FAILURE = Pattern.compile(PREFIX
            + "(original-(topic|partition|offset|timestamp|timestamp-type|consumer-group)"
            + "|(key-)?exception-(fqcn|cause-fqcn|message|stacktrace))"
            + "|retry_topic-.*|springDeserializerException(Key|Value)");

    private SpringHeaders() {}

    static boolean namesTopic(Header header) {
        return header.key().endsWith(TOPIC) && OF_TOPIC.matcher(header.key()).matches();
    }

    /// @param topicKey the key of the last header that [#namesTopic]
    static DeadLetter read(List<Header> headers, String topicKey) {
        String prefix = topicKey.substring(0, topicKey.length() - TOPIC.length());
        // Each retry topic may add a set of headers, and only the first names the application's topic.
        boolean isRetried = prefix.equals(OF_RETRY_TOPICS);
        var fields = new HashMap<String, Header>();
        for (Header each : isRetried ? headers : headers.reversed()) fields.putIfAbsent(each.key(), each);
        long partition = number(fields.get(prefix + "original-partition"));
        return new DeadLetter(DeadLetter.origin(DeadLetter.text(fields.get(topicKey)), partition),
                number(fields.get(prefix + "original-offset")), number(fields.get(prefix + "original-timestamp")),
                fields.containsKey(GROUP) ? DeadLetter.text(fields.get(GROUP)) : null,
                headers.stream().filter(each -> !OF_FAILURE.matcher(each.key()).matches()).toList(), false);
    }

    /// Programs that imitate these headers write digits, whose bytes would be too large for any real number.
    private static long number(Header header) {
        if (header == null || header.value() == null) return -1;
        if (DIGITS.matcher(DeadLetter.text(header)).matches()) return Long.parseLong(DeadLetter.text(header));
        return switch (header.value().remaining()) {
            case Integer.BYTES -> header.value().duplicate().getInt();
            case Long.BYTES -> header.value().duplicate().getLong();
            default -> -1;
        };
    }
}
