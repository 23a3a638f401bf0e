package moldau.trials.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/// The calls of [RandomCalls] that read, seek and commit. Each ends in a state that does not depend on timing.
final class TwinConsumer {
    private static final Duration TICK = Duration.ofMillis(50);

    private final TwinStage stage;
    private final CallLog log;
    private final Random random;
    private final TwinGroup group;
    private final List<TopicPartition> partitions;
    private final boolean readsCommitted;
    private final int recordsMax;

    TwinConsumer(TwinStage stage, CallLog log, Random random, TwinGroup group, Map<String, Object> settings) {
        this.stage = stage;
        this.log = log;
        this.random = random;
        this.group = group;
        this.partitions = RandomCalls.partitions(stage);
        this.readsCommitted = settings.get("isolation.level").equals("read_committed");
        this.recordsMax = (Integer) settings.get("max.poll.records");
    }

    private KafkaConsumer<String, String> consumer() {
        return group.consumer();
    }

    private List<TopicPartition> assigned() {
        return partitions.stream().filter(consumer().assignment()::contains).toList();
    }

    /// Mostly a partition that is assigned.
    private TopicPartition pick() {
        return RandomCalls.oneOf(random, assigned().isEmpty() || random.nextInt(8) == 0 ? partitions : assigned());
    }

    private TwinStage.Bounds bounds(TopicPartition partition) {
        return stage.bounds(partition.topic(), partition.partition());
    }

    Map<TopicPartition, OffsetAndMetadata> positions() {
        var all = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (TopicPartition each : assigned()) all.put(each, new OffsetAndMetadata(consumer().position(each)));
        return all;
    }

    void tellState() {
        log.say("state", "positions " + offsets(positions()) + ", paused " + CallLog.sorted(consumer().paused())
                + ", subscription " + CallLog.sorted(consumer().subscription()));
        log.say("committed", stage.committed());
    }

    private static Map<String, String> offsets(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var all = new TreeMap<String, String>();
        offsets.forEach((at, next) -> all.put(at.toString(), next == null ? "none" : next.offset() + next.metadata()));
        return all;
    }

    /// Reads every partition that is not paused up to its end.
    void readAll() {
        if (assigned().isEmpty()) {
            log.ask("poll", () -> group.poll(Duration.ZERO).count());
            return;
        }
        var ends = new HashMap<TopicPartition, TwinStage.Bounds>();
        for (TopicPartition each : assigned()) if (!consumer().paused().contains(each)) ends.put(each, bounds(each));
        read("poll to the end", new TreeMap<>(), () -> ends.keySet().stream().allMatch(each -> {
            long position = consumer().position(each);
            TwinStage.Bounds its = ends.get(each);
            return position >= (readsCommitted ? its.lastStable() : its.end()) && position <= its.end();
        }));
    }

    /// Leaves a partition in the middle of what was fetched. Only polls of one record stop at a certain place.
    void readOne() {
        TopicPartition partition = pick();
        if (recordsMax > 1 || !assigned().contains(partition)) return;
        TwinStage.Bounds its = bounds(partition);
        long from = consumer().position(partition);
        long end = readsCommitted ? its.lastStable() : its.end();
        if (from < its.start() || from >= end || consumer().paused().contains(partition)) return;
        var seen = new TreeMap<String, List<String>>();
        group.whilePaused(() -> {
            consumer().resume(List.of(partition));
            read("poll one of " + partition, seen, () -> !seen.isEmpty() || consumer().position(partition) >= end);
        });
    }

    private void read(String call, Map<String, List<String>> seen, BooleanSupplier isDone) {
        var next = new HashMap<TopicPartition, OffsetAndMetadata>();
        var start = positions();
        var inRange = assigned().stream().filter(each -> bounds(each).contains(start.get(each).offset())).toList();
        TwinStage.await("all is read", 0, () -> {
            if (isDone.getAsBoolean()) return true;
            try {
                ConsumerRecords<String, String> records = group.poll(TICK);
                if (records.count() > recordsMax) throw new AssertionError(records.count() + " records in one poll");
                for (var each : records) {
                    of(seen, new TopicPartition(each.topic(), each.partition())).add(describe(each));
                }
                records.nextOffsets().forEach((partition, its) -> {
                    // Apache's consumer also names partitions whose fetch came back empty, if it did so in time.
                    boolean hasMoved = !records.records(partition).isEmpty()
                            || its.offset() > next.getOrDefault(partition, start.get(partition)).offset()
                                    && (inRange.contains(partition) || next.containsKey(partition));
                    if (hasMoved) next.put(partition, its);
                });
            } catch (OffsetOutOfRangeException e) {
                e.offsetOutOfRangePartitions().forEach((at, offset) -> of(seen, at).add("out of range " + offset));
                consumer().seekToBeginning(e.partitions());
            }
            return false;
        });
        log.say(call, seen + ", next " + offsets(next));
    }

    private static List<String> of(Map<String, List<String>> seen, TopicPartition partition) {
        return seen.computeIfAbsent(partition.toString(), _ -> new ArrayList<>());
    }

    private static String describe(ConsumerRecord<String, String> record) {
        var headers = new StringBuilder();
        record.headers().forEach(each -> headers.append(each.key()).append(each.value() == null ? "!" : "="));
        return record.offset() + ":" + record.key() + "=" + record.value() + "@" + record.timestamp() + "/"
                + record.timestampType() + "/" + record.serializedKeySize() + "+" + record.serializedValueSize() + "/"
                + record.leaderEpoch().orElse(-1) + headers;
    }

    void seek() {
        TopicPartition partition = pick();
        long end = bounds(partition).end();
        long offset = random.nextLong(end + 1);
        switch (random.nextInt(7)) {
            case 0 -> log.run("seekToBeginning " + partition, () -> consumer().seekToBeginning(List.of(partition)));
            case 1 -> log.run("seekToEnd " + partition, () -> consumer().seekToEnd(List.of(partition)));
            case 2 -> log.run("seekToBeginning of all", () -> consumer().seekToBeginning(List.of()));
            case 3 -> seekBeyond(partition, end);
            case 4 -> log.run("seek with an epoch " + partition + " " + offset,
                    () -> consumer().seek(partition, new OffsetAndMetadata(offset, Optional.of(0), "")));
            default -> log.run("seek " + partition + " " + offset, () -> consumer().seek(partition, offset));
        }
        log.ask("position " + partition, () -> consumer().position(partition));
    }

    /// It reads at once, because timing would decide whether a fetch comes before the next records are written.
    private void seekBeyond(TopicPartition partition, long end) {
        if (!log.run("seek beyond " + partition, () -> consumer().seek(partition, end + 2))) return;
        consumer().resume(List.of(partition));
        readAll();
    }

    /// Reads at once where retention has overtaken the position. Otherwise timing would decide whether Apache's
    /// consumer has a fetch under way, and so resets the position in a poll for which the partition is paused.
    void readWhereOvertaken() {
        List<TopicPartition> overtaken = assigned().stream()
                .filter(each -> stage.isDeleted(each.topic(), each.partition(), consumer().position(each))).toList();
        if (overtaken.isEmpty()) return;
        consumer().resume(overtaken);
        readAll();
    }

    void pauseOrResume() {
        List<TopicPartition> chosen = List.of(pick());
        if (random.nextInt(3) == 0) log.run("pause " + chosen, () -> consumer().pause(chosen));
        else log.run("resume " + chosen, () -> consumer().resume(chosen));
    }

    void ask() {
        TopicPartition partition = pick();
        long timestampMs = TwinProducer.FIRST_TIMESTAMP_MS + random.nextInt(40);
        switch (random.nextInt(5)) {
            case 0 -> log.ask("committed()", () -> offsets(consumer().committed(Set.copyOf(partitions))));
            case 1 -> log.ask("beginningOffsets", () -> consumer().beginningOffsets(List.of(partition)));
            case 2 -> log.ask("endOffsets", () -> consumer().endOffsets(List.of(partition)));
            case 3 -> log.ask("offsetsForTimes " + partition + " " + timestampMs, () -> {
                var found = consumer().offsetsForTimes(Map.of(partition, timestampMs)).get(partition);
                if (found == null) return "none";
                // A transaction's marker has the time of the clock.
                return found.offset() + "@" + Math.min(found.timestamp(), 9_999) + found.leaderEpoch();
            });
            default -> group.tellIdentity();
        }
    }

    void commit() {
        TopicPartition partition = pick();
        var given = Map.of(partition, new OffsetAndMetadata(random.nextLong(bounds(partition).end() + 1),
                random.nextInt(12) == 0 ? "m".repeat(5_000) : "m" + random.nextInt(10)));
        String told = partition + " " + given.get(partition).offset();
        switch (random.nextInt(4)) {
            case 0 -> log.run("commitSync " + told, () -> consumer().commitSync(given));
            case 1 -> commitAsync(told, given);
            default -> {
                if (log.run("commitSync", consumer()::commitSync)) log.say("epochs", epochs());
            }
        }
    }

    private Map<String, Object> epochs() {
        var all = new TreeMap<String, Object>();
        consumer().committed(consumer().assignment()).forEach((at, next) -> all.put(at.toString(), next.leaderEpoch()));
        return all;
    }

    private void commitAsync(String told, Map<TopicPartition, OffsetAndMetadata> given) {
        var calls = new ArrayList<String>();
        // With the consumer protocol, Apache's consumer passes no offsets with a failure.
        consumer().commitAsync((offsets, why) ->
                calls.add(why == null ? "" + offsets(offsets) : CallLog.describe(why)));
        consumer().commitAsync(given, (_, why) -> calls.add(told + " " + CallLog.describe(why)));
        TwinStage.await("both callbacks have run", 1, () -> {
            consumer().commitSync(Map.of());
            return calls.size() == 2;
        });
        log.say("commitAsync twice", calls);
    }

    /// A wakeup ends one call that would wait, and no other.
    void wakeUp() {
        if (assigned().isEmpty()) return;
        // A commit is sent in spite of a wakeup only if the coordinator is known.
        consumer().committed(Set.copyOf(partitions));
        int kind = random.nextInt(6);
        TopicPartition partition = RandomCalls.oneOf(random, assigned());
        group.whilePaused(() -> {
            if (kind > 0) consumer().wakeup();
            switch (kind) {
                case 0 -> {
                    CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS).execute(consumer()::wakeup);
                    log.ask("poll, woken meanwhile", () -> group.poll(TwinStage.PATIENCE).count());
                }
                case 1 -> log.run("wakeup, commitSync", consumer()::commitSync);
                case 2 -> log.ask("wakeup, committed()", () -> offsets(consumer().committed(Set.of(partition))));
                // With the consumer protocol, Apache's endOffsets() leaves the wakeup to the next call.
                case 3 -> log.ask("wakeup, endOffsets",
                        () -> group.isClassic() ? consumer().endOffsets(List.of(partition)) : "left out");
                case 4 -> log.ask("wakeup, position", () -> consumer().position(partition));
                default -> log.run("wakeup twice", consumer()::wakeup);
            }
            log.ask("poll", () -> group.poll(Duration.ZERO).count());
            log.ask("poll", () -> group.poll(Duration.ZERO).count());
        });
        // Apache's consumer keeps the request of a committed() that was woken, for the next call with its partitions.
        consumer().committed(Set.copyOf(partitions));
        TwinGroup.takesCommit(consumer());
    }
}
