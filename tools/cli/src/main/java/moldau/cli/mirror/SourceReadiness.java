package moldau.cli.mirror;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.client.engine.stored.FirstFetches;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.batch.Batch;

/// Finds what a promotion would wait for at the source even after the applications have stopped, so that nobody learns
/// of it in the downtime.
record SourceReadiness(ClusterAdmin source, PlanFindings found) {
    private static final byte READ_COMMITTED = 1;
    /// The transactions of running applications end within this time, as a rule.
    private static final long TRANSACTIONS_MS = 2_000;
    /// The default of `transaction.max.timeout.ms`, after which a coordinator aborts a transaction that it knows.
    private static final long HANGING_MS = 900_000;

    void check() {
        if (!found.topics.isEmpty()) found.attempt("the source's partitions", () -> transactions(readable()));
    }

    private List<TopicPartition> readable() {
        var readable = new ArrayList<TopicPartition>();
        for (var topic : source.topics().describe(List.copyOf(found.topics))) {
            if (topic.errorCode() != Errors.NONE) continue;
            int operations = topic.topicAuthorizedOperations();
            if (operations != Integer.MIN_VALUE && (operations & 1 << AclOperation.READ.code()) == 0) {
                // The brokers report on a topic that they copy already, and their user may be another.
                if (found.isNew(topic.name())) {
                    found.notes.problem("the source refuses the records of " + topic.name() + ", which take Read");
                }
                continue;
            }
            for (var each : topic.partitions()) {
                var partition = new TopicPartition(topic.name(), each.partitionIndex());
                if (each.leaderId() >= 0) readable.add(partition);
                else found.notes.problem(partition + " has no leader at the source");
            }
        }
        return readable;
    }

    private void transactions(List<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = source.offsets().at(partitions, AdminOffsets.LATEST);
        Map<TopicPartition, Long> open = stableEnds(partitions);
        open.entrySet().removeIf(each -> each.getValue() >= ends.get(each.getKey()));
        if (open.isEmpty()) return;
        source.waiting().pause(TRANSACTIONS_MS);
        open.entrySet().retainAll(stableEnds(open.keySet()).entrySet());
        report(open);
    }

    private Map<TopicPartition, Long> stableEnds(Collection<TopicPartition> partitions) {
        var ends = new TreeMap<TopicPartition, Long>();
        partitions.forEach(each -> ends.put(each, AdminOffsets.LATEST));
        source.offsets().at(ends, READ_COMMITTED).forEach((partition, stable) -> ends.put(partition, stable.offset()));
        return ends;
    }

    /// @param open where the oldest open transaction of each partition begins
    private void report(Map<TopicPartition, Long> open) {
        long sinceMs = source.wallMs() - HANGING_MS;
        var records = new FirstFetches(source, open);
        var old = new TreeMap<TopicPartition, Instant>();
        open.forEach((partition, offset) -> {
            Batch first = records.between(partition, offset, offset + 1).get();
            boolean isOld = first != null && first.isTransactional() && first.maxTimestamp() < sinceMs;
            if (isOld) old.put(partition, Instant.ofEpochMilli(first.maxTimestamp()));
        });
        var recent = source.offsets().at(old.keySet().stream().collect(Collectors.toMap(each -> each, _ -> sinceMs)));
        open.forEach((partition, offset) -> {
            String text = partition + " has a transaction open at " + offset;
            if (old.containsKey(partition) && !follows(offset, recent.get(partition))) {
                found.notes.problem(text + ", with records of " + old.get(partition)
                        + ". If it hangs, abort it at the source with kafka-transactions.sh");
            } else {
                found.notes.waiting(text + ", which must end before a promotion");
            }
        });
    }

    /// Streams and Flink give their records the time of the event, which may be long ago. The markers of their earlier
    /// transactions have the broker's time, and show that this one is young.
    private boolean follows(long offset, ListedOffset recent) {
        boolean isOfWrongClock = recent.timestampMs() > source.wallMs() + HANGING_MS;
        return recent.offset() >= 0 && recent.offset() < offset && !isOfWrongClock;
    }
}
