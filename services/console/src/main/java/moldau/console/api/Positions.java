package moldau.console.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.http.Refusal;

/// Offsets in the partitions of one topic, as pages get them and send them back: `0:1200,1:993`.
final class Positions {
    private Positions() {}

    static String text(Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream().map(each -> each.getKey().partition() + ":" + each.getValue())
                .collect(Collectors.joining(","));
    }

    /// @param text empty for none
    static Map<TopicPartition, Long> byPartition(String topic, String text) {
        var offsets = new TreeMap<TopicPartition, Long>();
        if (text.isEmpty()) return offsets;
        for (RecordOutcomes.Position each : list(topic, text)) offsets.put(each.partition(), each.offset());
        return offsets;
    }

    static List<RecordOutcomes.Position> list(String topic, String text) {
        var offsets = new ArrayList<RecordOutcomes.Position>();
        try {
            for (String each : text.split(",")) {
                int colon = each.indexOf(':');
                var partition = new TopicPartition(topic, Integer.parseInt(each.substring(0, colon)));
                offsets.add(new RecordOutcomes.Position(partition, Long.parseLong(each.substring(colon + 1))));
            }
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new Refusal(400, "this is not a valid position in a topic: " + text);
        }
        return offsets;
    }
}
