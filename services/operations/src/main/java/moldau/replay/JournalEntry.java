package moldau.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import moldau.base.Digits;
import moldau.client.Received;
import moldau.client.TopicPartition;

/// A batch of a replay, or a part of one, in the [ReplayJournal]. It is stored as lines of text:
///
/// ```text
///   records jobs 0 40 25     25 records from offset 40 of the replayed topic's partition 0 go to jobs
///   end jobs 2 1800          jobs-2 ended at 1800 before the batch was sent
/// ```
///
/// @param ends empty once the records are known to be written
record JournalEntry(RecordRuns records, Map<TopicPartition, Long> ends) {
    /// No release reads a larger entry.
    static final int RECORDS_MAX = 1_000;

    private static final Pattern END = Pattern.compile("end \\S+ \\d{1,9} " + Digits.LONG);
    private static final Pattern RECORDS = Pattern.compile("records \\S+ \\d{1,9} " + Digits.LONG + " \\d{1,4}");

    static JournalEntry sent(RecordRuns records) {
        return new JournalEntry(records, Map.of());
    }

    /// Whether a replay has only announced that it will send these records.
    boolean isClaim() {
        return !ends.isEmpty();
    }

    byte[] toBytes() {
        assert records.count() <= RECORDS_MAX : records.count();
        var lines = new StringJoiner("\n");
        for (RecordRuns.Run each : records.runs()) {
            RecordSet.Member first = each.first();
            lines.add("records " + first.target() + " " + first.partition() + " " + first.offset()
                    + " " + each.count());
        }
        ends.forEach((each, end) -> lines.add("end " + each.topic() + " " + each.partition() + " " + end));
        return lines.toString().getBytes(UTF_8);
    }

    static JournalEntry of(Received stored) {
        var records = new RecordRuns();
        var ends = new HashMap<TopicPartition, Long>();
        String text = stored.value() == null ? "" : new String(stored.value(), UTF_8);
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ");
            if (END.matcher(line).matches()) {
                ends.put(new TopicPartition(words[1], Integer.parseInt(words[2])), Long.parseLong(words[3]));
            } else if (RECORDS.matcher(line).matches() && records.count() < RECORDS_MAX) {
                var first = new RecordSet.Member(words[1], Integer.parseInt(words[2]), Long.parseLong(words[3]));
                records.add(first, Integer.parseInt(words[4]));
            } else {
                throw new ReplayFailure("Offset " + stored.offset() + " of " + stored.topic()
                        + " is not a valid journal entry, so it is unknown what was sent before.");
            }
        }
        return new JournalEntry(records, ends);
    }
}
