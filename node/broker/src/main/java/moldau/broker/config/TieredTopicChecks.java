package moldau.broker.config;

import java.util.List;
import java.util.Map;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// Whether a topic's settings about the remote tier fit together (KIP-405, KIP-950, KIP-1241).
final class TieredTopicChecks {
    private static final long AS_RETENTION = -2;

    private TieredTopicChecks() {}

    /// @param before the topic's overrides before the change
    /// @return the error message, or an empty string
    static String complaint(ConfigLayers layers, String name, Map<String, String> before, Settings topic) {
        if (!topic.get(TopicSettings.REMOTE_STORAGE_ENABLE)) {
            Settings was = TopicConfigs.effective(layers, before);
            return was.get(TopicSettings.REMOTE_STORAGE_ENABLE) ? switchingOff(topic) : "";
        }
        if (!layers.effective().get(TieringSettings.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            return "This cluster has no remote storage. Set "
                    + TieringSettings.REMOTE_LOG_STORAGE_SYSTEM_ENABLE.key()
                            + "=true on brokers and controllers first.";
        }
        if (InternalTopics.has(name)) return name + " is an internal topic that must stay on the brokers' local disks.";
        if (isCompacted(topic) && !topic.get(TopicSettings.MOLDAU_REMOTE_COMPACT)) {
            return "A compacted topic can use remote storage only with " + TopicSettings.MOLDAU_REMOTE_COMPACT.key()
                    + "=true, because Apache Kafka cannot serve such a topic.";
        }
        return "";
    }

    /// Adds a sentence for each of the topic's limits that contradicts another.
    static void addConflicts(Settings topic, List<String> to) {
        if (!topic.get(TopicSettings.REMOTE_STORAGE_ENABLE)) return;
        limits(topic, TopicSettings.RETENTION_MS, TopicSettings.LOCAL_RETENTION_MS, TopicSettings.REMOTE_COPY_LAG_MS,
                to);
        limits(topic, TopicSettings.RETENTION_BYTES, TopicSettings.LOCAL_RETENTION_BYTES,
                TopicSettings.REMOTE_COPY_LAG_BYTES, to);
    }

    private static boolean isCompacted(Settings topic) {
        return topic.get(TopicSettings.CLEANUP_POLICY).contains("compact");
    }

    private static String switchingOff(Settings topic) {
        String readOnly = "To stop uploading and keep the remote records, set "
                + TopicSettings.REMOTE_LOG_COPY_DISABLE.key() + "=true instead.";
        if (!topic.get(TopicSettings.REMOTE_LOG_DELETE_ON_DISABLE)) {
            return "Disabling remote storage deletes the records that exist only there. To confirm, set "
                    + TopicSettings.REMOTE_LOG_DELETE_ON_DISABLE.key() + "=true. " + readOnly;
        }
        return !isCompacted(topic) ? ""
                : "The remote storage of a compacted topic holds the latest values of keys, which would be lost. "
                        + readOnly;
    }

    private static void limits(
            Settings topic, Setting<Long> total, Setting<Long> local, Setting<Long> lag, List<String> to) {
        long all = topic.get(total);
        long here = local(topic, total, local);
        if (topic.get(TopicSettings.REMOTE_LOG_COPY_DISABLE) && here != all) {
            to.add("With " + TopicSettings.REMOTE_LOG_COPY_DISABLE.key() + ", new records exist only on the local"
                    + " disk, so " + local.key() + " (" + here + ") must be -2 or equal to " + total.key() + " (" + all
                    + ").");
        }
        if (all >= 0 && (here < 0 || here > all)) {
            to.add(local.key() + " (" + here + ") must not be greater than " + total.key() + " (" + all
                    + "): local retention cannot exceed total retention.");
        }
        if (here >= 0 && topic.get(lag) > here) {
            to.add(lag.key() + " (" + topic.get(lag) + ") must not be greater than " + local.key() + " (" + here
                    + "): segments would be uploaded only after they are due for deletion.");
        }
    }

    /// Returns the local retention, where -2 stands for the total retention.
    static long local(Settings topic, Setting<Long> total, Setting<Long> local) {
        return topic.get(local) == AS_RETENTION ? topic.get(total) : topic.get(local);
    }
}
