package moldau.cli.topic;

import java.util.List;
import moldau.cli.session.ClusterClients;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;

/// Chooses how `moldau produce` forms its batches, unless the user has. Each request costs as much as hundreds of
/// records, so a large input goes in large batches.
final class Batching {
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
        int bytes = inputBytes < LARGE_INPUT_BYTES ? USUAL_BYTES : largestBytes(cluster, topic);
        cluster.prefer("batch.size", Integer.toString(bytes));
        cluster.prefer("linger.ms", LINGER_MS);
    }

    private static int largestBytes(ClusterClients cluster, String topic) {
        // The user's limits may not suit large batches.
        if (cluster.settings().containsKey("max.request.size") || cluster.settings().containsKey("buffer.memory")) {
            return USUAL_BYTES;
        }
        try {
            var found = cluster.admin().configs().of(AdminConfigs.TOPIC, topic, List.of("max.message.bytes"));
            // Half of the limit leaves room for data that its codec makes larger.
            return found.isEmpty() ? USUAL_BYTES
                    : Math.clamp(Integer.parseInt(found.getFirst().value()) / 2, USUAL_BYTES, LARGE_BYTES);
        } catch (Refused _) {
            return USUAL_BYTES;
        }
    }
}
