package moldau.state.transaction;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import moldau.base.sim.Choices;
import moldau.wire.Errors;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;

/// A transactional producer of KIP-890 that repeats itself until it is answered, gives up what it waits for when
/// it aborts, and crashes.
final class SimulatedProducer {
    private static final Set<Short> FATAL = Set.of(Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH,
            Errors.INVALID_PRODUCER_ID_MAPPING, Errors.INVALID_TXN_STATE);
    private static final Set<Short> ABORTABLE =
            Set.of(Errors.TRANSACTION_ABORTABLE, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    private static final int END_VERSION = 5;
    private static final int AGAIN_ONE_IN = 6;

    final String id;
    final List<Attempt> attempts = new ArrayList<>();
    private final SimulatedCluster cluster;
    private final Map<Integer, Integer> sequences = new HashMap<>();
    /// By partition: what was sent and not answered.
    private final Map<Integer, Sending> underWay = new HashMap<>();
    private Phase phase = Phase.NEW;
    private long producerId;
    private short epoch;
    private Attempt attempt;
    private int life;
    private boolean isWaiting;

    private enum Phase { NEW, IDLE, OPEN, COMMITTING, ABORTING }

    private record Sending(int sequence, String record) {}

    /// One transaction as its producer knows it.
    static final class Attempt {
        final String name;
        final List<String> acknowledged = new ArrayList<>();
        boolean commitWanted;
        /// Null until the producer was told.
        Boolean committed;

        Attempt(String name) {
            this.name = name;
        }
    }

    SimulatedProducer(String id, SimulatedCluster cluster) {
        this.id = id;
        this.cluster = cluster;
    }

    void crash() {
        life++;
        isWaiting = false;
        phase = Phase.NEW;
        attempt = null;
    }

    /// Does what is next, or now and then says again what was not answered.
    void act(Choices choices) {
        if (isWaiting && !choices.rarely(AGAIN_ONE_IN)) return;
        switch (phase) {
            case NEW -> init();
            case IDLE -> begin();
            case OPEN -> {
                int what = choices.below(16);
                if (what < 7) send(choices.below(SimulatedCluster.PARTITIONS), choices);
                else if (what == 15) phase = Phase.ABORTING;
                else if (underWay.isEmpty() && !attempt.acknowledged.isEmpty()) {
                    attempt.commitWanted = true;
                    phase = Phase.COMMITTING;
                }
            }
            case COMMITTING, ABORTING -> end();
        }
    }

    private void begin() {
        attempt = new Attempt(id + "-" + attempts.size());
        attempts.add(attempt);
        phase = Phase.OPEN;
    }

    private void becomes(long newId, short newEpoch) {
        assertTrue(newEpoch < Short.MAX_VALUE, "the epoch that only fences was handed out");
        producerId = newId;
        epoch = newEpoch;
        sequences.clear();
        underWay.clear();
        phase = Phase.IDLE;
        life++;
    }

    private void init() {
        int asked = life;
        isWaiting = true;
        var request = InitProducerIdRequest.DEFAULT.withTransactionalId(id)
                .withTransactionTimeoutMs(CoordinatorStage.TIMEOUT_MS);
        Consumer<InitProducerIdResponse> answered = answer -> {
            if (life != asked) return;
            isWaiting = false;
            if (answer.errorCode() == Errors.NONE) becomes(answer.producerId(), answer.producerEpoch());
        };
        cluster.ask(coordinator -> coordinator.initProducerId(request, END_VERSION,
                coordinator.needsProducerId(id) ? cluster.stage.freshProducerId() : -1), answered);
    }

    private void send(int partition, Choices choices) {
        if (underWay.containsKey(partition) && !choices.rarely(AGAIN_ONE_IN)) return;
        Sending sending = underWay.computeIfAbsent(partition, _ -> new Sending(
                sequences.merge(partition, 1, Integer::sum) - 1, attempt.name + "/" + choices.below(1 << 16)));
        int asked = life;
        Attempt of = attempt;
        cluster.produce(partition, id, producerId, epoch, sending.sequence(), sending.record(), error -> {
            if (life != asked || attempt != of || underWay.get(partition) != sending) return;
            if (error == Errors.NONE) {
                of.acknowledged.add(sending.record());
                underWay.remove(partition);
            } else if (FATAL.contains(error)) {
                crash();
            } else if (ABORTABLE.contains(error)) {
                phase = Phase.ABORTING;
            }
        });
    }

    private void end() {
        int asked = life;
        isWaiting = true;
        boolean commits = phase == Phase.COMMITTING;
        Attempt of = attempt;
        var request = new EndTxnRequest(id, producerId, epoch, commits);
        Consumer<EndTxnResponse> answered = answer -> {
            if (life != asked) return;
            isWaiting = false;
            if (answer.errorCode() == Errors.NONE) {
                of.committed = commits;
                becomes(answer.producerId(), answer.producerEpoch());
            } else if (FATAL.contains(answer.errorCode())) {
                crash();
            }
        };
        cluster.ask(coordinator -> {
            short current = coordinator.describe(id).answer().producerEpoch();
            var decision = coordinator.end(request, END_VERSION,
                    coordinator.needsNextProducerId(id) ? cluster.stage.freshProducerId() : -1);
            assertTrue(decision.records().isEmpty() || request.producerEpoch() == current,
                    "a request of another epoch has ended a transaction");
            return decision;
        }, answered);
    }
}
