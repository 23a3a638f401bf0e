package moldau.streams.engine.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.engine.run.LeaderEpochs.Mark;

/// For each changelog of a task, a leader epoch whose log had the store's records. If that epoch later ends before
/// them, the changelog was truncated, however far it has grown since.
///
/// A running task is not told in which epoch it writes. Its epochs therefore hold only up to the offsets that
/// [ChangelogWatch] has confirmed, or records written after an ordinary change of leader would look like lost ones.
///
/// A task with state on disk keeps them in `<task>/moldau-epochs`, as `<changelog> <epoch>[:<offset>]`.
final class ChangelogEpochs {
    private static final String FILE = "moldau-epochs";
    private static final Pattern VALUE = Pattern.compile("(\\d{1,9})(?::(\\d{1,18}))?");
    /// In place of the offset, for an epoch that holds for all records of the store.
    private static final long ALL = Long.MAX_VALUE;
    private static final Mark NONE = new Mark(ALL, LeaderEpochs.UNKNOWN);

    private final Path directory;
    private final NoteFile file;
    private final Map<String, Mark> marks = new HashMap<>();

    ChangelogEpochs(Path directory) {
        this.directory = directory;
        this.file = new NoteFile(directory.resolve(FILE));
        file.read().forEach((changelog, value) -> {
            Matcher parts = VALUE.matcher(value);
            if (!parts.matches()) return;
            long offset = parts.group(2) == null ? ALL : Long.parseLong(parts.group(2));
            marks.put(changelog, new Mark(offset, Integer.parseInt(parts.group(1))));
        });
    }

    /// Returns the epoch that holds for all records of the store. It is [LeaderEpochs#UNKNOWN] for a running task, and
    /// for state that Kafka Streams or an older release has left.
    int of(TopicPartition changelog) {
        Mark mark = upTo(changelog, ALL);
        return mark.offset() == ALL ? mark.epoch() : LeaderEpochs.UNKNOWN;
    }

    /// Returns what the changelog is known to have had of a store that ends at `lastOffset`.
    Mark upTo(TopicPartition changelog, long lastOffset) {
        Mark mark = marks.getOrDefault(changelog.toString(), NONE);
        return new Mark(Math.min(mark.offset(), lastOffset), mark.epoch());
    }

    /// Notes what the changelog of a running task is known to have had. It says nothing about later records.
    void confirm(TopicPartition changelog, Mark mark) {
        Mark known = mark.offset() < 0 ? NONE : mark;
        if (!known.equals(marks.put(changelog.toString(), known))) save();
    }

    /// Returns the position from which a store reads on, with the epoch by which its consumer detects a truncation.
    OffsetAndMetadata position(TopicPartition changelog, long next) {
        return new OffsetAndMetadata(next, Optional.of(of(changelog)).filter(each -> each >= 0), "");
    }

    void note(Map<TopicPartition, Integer> current) {
        current.forEach((changelog, epoch) -> marks.put(changelog.toString(), new Mark(ALL, epoch)));
        save();
    }

    /// Tells that the store is about to get the records up to this one.
    void advance(TopicPartition changelog, ConsumerRecord<?, ?> last) {
        int epoch = last.leaderEpoch().orElse(LeaderEpochs.UNKNOWN);
        if (epoch > of(changelog)) note(Map.of(changelog, epoch));
    }

    /// Tells that the stores have been replaced by a snapshot.
    void forget() {
        marks.replaceAll((_, _) -> NONE);
        save();
    }

    private void save() {
        if (!Files.isDirectory(directory)) return;
        Map<String, String> lines = new HashMap<>();
        marks.forEach((changelog, mark) ->
                lines.put(changelog, mark.epoch() + (mark.offset() == ALL ? "" : ":" + mark.offset())));
        file.update(lines);
    }
}
