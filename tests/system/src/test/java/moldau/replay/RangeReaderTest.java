package moldau.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.server.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("services")
class RangeReaderTest {
    private static final String TOPIC = "failed";
    private static final int RECORDS = 3_000;

    @Test
    void aStoppedReplayGetsNoMoreOfWhatWasReadAhead(@TempDir Path folder) {
        var taken = new ArrayList<Long>();
        try (Server server = Server.startDevelopment(Map.of("log.dirs", folder.toString(), "moldau.http.listeners", "",
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0"))) {
            var settings = new HashMap<>(server.clientSettings());
            fill(settings);
            settings.putAll(RangeReader.OF_SOURCE);
            try (Consumer consumer = Consumer.open(settings)) {
                RangeReader.of(consumer)
                        .read(List.of(range(0), range(1)), () -> !taken.isEmpty(), each -> taken.add(each.offset()));
            }
        }

        // On a slow machine nothing may have been read ahead, and the reading then ends with its first poll.
        assertTrue(!taken.isEmpty() && taken.size() < RECORDS, taken.size() + " records");
    }

    private static RangeReader.Range range(int partition) {
        return new RangeReader.Range(new TopicPartition(TOPIC, partition), 0, RECORDS);
    }

    private static void fill(Map<String, String> settings) {
        try (ClusterAdmin admin = ClusterAdmin.open(settings); Producer producer = Producer.open(settings)) {
            admin.topics().create(new TopicSpec(TOPIC, 2, (short) 1, Map.of()), false);
            for (int i = 0; i < 2 * RECORDS; i++) {
                producer.send(new Event(TOPIC, i % 2, Event.NOW, null, new byte[400], List.of()));
            }
            producer.flush();
        }
    }
}
