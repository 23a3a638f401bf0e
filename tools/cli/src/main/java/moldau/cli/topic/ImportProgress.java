package moldau.cli.topic;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.cli.topic.ImportJournal.Checkpoint;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;

/// Lets an interrupted import resume without duplicates. A transaction would not do that, because most consumers read
/// aborted records too, and because it may last only minutes.
///
/// An import periodically writes a checkpoint to its [ImportJournal]. Any record after the checkpoint may have been
/// written, with or without an acknowledgement. So the next import looks for those records in the topic.
final class ImportProgress {
    static final int CHECKPOINT_RECORDS = 100_000;
    /// How many input records after the checkpoint are looked for in the topic. This is twice the checkpoint interval,
    /// because a corrected input may have gained rows before those that were written.
    private static final int DOUBTFUL_RECORDS = 2 * CHECKPOINT_RECORDS;
    /// The most record hashes kept in memory. This exceeds the number of rows that a spreadsheet can have.
    private static final int HASHES_MAX = 1 << 21;
    private static final Duration POLL = Duration.ofMillis(200);
    /// How long to wait for the high watermark to catch up. The followers of a busy topic always lag a little.
    private static final long REPLICATION_WAIT_MS = 3_000;

    private final Terminal terminal;
    private final ClusterClients cluster;
    private final String topic;
    private final TopicRules rules;
    private final Predicate<Received> mayBeCopy;
    private final RecordHash hashing = new RecordHash();
    /// The hashes of the input's first two records, which name the journal. They cover only the unserialized key and
    /// value, so that other options or a new schema version still find the same journal.
    private final long[] identity = new long[2];
    /// The input records after the checkpoint, which may already be written, counted by hash.
    private final Map<Long, Integer> doubtful = new HashMap<>();
    /// The input records that were found in the topic and are still to be skipped, counted by hash.
    private final Map<Long, Integer> found = new HashMap<>();
    /// The hashes of the input's first `hashCount` records.
    private long[] hashes = new long[2];
    private int hashCount;
    private ImportJournal journal;
    /// Null unless an earlier import is resumed.
    private Checkpoint earlier;
    private boolean isJournaled = true;
    private long records;
    private long digest;
    private long passedOver;

    /// @param mayBeCopy tells the further tombstones of a key, which do not show that their row is written
    ImportProgress(
            Terminal terminal, ClusterClients cluster, String topic, TopicRules rules, Predicate<Received> mayBeCopy) {
        this.mayBeCopy = mayBeCopy;
        this.terminal = terminal;
        this.cluster = cluster;
        this.topic = topic;
        this.rules = rules;
    }

    /// Hashes one record. Call this for every record of the input before any is sent.
    void see(RecordImport.Row row) {
        long hash = hash(row.encoded());
        if (hashCount < identity.length) identity[hashCount] = hashing.ofKeyAndValue(row.read().get());
        if (hashCount < HASHES_MAX) {
            if (hashCount == hashes.length) hashes = Arrays.copyOf(hashes, 2 * hashCount);
            hashes[hashCount++] = hash;
        }
        if (journal != null) compare(hash);
        else if (hashCount == 2) openJournal();
    }

    /// Without topic ids, as before Apache Kafka 2.8, an import must not continue the journal of another topic.
    private String topicIdentity() {
        var id = cluster.topic(topic).topicId();
        if (!id.isZero()) return id.toString();
        String name = cluster.admin().nodes().describe().clusterId() + '/' + topic;
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private void openJournal() {
        journal = ImportJournal.of(terminal, topicIdentity(), identity[0], identity[hashCount - 1]);
        earlier = journal.read();
        for (int i = 0; i < hashCount; i++) compare(hashes[i]);
    }

    private void compare(long hash) {
        if (earlier == null) return;
        if (records < earlier.records()) digest = RecordHash.with(digest, hash);
        else if (records < earlier.records() + DOUBTFUL_RECORDS) doubtful.merge(hash, 1, Integer::sum);
        records++;
    }

    /// Finds the records that an earlier import has written, or writes the first checkpoint. Call this after the last
    /// [#see] and before the first [#isWritten].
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

    /// The error for an input whose written rows have changed. Resuming would leave both versions of a row in the
    /// topic, or skip rows of what is really another input.
    private Failure changed(String cause) {
        return journal.obstacle(cause).hint("to resume", "undo the changes to written rows, and send them afterwards");
    }

    private void findWritten() {
        var planned = new HashMap<Long, Integer>();
        for (long each : earlier.next()) planned.merge(each, 1, Integer::sum);
        List<TopicPartition> partitions = cluster.admin().topics().partitions(topic);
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

    /// Waits until the high watermarks reach the log end offsets, and returns them. Below `min.insync.replicas`, rows
    /// of the earlier import can lie above the high watermark, where they would not be found and yet appear later.
    private Map<TopicPartition, Long> replicatedEnds(List<TopicPartition> partitions) {
        ClusterAdmin admin = cluster.admin();
        Map<TopicPartition, Long> written = admin.offsets().logEnds(partitions);
        Wait wait = admin.waiting().upTo(REPLICATION_WAIT_MS).every(POLL.toMillis());
        while (true) {
            boolean isLastLook = wait.isOver();
            Map<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
            TopicPartition behind =
                    partitions.stream().filter(each -> ends.get(each) < written.get(each)).findFirst().orElse(null);
            if (behind == null) return ends;
            if (isLastLook) {
                throw Failure.of(Exit.FAILED, "M-1020 NOT_ENOUGH_REPLICAS_AFTER_APPEND", behind + ": offsets "
                                + ends.get(behind) + " to " + (written.get(behind) - 1) + " are written and not yet"
                                + " replicated, and may be rows of the import that stopped")
                        .hint("to resume", "run the import again when enough replicas are in sync")
                        .hint("to see the replicas", "moldau topic describe " + topic);
            }
            wait.pause();
        }
    }

    /// Notes a record of the topic as found, if the input has it.
    ///
    /// @param planned by their hashes, the records that the earlier import may have sent and that are not seen yet
    private void recognize(Received record, Map<Long, Integer> planned) {
        List<Long> possible = mayBeCopy.test(record) ? hashing.withPartition(record)
                : hashing.possibleFor(record);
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
        return hashing.of(event, rules.isKnownToKeepTimestamps());
    }

    /// Whether an earlier import has written this record. Call this once for each record, in input order.
    boolean isWritten(Event event) {
        long hash = hash(event);
        digest = RecordHash.with(digest, hash);
        records++;
        boolean isWritten = earlier != null && (records <= earlier.records() || takeOne(found, hash));
        if (isWritten) passedOver++;
        return isWritten;
    }

    /// Whether to write a checkpoint now. None is written while records of an earlier import remain to be skipped,
    /// because the new checkpoint would lose track of them.
    boolean isCheckpointDue() {
        return isJournaled && records % CHECKPOINT_RECORDS == 0 && found.isEmpty()
                && (earlier == null || records > earlier.records());
    }

    /// Writes a checkpoint to the journal. All records sent so far must have been acknowledged.
    void noteCheckpoint() {
        var offsets = new TreeMap<Integer, Long>();
        cluster.admin().offsets().at(cluster.admin().topics().partitions(topic), AdminOffsets.LATEST)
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

    /// Deletes the journal. All records must have been acknowledged.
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
