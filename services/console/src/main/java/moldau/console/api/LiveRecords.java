package moldau.console.api;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.http.RecordReader.Read;
import moldau.http.ServiceMemory.Charge;
import moldau.records.json.PlainJson;

/// Collects one second's new records for a page that follows a topic. Records beyond the limits are only counted.
final class LiveRecords {
    private static final int RECORDS_MAX = 200;
    /// The size limit of one event, in characters of JSON.
    private static final int SIZE_MAX = 1 << 20;
    /// The memory charged per character, which is held three times: in the record's JSON, in the event's text, and
    /// encoded.
    private static final int CHAR_BYTES = 8;

    private final RecordSearch search;
    private final Charge charge;
    private final Map<TopicPartition, Long> next;
    private final List<String> records = new ArrayList<>();
    private int came;
    private int skipped;
    private long size;

    /// @param next is moved past each record; a page whose feed is interrupted continues there
    LiveRecords(RecordSearch search, Charge charge, Map<TopicPartition, Long> next) {
        this.next = next;
        this.search = search;
        this.charge = charge;
    }

    void add(Read read) {
        came++;
        next.put(new TopicPartition(read.record().topic(), read.record().partition()), read.record().offset() + 1);
        if (skipped > 0 || records.size() >= RECORDS_MAX || size >= SIZE_MAX) {
            skipped++;
        } else if (search.wants(read)) {
            String json = search.shown(read);
            size += json.length();
            if (charge.tryAdd((long) json.length() * CHAR_BYTES)) records.add(json);
            else skipped++;
        }
    }

    void sendTo(Feed.Sink sink) throws IOException {
        if (came == 0) {
            sink.beat();
            return;
        }
        sink.send("records", "{\"came\":" + came + ",\"skipped\":" + skipped + ",\"leftOut\":"
                + PlainJson.write(search.leftOut()) + ",\"undecoded\":" + PlainJson.write(search.undecoded())
                + ",\"next\":\"" + Positions.text(next) + "\",\"records\":[" + String.join(",", records) + "]}");
        charge.shrinkTo(0);
    }
}
