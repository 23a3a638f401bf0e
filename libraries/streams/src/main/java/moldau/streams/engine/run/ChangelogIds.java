package moldau.streams.engine.run;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Uuid;

/// Records the topic ids of a task's changelogs, as lines `<topic> <id>` in `<task>/moldau-changelogs`. A changelog
/// that is deleted and recreated has the same name and soon the same offsets, so only its id reveals the change.
final class ChangelogIds {
    private static final String FILE = "moldau-changelogs";

    private ChangelogIds() {}

    /// Fetches the current topic ids by name. Omits topics that do not exist, or for which the broker reports no id.
    static Map<String, String> now(ClusterAdmin admin, Collection<String> topics) {
        Map<String, String> ids = new TreeMap<>();
        for (String each : topics) {
            var topic = admin.topics().find(each);
            if (topic != null && !topic.topicId().equals(Uuid.ZERO)) ids.put(each, topic.topicId().toString());
        }
        return ids;
    }

    /// Reads the saved topic ids. Returns an empty map if there is no file, as in a directory from Kafka Streams.
    static Map<String, String> noted(Path task) {
        return new NoteFile(task.resolve(FILE)).read();
    }

    /// Whether a saved topic id differs from the given one, which means that the changelog was recreated.
    static boolean differ(Path task, Map<String, String> ids) {
        return noted(task).entrySet().stream()
                .anyMatch(each -> !ids.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
    }

    /// Saves the current ids. Those of other topics are kept, because their stores return if a deployment is rolled
    /// back.
    static void note(Path task, Map<String, String> current) {
        new NoteFile(task.resolve(FILE)).update(current);
    }
}
