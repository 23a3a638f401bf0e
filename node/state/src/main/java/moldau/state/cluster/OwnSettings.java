package moldau.state.cluster;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.wire.Uuid;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;

/// Keeps the `moldau.*` settings of topics and groups through the time in which a node runs Apache Kafka.
///
/// Apache Kafka leaves topic and group settings that it does not know out of its metadata snapshots, but it keeps every
/// setting of a broker. So the controller writes a backup of each such setting, in the same batch, as a setting of a
/// broker that cannot exist. A node that loads a snapshot puts back what only the backup has.
///
/// ```text
///   topic/<topic id>/<key>     by id, so that a new topic of the same name inherits nothing
///   group/<group id>/<key>
/// ```
public final class OwnSettings {
    /// Apache Kafka requires a number as the name. No request can describe or change the settings of a negative id.
    public static final ConfigResource BACKUP = ConfigResource.broker(-2);

    private static final String PREFIX = "moldau.";
    private static final String TOPIC = "topic/";
    private static final String GROUP = "group/";

    private OwnSettings() {}

    /// Adds the backup of a change of one setting, if it is one of Moldau's own.
    ///
    /// @param value null if the setting is removed
    static void backUp(Uuid topicId, String key, String value, List<MetadataRecord> to) {
        if (key.startsWith(PREFIX)) to.add(backup(TOPIC + topicId + "/" + key, value));
    }

    /// As above, for any resource that exists in `image`.
    static void backUp(ClusterImage image, ConfigResource resource, String key, String value, List<MetadataRecord> to) {
        String name = backupName(image, resource, key);
        if (name != null) to.add(backup(name, value));
    }

    /// Adds the removal of the backups of a topic that is deleted.
    static void forget(ClusterImage image, TopicImage topic, List<MetadataRecord> to) {
        image.config(ConfigResource.topic(topic.name())).each((key, _) -> backUp(topic.id(), key, null, to));
    }

    /// The records that bring the backup up to date after controllers that do not keep it: Apache Kafka's, and those of
    /// earlier releases.
    static List<MetadataRecord> missingBackups(ClusterImage image) {
        var wanted = new TreeMap<String, String>();
        image.configs().each((resource, config) -> config.each((key, value) -> {
            String name = backupName(image, resource, key);
            if (name != null) wanted.put(name, value);
        }));
        var records = new ArrayList<MetadataRecord>();
        Sorted<String, String> present = image.config(BACKUP);
        present.each((name, _) -> {
            if (!wanted.containsKey(name)) records.add(backup(name, null));
        });
        wanted.forEach((name, value) -> {
            if (!value.equals(present.get(name))) records.add(backup(name, value));
        });
        return records;
    }

    /// Gives the records that put back what the snapshot with this image has only as a backup.
    public static void restore(ClusterImage image, Consumer<MetadataRecord> to) {
        for (Map.Entry<String, String> each : image.config(BACKUP)) {
            int slash = each.getKey().lastIndexOf('/');
            ConfigResource resource = slash < 0 ? null : owner(image, each.getKey().substring(0, slash));
            String key = each.getKey().substring(slash + 1);
            if (resource != null && !image.config(resource).has(key)) to.accept(record(resource, key, each.getValue()));
        }
    }

    /// @return null if the setting has no backup
    private static String backupName(ClusterImage image, ConfigResource resource, String key) {
        if (!key.startsWith(PREFIX)) return null;
        if (resource.type() == ConfigResource.TOPIC) {
            TopicImage topic = image.topic(resource.name());
            return topic == null ? null : TOPIC + topic.id() + "/" + key;
        }
        String name = GROUP + resource.name() + "/" + key;
        // No node could read a record with a longer string.
        boolean fits = name.getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE;
        return resource.type() == ConfigResource.GROUP && fits ? name : null;
    }

    /// @return null if it is a topic that has been deleted, or the name cannot be read
    private static ConfigResource owner(ClusterImage image, String name) {
        if (name.startsWith(GROUP)) return ConfigResource.group(name.substring(GROUP.length()));
        try {
            TopicImage topic = name.startsWith(TOPIC) ? image.topic(Uuid.parse(name.substring(TOPIC.length()))) : null;
            return topic == null ? null : ConfigResource.topic(topic.name());
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static ConfigRecord backup(String name, String value) {
        return record(BACKUP, name, value);
    }

    private static ConfigRecord record(ConfigResource resource, String key, String value) {
        return ConfigRecord.DEFAULT.withResourceType(resource.type()).withResourceName(resource.name())
                .withName(key).withValue(value);
    }
}
