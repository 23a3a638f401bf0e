package moldau.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Digits;
import moldau.client.Received;
import moldau.wire.batch.Header;

/// The header that says which record a replayed one was made from, as `TOPIC/PARTITION/OFFSET`.
final class ReplayMark {
    static final String NAME = "__replay.source";
    private static final Pattern TEXT = Pattern.compile("([^/]+)/(\\d{1,9})/(" + Digits.LONG + ")");

    private ReplayMark() {}

    static String text(String topic, int partition, long offset) {
        return topic + "/" + partition + "/" + offset;
    }

    /// Returns the headers with the mark of `source`, which replaces that of an earlier replay.
    static List<Header> added(List<Header> headers, Received source) {
        var all = new ArrayList<Header>(headers.size() + 1);
        for (Header each : headers) if (!each.key().equals(NAME)) all.add(each);
        all.add(Header.of(NAME, text(source.topic(), source.partition(), source.offset())));
        return all;
    }

    /// Returns the record of the topic `source` from which this one was copied, or null if it is no such copy.
    static RecordSet.Member copiedFrom(String source, Received record) {
        Matcher mark = TEXT.matcher(of(record));
        return !mark.matches() || !mark.group(1).equals(source) ? null
                : new RecordSet.Member(record.topic(), Integer.parseInt(mark.group(2)), Long.parseLong(mark.group(3)));
    }

    /// Returns an empty string if the record has no mark.
    static String of(Received record) {
        for (Header each : record.headers()) if (each.key().equals(NAME)) return DeadLetter.text(each);
        return "";
    }
}
