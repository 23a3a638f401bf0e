package moldau.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import moldau.client.TopicPartition;
import moldau.wire.batch.Header;

/// What the headers of a dead letter say about the record that failed.
///
/// @param origin null if the letter names no record, as when a punctuation of Streams has failed
/// @param timestampMs of the record that failed; -1 if the letter does not say
/// @param group null if the letter names none
/// @param ownHeaders the headers of the record that failed
/// @param mayLackParts whether a broker may have left out the record's headers, and perhaps its key and value
public record DeadLetter(TopicPartition origin, long offset, long timestampMs, String group, List<Header> ownHeaders,
        boolean mayLackParts) {
    /// Share groups and the parallel consumer use this prefix.
    private static final String QUEUE = "__dlq.errors.";
    private static final List<String> PREFIXES = List.of(QUEUE, "__streams.errors.", "__connect.errors.");

    /// A record that went through several dead-letter topics has several sets of headers, and the last one counts.
    ///
    /// @return null if these are not the headers of a dead letter
    public static DeadLetter of(List<Header> headers) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            Header header = headers.get(i);
            for (String prefix : PREFIXES) if (header.key().startsWith(prefix)) return of(headers, prefix);
            if (SpringHeaders.namesTopic(header)) return SpringHeaders.read(headers, header.key());
        }
        return null;
    }

    private static DeadLetter of(List<Header> headers, String prefix) {
        var fields = new HashMap<String, String>();
        var own = new ArrayList<Header>();
        for (Header each : headers.reversed()) {
            boolean isField = each.key().startsWith(prefix)
                    && fields.putIfAbsent(each.key().substring(prefix.length()), text(each)) == null;
            if (!isField) own.add(each);
        }
        return new DeadLetter(origin(fields.getOrDefault("topic", ""), number(fields.get("partition"))),
                number(fields.get("offset")), -1, fields.get("group"), own.reversed(),
                prefix.equals(QUEUE) && own.isEmpty());
    }

    static TopicPartition origin(String topic, long partition) {
        boolean isValid = !topic.isEmpty() && partition >= 0 && partition <= Integer.MAX_VALUE;
        return isValid ? new TopicPartition(topic, (int) partition) : null;
    }

    static String text(Header header) {
        return header.value() == null ? "" : UTF_8.decode(header.value().duplicate()).toString();
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            return -1;
        }
    }
}
