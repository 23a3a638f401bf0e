package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;

/// Reads the compacted topic that holds how far each log has been imported.
final class LogPositions {
    /// Long enough for the open transaction of an import that has crashed to time out.
    private static final Duration PATIENCE = LogCheckpoint.TRANSACTION_TIMEOUT.multipliedBy(3);

    private LogPositions() {}

    /// Returns the committed marks of the logs whose ids start with `prefix`, by id.
    static Map<String, LogCheckpoint.Mark> read(LogImport.Target target, String prefix) {
        var settings = new HashMap<>(target.connection());
        settings.putAll(Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", "50"));
        try (Consumer consumer = Consumer.open(settings); ClusterAdmin admin = ClusterAdmin.open(target.connection())) {
            var partition = new TopicPartition(target.positions(), 0);
            // This reads to the high watermark, because our position may have been committed after another import's
            // open transaction.
            long end = admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            var marks = new HashMap<String, LogCheckpoint.Mark>();
            while (consumer.position(partition) < end) {
                if (System.nanoTime() > deadline) throw new Unreachable("timed out reading " + target.positions());
                for (Received record : consumer.poll(Duration.ofMillis(50))) {
                    String id = record.key() == null ? "" : new String(record.key(), UTF_8);
                    if (!id.startsWith(prefix)) continue;
                    if (record.value() == null) marks.remove(id);
                    else marks.put(id, LogCheckpoint.Mark.parse(new String(record.value(), UTF_8)));
                }
            }
            return marks;
        }
    }
}
