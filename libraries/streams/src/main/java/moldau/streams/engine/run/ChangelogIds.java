package moldau.streams.engine.run;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Admin;
import moldau.wire.Uuid;

/// Which topics the stores of a task are of, as lines `<topic> <id>` in `<task>/moldau-changelogs`. A changelog that is
/// deleted and made anew has the same name and soon the same offsets, but another id.
final class ChangelogIds {
    private static final String FILE = "moldau-changelogs";

    private ChangelogIds() {}

    /// By topic. Without those that are not there, and those of brokers that know no ids.
    static Map<String, String> now(Admin admin, Collection<String> topics) {
        Map<String, String> ids = new TreeMap<>();
        for (String each : topics) {
            var topic = admin.topic(each);
            if (topic != null && !topic.topicId().equals(Uuid.ZERO)) ids.put(each, topic.topicId().toString());
        }
        return ids;
    }

    /// Empty if nothing is noted, as by Kafka Streams.
    static Map<String, String> noted(Path task) {
        return new NoteFile(task.resolve(FILE)).read();
    }

    /// Whether the task's state is known to be of other topics than these.
    static boolean differ(Path task, Map<String, String> ids) {
        return noted(task).entrySet().stream()
                .anyMatch(each -> !ids.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
    }

    /// The ids of other topics stay noted, because their stores come back when a deployment is rolled back.
    static void note(Path task, Map<String, String> current) {
        new NoteFile(task.resolve(FILE)).update(current);
    }
}
