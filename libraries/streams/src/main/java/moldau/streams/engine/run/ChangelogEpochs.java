package moldau.streams.engine.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;

/// For each changelog of a task, a leader epoch whose log had everything that the store has. If that epoch later ends
/// before the store's offset, the changelog was truncated, however far it has grown since.
///
/// A task with state on disk keeps them in `<task>/moldau-epochs`.
final class ChangelogEpochs {
    private static final String FILE = "moldau-epochs";

    private final Path directory;
    private final NoteFile file;
    private final Map<String, Integer> epochs = new HashMap<>();

    ChangelogEpochs(Path directory) {
        this.directory = directory;
        this.file = new NoteFile(directory.resolve(FILE));
        file.read().forEach((changelog, epoch) -> {
            if (epoch.matches("\\d{1,9}")) epochs.put(changelog, Integer.valueOf(epoch));
        });
    }

    /// Returns [LeaderEpochs#UNKNOWN] for state that Kafka Streams or an older release has left.
    int of(TopicPartition changelog) {
        return epochs.getOrDefault(changelog.toString(), LeaderEpochs.UNKNOWN);
    }

    /// Returns the position from which a store reads on, with the epoch by which its consumer detects a truncation.
    OffsetAndMetadata position(TopicPartition changelog, long next) {
        return new OffsetAndMetadata(next, Optional.of(of(changelog)).filter(each -> each >= 0), "");
    }

    void note(Map<TopicPartition, Integer> current) {
        current.forEach((changelog, epoch) -> epochs.put(changelog.toString(), epoch));
        save();
    }

    /// Tells that the store is about to get the records up to this one.
    void advance(TopicPartition changelog, ConsumerRecord<?, ?> last) {
        int epoch = last.leaderEpoch().orElse(LeaderEpochs.UNKNOWN);
        if (epoch > of(changelog)) note(Map.of(changelog, epoch));
    }

    /// Tells that the stores have been replaced by a snapshot.
    void forget() {
        epochs.replaceAll((_, _) -> LeaderEpochs.UNKNOWN);
        save();
    }

    private void save() {
        if (!Files.isDirectory(directory)) return;
        Map<String, String> lines = new HashMap<>();
        epochs.forEach((changelog, epoch) -> lines.put(changelog, epoch.toString()));
        file.update(lines);
    }
}
