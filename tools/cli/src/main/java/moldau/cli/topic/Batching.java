package moldau.cli.topic;

import java.util.List;
import java.util.Map;
import moldau.cli.session.ClusterClients;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;

/// Chooses how `moldau produce` and `moldau replay` form their batches, unless the user has. Each request costs as much
/// as hundreds of records, so a large input goes in large batches.
final class Batching {
    private static final String BATCH_SIZE = "batch.size";
    /// Files come faster than keys are pressed: four times the default.
    private static final int USUAL_BYTES = 64 << 10;
    private static final int LARGE_BYTES = 512 << 10;
    /// Smaller inputs would not make up for asking about the topic's limit, and would reach few partitions.
    private static final long LARGE_INPUT_BYTES = 16 << 20;
    /// An input that pauses after a line does not wait for this, because the command flushes then.
    private static final String LINGER_MS = "25";

    private Batching() {}

    /// @param inputBytes 0 if the size is not known
    static void prefer(ClusterClients cluster, String topic, long inputBytes) {
        if (inputBytes >= LARGE_INPUT_BYTES) preferLarge(cluster, limitOf(cluster, topic));
        cluster.prefer(BATCH_SIZE, Integer.toString(USUAL_BYTES));
        cluster.prefer("linger.ms", LINGER_MS);
    }

    /// Prefers large batches, unless the topic's limit or one that the user has set may not suit them.
    ///
    /// @param topicBytesMax the topic's `max.message.bytes`; 0 if it is not known
    static void preferLarge(ClusterClients cluster, int topicBytesMax) {
        Map<String, String> given = cluster.settings();
        if (given.containsKey("max.request.size") || given.containsKey("buffer.memory")) return;
        // Half of the limit leaves room for data that its codec makes larger.
        int bytes = Math.min(topicBytesMax / 2, LARGE_BYTES);
        if (bytes > USUAL_BYTES) cluster.prefer(BATCH_SIZE, Integer.toString(bytes));
    }

    private static int limitOf(ClusterClients cluster, String topic) {
        try {
            var found = cluster.admin().configs().of(AdminConfigs.TOPIC, topic, List.of("max.message.bytes"));
            return found.isEmpty() ? 0 : Integer.parseInt(found.getFirst().value());
        } catch (Refused _) {
            return 0;
        }
    }
}
