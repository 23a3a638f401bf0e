package moldau.state.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import moldau.base.sim.Choices;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.record.TransactionLogValue.TopicPartitions;

/// A coordinator, partitions, and a network between all that delays, loses and repeats what is said.
final class SimulatedCluster {
    static final int PARTITIONS = 3;
    private static final String TOPIC = "t";

    final CoordinatorStage stage = new CoordinatorStage();
    private final List<SimulatedPartition> partitions = new ArrayList<>();
    private final List<Runnable> wire = new ArrayList<>();
    /// Which partitions have confirmed the end of a transaction.
    private final Map<Prepared, Set<Integer>> told = new HashMap<>();

    SimulatedCluster() {
        for (int i = 0; i < PARTITIONS; i++) partitions.add(new SimulatedPartition(i, this::join));
    }

    /// Asks the coordinator by way of the network, and hears from it the same way; perhaps never.
    <A> void ask(Function<TransactionCoordinator, Decision<TransactionRecord, A>> question, Consumer<A> answer) {
        wire.add(() -> stage.<A>ask(() -> question.apply(stage.coordinator), it -> {
            if (it != null) wire.add(() -> answer.accept(it));
        }));
    }

    void produce(int partition, String id, long producerId, short epoch, int sequence, String record,
            Consumer<Short> answer) {
        wire.add(() -> partitions.get(partition).produce(id, producerId, epoch, sequence, record,
                error -> wire.add(() -> answer.accept(error))));
    }

    private void join(int partition, String id, long producerId, short epoch, Consumer<Short> verdict) {
        var asked = new AddPartitionsToTxnRequest.Transaction(id, producerId, epoch, false,
                List.of(AddPartitionsToTxnRequest.Topic.DEFAULT.withName(TOPIC).withPartitions(List.of(partition))));
        this.<AddPartitionsToTxnResponse.Transaction>ask(coordinator -> coordinator.addPartitions(asked, true),
                answer -> verdict.accept(answer.topicResults().getFirst().resultsByPartition().getFirst()
                        .partitionErrorCode()));
    }

    /// The coordinator tells partitions how transactions ended, as far as they have not confirmed it.
    void announce() {
        for (Prepared each : stage.decided()) {
            Set<Integer> confirmed = told.computeIfAbsent(each, _ -> new HashSet<>());
            var missing = new ArrayList<Integer>();
            for (TopicPartitions topic : each.participants()) missing.addAll(topic.partitionIds());
            missing.removeAll(confirmed);
            for (int partition : missing) {
                wire.add(() -> {
                    short error = partitions.get(partition).mark(
                            each.value().producerId(), each.value().producerEpoch(), each.committed());
                    assertTrue(error == Errors.NONE || error == Errors.INVALID_PRODUCER_EPOCH);
                    wire.add(() -> confirmed.add(partition));
                });
            }
            if (missing.isEmpty()) stage.ask(() -> stage.coordinator.completed(each), _ -> {});
        }
    }

    /// One message arrives, not always the oldest, and perhaps it will once more; or it is lost.
    void deliver(Choices choices) {
        if (wire.isEmpty()) return;
        int which = choices.below(4) < 3 ? 0 : choices.below(wire.size());
        switch (choices.below(16)) {
            case 14 -> wire.get(which).run();
            case 15 -> wire.remove(which);
            default -> wire.remove(which).run();
        }
    }

    void deliverAll() {
        while (!wire.isEmpty()) wire.removeFirst().run();
    }

    /// All or nothing of a transaction counts (I35, I36), what the producer was told is so (I40), no partition
    /// takes part in one that is open (I42).
    void check(List<SimulatedProducer> producers) {
        var committed = new ArrayList<String>();
        for (SimulatedPartition each : partitions) committed.addAll(committed(each));
        assertEquals(committed.size(), new HashSet<>(committed).size(), () -> "twice: " + committed);
        for (SimulatedProducer producer : producers) {
            for (SimulatedProducer.Attempt each : producer.attempts) check(each, committed);
        }
    }

    private static void check(SimulatedProducer.Attempt attempt, List<String> committed) {
        List<String> found = committed.stream().filter(each -> each.startsWith(attempt.name + "/")).toList();
        if (found.isEmpty()) {
            assertFalse(Boolean.TRUE.equals(attempt.committed), () -> "lost: " + attempt.name);
            return;
        }
        assertTrue(attempt.commitWanted, () -> attempt.name + " was not to be committed, and " + found + " is");
        assertFalse(Boolean.FALSE.equals(attempt.committed), () -> "aborted, and there: " + found);
        assertEquals(new HashSet<>(attempt.acknowledged), new HashSet<>(found), () -> "torn: " + attempt.name);
    }

    private static List<String> committed(SimulatedPartition partition) {
        var open = new HashMap<Long, List<String>>();
        var committed = new ArrayList<String>();
        for (SimulatedPartition.Entry each : partition.log) {
            if (each.record() != null) {
                open.computeIfAbsent(each.producerId(), _ -> new ArrayList<>()).add(each.record());
                continue;
            }
            List<String> ended = open.remove(each.producerId());
            if (ended != null && each.committed()) committed.addAll(ended);
        }
        assertEquals(Map.of(), open, "transactions hang in partition " + partition.index);
        return committed;
    }
}
