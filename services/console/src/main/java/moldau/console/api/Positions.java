package moldau.console.api;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.http.Call;
import moldau.http.JsonBody;
import moldau.http.Refusal;

/// Offsets in the partitions of one topic, as pages get them and send them back: `0:1200,1:993`.
final class Positions {
    /// The positions `from` and `next` of a request, each empty if it is left out. They stand in the query, or in the
    /// body of a POST, because those of some hundred partitions fit into no URL.
    record Asked(Map<TopicPartition, Long> from, Map<TopicPartition, Long> next) {
        static Asked of(Call call) throws IOException {
            JsonBody body = call.method().equals("POST") ? JsonBody.of(call.body()) : new JsonBody(Map.of());
            String topic = call.part("topic");
            return new Asked(byPartition(topic, body.text("from", call.query("from", ""))),
                    byPartition(topic, body.text("next", call.query("next", ""))));
        }
    }

    private Positions() {}

    static String text(Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream().map(each -> each.getKey().partition() + ":" + each.getValue())
                .collect(Collectors.joining(","));
    }

    /// Parses offsets such as `0:1200,1:993`. An empty text gives an empty map.
    private static Map<TopicPartition, Long> byPartition(String topic, String text) {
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
