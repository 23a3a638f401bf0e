package moldau.streams.engine.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Digits;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.engine.run.LeaderEpochs.Mark;

/// Remembers, for each changelog of a task, a leader epoch in which the changelog contained the store's records. If
/// that epoch's end offset later falls below those records, the changelog was truncated, however far it has grown
/// since.
///
/// A producer does not learn the leader epoch of its writes. A running task's epochs are therefore valid only up to the
/// offsets that [ChangelogWatch] has confirmed. Otherwise, records written after an ordinary leader change would look
/// lost.
///
/// A task with state on disk saves the epochs in `<task>/moldau-epochs`, as `<changelog> <epoch>[:<offset>]`.
final class ChangelogEpochs {
    private static final String FILE = "moldau-epochs";
    private static final Pattern VALUE = Pattern.compile("(\\d{1,9})(?::(" + Digits.LONG + "))?");
    /// The offset that marks an epoch as valid for all records of the store.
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

    /// Returns the leader epoch that is valid for all records of the store. It is [LeaderEpochs#UNKNOWN] for a running
    /// task, and for state that Kafka Streams or an older release wrote.
    int of(TopicPartition changelog) {
        Mark mark = upTo(changelog, ALL);
        return mark.offset() == ALL ? mark.epoch() : LeaderEpochs.UNKNOWN;
    }

    /// Returns the changelog's last confirmed offset and leader epoch, with the offset capped at the store's
    /// `lastOffset`.
    Mark upTo(TopicPartition changelog, long lastOffset) {
        Mark mark = marks.getOrDefault(changelog.toString(), NONE);
        return new Mark(Math.min(mark.offset(), lastOffset), mark.epoch());
    }

    /// Records that a running task's changelog reached the mark's offset in the mark's leader epoch. Later records
    /// remain unconfirmed.
    void confirm(TopicPartition changelog, Mark mark) {
        Mark known = mark.offset() < 0 ? NONE : mark;
        if (!known.equals(marks.put(changelog.toString(), known))) save();
    }

    /// Returns the position at which restoration resumes, with the leader epoch that lets the consumer detect a
    /// truncation.
    OffsetAndMetadata position(TopicPartition changelog, long next) {
        return new OffsetAndMetadata(next, Optional.of(of(changelog)).filter(each -> each >= 0), "");
    }

    void note(Map<TopicPartition, Integer> current) {
        current.forEach((changelog, epoch) -> marks.put(changelog.toString(), new Mark(ALL, epoch)));
        save();
    }

    /// Raises the saved leader epoch to that of `last`, before the records up to `last` are restored into the store.
    void advance(TopicPartition changelog, ConsumerRecord<?, ?> last) {
        int epoch = last.leaderEpoch().orElse(LeaderEpochs.UNKNOWN);
        if (epoch > of(changelog)) note(Map.of(changelog, epoch));
    }

    /// Resets all epochs to unknown, because a snapshot has replaced the stores.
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
