package moldau.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// Remembers in a compacted topic which records of one topic have been replayed.
///
/// A replay claims a batch, sends it, and then replaces the claim with what was written. Of two replays that claim the
/// same record, the first in the journal wins. A claim that was left by a crash is settled by searching the targets for
/// the [ReplayMark]. Transactions would not do, because consumers read aborted records by default.
final class ReplayJournal {
    /// A replay hands records to its producer only for this long after it has claimed them.
    static final Duration SENDING_MAX = Duration.ofSeconds(10);
    /// A claim expires after this time. With [Replay#PRODUCER_SETTINGS], its records have been written or have failed
    /// by then.
    private static final Duration CLAIM_LIFE = Duration.ofSeconds(30);
    private static final Pattern KEY = Pattern.compile("[^/]+/[^/]+/[^/]+");
    /// A topic whose first records, up to so many, include no entry is taken for an application's.
    private static final int FOREIGN_RECORDS_MAX = 10;

    private record Claim(JournalEntry entry, long expiresMs) {}

    private final ClusterAdmin admin;
    private final RangeReader reader;
    private final JournalTopic topic;
    private final TopicPartition journal;
    private final String source;
    /// The prefix of this topic's journal keys. It includes the topic id, because a recreated topic reuses offsets for
    /// other records.
    private final String keyPrefix;
    private final UUID replayId = UUID.randomUUID();
    private final RecordSet sent;
    /// What other replays have sent since this one was planned.
    private final RecordSet sentMeanwhile;
    private final Map<String, Claim> claims = new HashMap<>();
    /// For each claim of an interrupted replay, the records that were found in their targets. A preview must not write
    /// this to the journal.
    private final Map<String, JournalEntry> settled = new HashMap<>();
    /// The records of the other claims of interrupted replays.
    private final RecordSet unsettled;
    /// The records that no entry names, but whose copies were found in their targets.
    private final List<RecordSet.Member> learned = new ArrayList<>();
    private final Set<String> doubts = new LinkedHashSet<>();
    private long keyCount;
    private long position;
    private boolean hasLostEntries;
    /// The timestamp of the oldest entry that is left, which is newer than all that are lost.
    private long oldestEntryMs = Long.MAX_VALUE;
    /// The timestamp of the oldest entry about this topic. An earlier journal may have had more, and been deleted.
    private long knownSinceMs = Long.MAX_VALUE;
    /// The timestamp of the last entry about an earlier topic of this name, of which this one may be a copy.
    private long earlierTopicMs = Long.MIN_VALUE;
    private int foreignRecords;

    ReplayJournal(ClusterAdmin admin, RangeReader reader, String name, MetadataResponse.Topic source,
            LongConsumer memory) {
        this.admin = admin;
        this.reader = reader;
        this.topic = new JournalTopic(admin, name);
        this.journal = new TopicPartition(name, 0);
        this.source = source.name();
        this.keyPrefix = source.name() + "/" + source.topicId() + "/";
        this.sent = new RecordSet(memory);
        this.sentMeanwhile = new RecordSet(memory);
        this.unsettled = new RecordSet(memory);
    }

    /// Reads what earlier replays have sent. It waits for batches that may still be on their way.
    void load() {
        if (!explained(topic::exists)) return;
        topic.flaw().ifPresent(doubts::add);
        readToEnd();
        hasLostEntries = admin.offsets().at(List.of(journal), AdminOffsets.EARLIEST).get(journal) > 0;
        Wait wait = admin.waiting();
        for (String key : List.copyOf(claims.keySet())) {
            while (claims.containsKey(key) && System.currentTimeMillis() < claims.get(key).expiresMs) {
                wait.pause();
                readToEnd();
            }
            Claim abandoned = claims.remove(key);
            if (abandoned == null) continue;
            settle(key, abandoned.entry);
        }
    }

    /// A claim stays open while its target cannot show what became of a record, so that later replays doubt it too.
    private void settle(String key, JournalEntry claim) {
        RecordRuns arrived = arrived(claim);
        sent.addAll(arrived);
        if (arrived.count() < claim.records().count() && hasLostRecords(claim)) unsettled.addAll(claim.records());
        else settled.put(key, JournalEntry.sent(arrived));
    }

    /// Whether a target has deleted records that were written after the claim.
    private boolean hasLostRecords(JournalEntry claim) {
        List<TopicPartition> targets = claim.ends().keySet().stream().filter(this::exists).toList();
        return admin.offsets().at(targets, AdminOffsets.EARLIEST).entrySet().stream()
                .anyMatch(start -> start.getValue() > claim.ends().get(start.getKey()));
    }

    private boolean exists(TopicPartition target) {
        MetadataResponse.Topic found = admin.topics().find(target.topic());
        return found != null && target.partition() < found.partitions().size();
    }

    /// Whether an interrupted replay may have sent the record, whose copy would be deleted by now.
    boolean isUnsettled(RecordSet.Member record) {
        return unsettled.contains(record);
    }

    boolean wasSent(RecordSet.Member record) {
        return sent.contains(record);
    }

    /// Whether the record is older than all entries about its topic, so that only its target can show a replay.
    boolean mayNotKnow(Received record) {
        return record.timestampMs() <= knownSinceMs;
    }

    /// Whether a deleted entry, or one with another topic id, may have been about this record.
    boolean mayHaveForgotten(Received record) {
        return hasLostEntries && record.timestampMs() <= oldestEntryMs || record.timestampMs() <= earlierTopicMs;
    }

    /// Notes that a record has a copy, which retention may delete before the next replay.
    void learn(RecordSet.Member record) {
        sent.add(record);
        learned.add(record);
    }

    /// Returns sentences about records that may be sent a second time.
    Set<String> doubts() {
        return doubts;
    }

    private void readToEnd() {
        explained(() -> position = read(admin.offsets().at(List.of(journal), AdminOffsets.LATEST).get(journal), sent));
    }

    /// @return the position after the reading
    private long read(long before, RecordSet into) {
        reader.read(journal, position, before, () -> false, record -> {
            String key = record.key() == null ? "" : new String(record.key(), UTF_8);
            if (oldestEntryMs == Long.MAX_VALUE) checkBeginning(key, record);
            if (key.startsWith(keyPrefix)) {
                knownSinceMs = Math.min(knownSinceMs, record.timestampMs());
                apply(key, record, into);
            } else if (key.startsWith(source + "/")) {
                earlierTopicMs = Math.max(earlierTopicMs, record.timestampMs());
            }
        });
        return Math.max(position, before);
    }

    private void checkBeginning(String key, Received record) {
        if (KEY.matcher(key).matches()) {
            oldestEntryMs = record.timestampMs();
        } else if (++foreignRecords == FOREIGN_RECORDS_MAX) {
            throw new ReplayFailure(topic.name() + " holds other records, so it cannot be the journal.");
        }
    }

    private void apply(String key, Received record, RecordSet into) {
        JournalEntry entry = JournalEntry.of(record);
        if (entry.isClaim()) {
            long claimedMs = Math.min(record.timestampMs(), System.currentTimeMillis());
            claims.put(key, new Claim(entry, claimedMs + CLAIM_LIFE.toMillis()));
        } else {
            claims.remove(key);
            into.addAll(entry.records());
        }
    }

    private RecordRuns arrived(JournalEntry claim) {
        List<RecordSet.Member> claimed = claim.records().members();
        var missing = new HashSet<String>();
        for (RecordSet.Member each : claimed) missing.add(mark(each));
        claim.ends().forEach((target, from) -> {
            if (!exists(target)) return;
            long end = admin.offsets().at(List.of(target), AdminOffsets.LATEST).get(target);
            reader.read(target, from, end, missing::isEmpty, record -> missing.remove(ReplayMark.of(record)));
        });
        return RecordRuns.of(claimed.stream().filter(each -> !missing.contains(mark(each))).toList());
    }

    private String mark(RecordSet.Member record) {
        return ReplayMark.text(source, record.partition(), record.offset());
    }

    /// Stores what the targets have shown about earlier replays.
    void storeFindings(Producer producer) {
        if (!learned.isEmpty()) createIfMissing();
        learned.stream().gather(Gatherers.windowFixed(JournalEntry.RECORDS_MAX))
                .forEach(each -> confirm(producer, newKey(), each));
        learned.clear();
        settled.forEach((key, entry) -> write(producer, List.of(key), List.of(entry)));
        settled.clear();
    }

    /// Gives a journal that has lost all its entries an empty one. Its time shows which records came after the loss.
    void dateLoss(Producer producer) {
        if (hasLostEntries && oldestEntryMs == Long.MAX_VALUE) confirm(producer, newKey(), List.of());
    }

    private String newKey() {
        return keyPrefix + replayId + "-" + keyCount++;
    }

    void createIfMissing() {
        explained(topic::createIfMissing);
    }

    /// Claims the records of a batch. If the entries of two replays are interleaved, both may give up.
    ///
    /// @return the key of each entry, under which [#write] confirms it
    /// @throws ReplayFailure if another replay has claimed or sent one of the records since [#load]
    List<String> claim(Producer producer, List<JournalEntry> wanted) {
        assert wanted.stream().allMatch(JournalEntry::isClaim) : "an entry without ends";
        List<String> keys = wanted.stream().map(_ -> newKey()).toList();
        long offset = write(producer, keys, wanted);
        if (offset >= 0) explained(() -> position = read(offset, sentMeanwhile));
        if (offset >= 0 && areFree(wanted, keys)) return keys;
        write(producer, keys, Collections.nCopies(keys.size(), JournalEntry.sent(new RecordRuns())));
        throw new ReplayFailure("Another replay of " + source + " has taken some of these records.");
    }

    private boolean areFree(List<JournalEntry> wanted, List<String> ownKeys) {
        var claimed = new RecordSet(_ -> {});
        claims.forEach((key, claim) -> {
            if (!ownKeys.contains(key)) claimed.addAll(claim.entry.records());
        });
        return wanted.stream().map(JournalEntry::records)
                .noneMatch(each -> sentMeanwhile.containsAny(each) || claimed.containsAny(each));
    }

    private void confirm(Producer producer, String key, List<RecordSet.Member> written) {
        write(producer, List.of(key), List.of(JournalEntry.sent(RecordRuns.of(written))));
    }

    /// Writes each entry under the key at its index, and waits for all.
    ///
    /// @return the offset of the last, or -1 if the broker has not said it
    long write(Producer producer, List<String> keys, List<JournalEntry> entries) {
        var results = new ArrayList<CompletableFuture<Sent>>();
        for (int i = 0; i < keys.size(); i++) {
            byte[] key = keys.get(i).getBytes(UTF_8);
            byte[] value = entries.get(i).toBytes();
            results.add(producer.send(new Event(journal.topic(), 0, Event.NOW, key, value, List.of())));
        }
        producer.sendNow();
        long last = explained(() -> {
            try {
                results.forEach(CompletableFuture::join);
                return results.getLast().join().offset();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        });
        // If nobody else has written since the last reading, there is nothing to learn from the next.
        if (last == position + keys.size() - 1) position = last + 1;
        return last;
    }

    /// Adds the journal topic's purpose to an authorization error, because the user has not named that topic.
    private <T> T explained(Supplier<T> call) {
        try {
            return call.get();
        } catch (Refused refused) {
            if (refused.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw refused;
            throw new Refused(refused.code(), "", "A replay notes what it has sent in the topic " + journal.topic()
                    + ". You need Read and Write on that topic, and Create the first time. Otherwise, name a topic of"
                    + " your own as the journal (--journal).");
        }
    }
}
