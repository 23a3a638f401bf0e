package moldau.streams.engine.store;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.streams.errors.ProcessorStateException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the files in which Kafka Streams saves the changelog offsets of stores that do not manage their own:
/// `.checkpoint`, and in later versions `.checkpoint_<store>`.
///
/// ```
/// 0                               the version
/// 2                               how many lines follow
/// app-counts-changelog 0 4711     topic, partition, offset; the offset is negative if it is unknown
/// ```
///
/// Under exactly-once Kafka Streams deletes them while a task runs, so they also say that it was closed cleanly.
public final class CheckpointFiles {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointFiles.class);
    private static final String NAME = ".checkpoint";

    private CheckpointFiles() {}

    /// @return the saved offsets, ignoring unreadable files; null if the task has no checkpoint file
    public static Map<TopicPartition, Long> read(File task) {
        List<File> files = of(task);
        if (files.isEmpty()) return null;
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (File each : files) {
            try {
                parse(Files.readAllLines(each.toPath())).forEach(
                        (changelog, offset) -> offsets.merge(changelog, offset, Math::min));
            } catch (IOException | IllegalArgumentException failure) {
                LOG.warn("{} cannot be read, so its stores are restored from the beginning: {}", each,
                        failure.toString());
            }
        }
        return offsets;
    }

    private static Map<TopicPartition, Long> parse(List<String> lines) {
        if (lines.size() < 2 || !lines.get(0).equals("0")) throw new IllegalArgumentException("unknown version");
        if (Integer.parseInt(lines.get(1)) != lines.size() - 2) throw new IllegalArgumentException("wrong length");
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (String line : lines.subList(2, lines.size())) {
            String[] words = line.split(" ");
            if (words.length != 3) throw new IllegalArgumentException("a line has " + words.length + " words");
            long offset = Long.parseLong(words[2]);
            if (offset >= 0) offsets.put(new TopicPartition(words[0], Integer.parseInt(words[1])), offset);
        }
        return offsets;
    }

    /// Deletes the files once the stores have taken their offsets over: they would soon be out of date.
    public static void delete(File task) {
        for (File each : of(task)) {
            if (!each.delete()) throw new ProcessorStateException(each + " cannot be deleted. Check its permissions.");
        }
    }

    private static List<File> of(File task) {
        File[] found = task.listFiles(each -> each.isFile() && (each.getName().equals(NAME)
                || each.getName().startsWith(NAME + "_") && !each.getName().endsWith(".tmp")));
        return found == null ? List.of() : List.of(found);
    }
}
