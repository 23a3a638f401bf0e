package moldau.cli.topic;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.cli.topic.ImportJournal.Checkpoint;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;

/// Lets an import that has stopped midway go on without doubles. A transaction would not do that, because most
/// consumers read aborted records too, and because it may last only minutes.
///
/// An import notes a checkpoint in its [ImportJournal] every so many records. Of the records behind the checkpoint, any
/// may have been written, with or without an acknowledgement. So the next import looks for them in the topic.
final class ImportProgress {
    static final int CHECKPOINT_RECORDS = 100_000;
    /// A corrected input may have more records before those that were written.
    private static final int DOUBTFUL_RECORDS = 2 * CHECKPOINT_RECORDS;
    /// The hashes of so many records are kept, which are more than a spreadsheet has.
    private static final int HASHES_MAX = 1 << 21;
    private static final Duration POLL = Duration.ofMillis(200);
    /// The followers of a busy topic are always a little behind.
    private static final long REPLICATION_WAIT_MS = 3_000;

    private final Terminal terminal;
    private final ClusterClients cluster;
    private final String topic;
    private final TopicRules rules;
    /// Of the input's first two records. They name the journal, so they leave out what an option or a new version of
    /// the topic's schema changes in all rows.
    private final long[] identity = new long[2];
    /// By their hashes, how many of the records behind the checkpoint the input has.
    private final Map<Long, Integer> doubtful = new HashMap<>();
    /// Those of them that the topic has, and that are not passed over yet.
    private final Map<Long, Integer> found = new HashMap<>();
    /// Of the input's first `hashCount` records.
    private long[] hashes = new long[2];
    private int hashCount;
    private ImportJournal journal;
    /// Null unless an earlier import is resumed.
    private Checkpoint earlier;
    private boolean isJournaled = true;
    private long records;
    private long digest;
    private long passedOver;

    ImportProgress(Terminal terminal, ClusterClients cluster, String topic, TopicRules rules) {
        this.terminal = terminal;
        this.cluster = cluster;
        this.topic = topic;
        this.rules = rules;
    }

    /// Is shown each record of the input, before any is sent.
    void see(RecordImport.Row row) {
        long hash = hash(row.encoded());
        if (hashCount < identity.length) identity[hashCount] = RecordHash.ofKeyAndValue(row.read());
        if (hashCount < HASHES_MAX) {
            if (hashCount == hashes.length) hashes = Arrays.copyOf(hashes, 2 * hashCount);
            hashes[hashCount++] = hash;
        }
        if (journal != null) compare(hash);
        else if (hashCount == 2) openJournal();
    }

    private void openJournal() {
        journal = ImportJournal.of(terminal, cluster.topic(topic).topicId().toString(), identity[0],
                identity[hashCount - 1]);
        earlier = journal.read();
        for (int i = 0; i < hashCount; i++) compare(hashes[i]);
    }

    private void compare(long hash) {
        if (earlier == null) return;
        if (records < earlier.records()) digest = RecordHash.with(digest, hash);
        else if (records < earlier.records() + DOUBTFUL_RECORDS) doubtful.merge(hash, 1, Integer::sum);
        records++;
    }

    /// Comes between the last [#see] and the first [#isWritten].
    void begin() {
        if (hashCount == 1) openJournal();
        if (earlier != null) {
            if (records < earlier.records() || digest != earlier.digest()) {
                throw changed("its first " + earlier.records() + " records are written, and have changed");
            }
            findWritten();
        }
        records = 0;
        digest = 0;
        if (earlier == null && journal != null) noteCheckpoint();
    }

    /// To go on would leave a row in the topic in both its forms, or pass over rows of what is really another input.
    private Failure changed(String cause) {
        return journal.obstacle(cause).hint("to resume", "undo the changes to written rows, and send them afterwards");
    }

    private void findWritten() {
        var planned = new HashMap<Long, Integer>();
        for (long each : earlier.next()) planned.merge(each, 1, Integer::sum);
        List<TopicPartition> partitions = cluster.admin().partitions(topic);
        Map<TopicPartition, Long> ends = replicatedEnds(partitions);
        try (Consumer consumer = cluster.consumer(Map.of("auto.offset.reset", "earliest",
                        "isolation.level", "read_uncommitted", "enable.auto.commit", "false"));
                Waiting _ = Waiting.tell(terminal, consumer::waitingFor)) {
            consumer.assign(partitions);
            var expected = new HashMap<>(earlier.offsets());
            for (TopicPartition each : partitions) {
                consumer.seek(each, Math.min(ends.get(each), expected.computeIfAbsent(each.partition(), _ -> 0L)));
            }
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                for (Received each : consumer.poll(POLL)) {
                    // A row that compaction has removed would be written again, and replace the later one of its key.
                    if (expected.put(each.partition(), each.offset() + 1) < each.offset() && rules.mayBeCompacted()) {
                        throw journal.obstacle("compaction may have removed some of its records, before offset "
                                + each.offset() + " of partition " + each.partition());
                    }
                    recognize(each, planned);
                }
            }
        } catch (Refused e) {
            throw journal.obstacle("the topic cannot be read: " + e.getMessage());
        }
    }

    /// The ends of the partitions, once all that their leaders have is readable. Below `min.insync.replicas`, rows of
    /// the earlier import can lie behind the high watermark, where they would not be found and yet appear later.
    private Map<TopicPartition, Long> replicatedEnds(List<TopicPartition> partitions) {
        Admin admin = cluster.admin();
        Map<TopicPartition, Long> written = admin.logEnds(partitions);
        long deadlineMs = admin.links().nowMs() + REPLICATION_WAIT_MS;
        while (true) {
            boolean isLastLook = admin.links().nowMs() >= deadlineMs;
            Map<TopicPartition, Long> ends = admin.offsets(partitions, Admin.LATEST);
            TopicPartition behind =
                    partitions.stream().filter(each -> ends.get(each) < written.get(each)).findFirst().orElse(null);
            if (behind == null) return ends;
            if (isLastLook || !admin.links().sleep(POLL.toMillis())) {
                throw Failure.of(Exit.FAILED, "M-1020 NOT_ENOUGH_REPLICAS_AFTER_APPEND", behind + ": offsets "
                                + ends.get(behind) + " to " + (written.get(behind) - 1) + " are written and not yet"
                                + " replicated, and may be rows of the import that stopped")
                        .hint("to resume", "run the import again when enough replicas are in sync")
                        .hint("to see the replicas", "moldau topic describe " + topic);
            }
        }
    }

    /// Notes a record of the topic as found, if the input has it.
    ///
    /// @param planned by their hashes, the records that the earlier import may have sent and that are not seen yet
    private void recognize(Received record, Map<Long, Integer> planned) {
        List<Long> possible = RecordHash.possibleFor(record);
        Long sent = possible.stream().filter(planned::containsKey).findFirst().orElse(null);
        Long hash = sent != null ? sent : possible.stream().filter(doubtful::containsKey).findFirst().orElse(null);
        if (hash == null) return;
        takeOne(planned, hash);
        if (!takeOne(doubtful, hash)) {
            throw changed("records that it has written have changed, such as the one at offset " + record.offset()
                    + " of partition " + record.partition());
        }
        found.merge(hash, 1, Integer::sum);
    }

    private long hash(Event event) {
        return RecordHash.of(event, rules.isKnownToKeepTimestamps());
    }

    /// Is asked about each record of the input, in the same order.
    boolean isWritten(Event event) {
        long hash = hash(event);
        digest = RecordHash.with(digest, hash);
        records++;
        boolean isWritten = earlier != null && (records <= earlier.records() || takeOne(found, hash));
        if (isWritten) passedOver++;
        return isWritten;
    }

    /// A checkpoint must not forget records that an earlier import wrote and that are still to come.
    boolean isCheckpointDue() {
        return isJournaled && records % CHECKPOINT_RECORDS == 0 && found.isEmpty()
                && (earlier == null || records > earlier.records());
    }

    /// All records so far must have been acknowledged.
    void noteCheckpoint() {
        var offsets = new TreeMap<Integer, Long>();
        cluster.admin().offsets(cluster.admin().partitions(topic), Admin.LATEST)
                .forEach((each, end) -> offsets.put(each.partition(), end));
        long[] next = Arrays.copyOfRange(hashes, (int) Math.min(records, hashCount),
                (int) Math.min(records + CHECKPOINT_RECORDS, hashCount));
        try {
            journal.write(new Checkpoint(records, digest, offsets, next));
        } catch (IOException e) {
            isJournaled = false;
            terminal.err().println("% if this import stops midway, it cannot be resumed, because " + journal.file()
                    + " cannot be written; XDG_STATE_HOME names another directory");
        }
    }

    boolean canBeResumed() {
        return isJournaled;
    }

    /// How many records an earlier import has written.
    long passedOver() {
        return passedOver;
    }

    /// All records must have been acknowledged.
    void finish() {
        try {
            if (journal != null && Files.exists(journal.file())) journal.delete();
        } catch (IOException e) {
            terminal.err().println("% the import is complete, but the next one of this input will pass over its"
                    + " records unless you delete " + journal.file());
        }
    }

    private static boolean takeOne(Map<Long, Integer> counts, long hash) {
        if (!counts.containsKey(hash)) return false;
        counts.compute(hash, (_, count) -> count == 1 ? null : count - 1);
        return true;
    }
}
