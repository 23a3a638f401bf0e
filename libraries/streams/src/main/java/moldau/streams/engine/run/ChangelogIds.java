package moldau.streams.engine.run;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Admin;
import moldau.streams.errors.ProcessorStateException;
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
        Map<String, String> ids = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(task.resolve(FILE))) {
                String[] words = line.strip().split(" ");
                if (words.length == 2) ids.put(words[0], words[1]);
            }
            return ids;
        } catch (NoSuchFileException | CharacterCodingException _) {
            return Map.of();
        } catch (IOException failure) {
            throw new ProcessorStateException(task.resolve(FILE) + " cannot be read: " + failure, failure);
        }
    }

    /// Whether the task's state is known to be of other topics than these.
    static boolean differ(Path task, Map<String, String> ids) {
        return noted(task).entrySet().stream()
                .anyMatch(each -> !ids.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
    }

    /// The ids of other topics stay noted, because their stores come back when a deployment is rolled back.
    static void note(Path task, Map<String, String> current) {
        Map<String, String> ids = new TreeMap<>(noted(task));
        if (ids.entrySet().containsAll(current.entrySet())) return;
        ids.putAll(current);
        try {
            Path written = Files.write(Files.createDirectories(task).resolve(FILE + ".tmp"),
                    ids.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList());
            Files.move(written, task.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new ProcessorStateException(task.resolve(FILE) + " cannot be written: " + failure, failure);
        }
    }
}
