package moldau.status.explain;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.TopicPartition;

/// One cause, with what shows it and what to do. The sentences have all that clients chose escaped.
///
/// @param member the id of the member concerned; null if there is none
/// @param offset of a record in the first of the partitions that is worth a look; -1 if there is none
public record LagFinding(LagCause cause, String member, List<TopicPartition> partitions, long offset, String evidence,
        String nextStep) {

    Map<String, Object> json() {
        var json = new LinkedHashMap<String, Object>();
        json.put("cause", cause.word());
        json.put("title", cause.title());
        json.put("evidence", evidence);
        json.put("nextStep", nextStep);
        json.put("member", member);
        json.put("partitions", partitions.stream()
                .map(each -> new TreeMap<>(Map.of("topic", each.topic(), "partition", each.partition()))).toList());
        // Offsets can be too large for the numbers of JavaScript.
        json.put("offset", offset < 0 ? null : Long.toString(offset));
        return json;
    }
}
