package moldau.state.transaction;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Choices;
import moldau.base.sim.Generated;
import moldau.wire.record.TransactionLogValue;
import org.junit.jupiter.api.Test;

/// Producers write, commit, abort and crash, the coordinator fails over and loses what was not committed,
/// messages come late, twice or never, epochs run out (B11, B12); and then all is well again and every
/// transaction must have ended in one way everywhere (I35, I36, I38-I40, I42).
final class TransactionSimulationTest {
    private static final int STEPS = 600;

    @Test
    void transactionsAreWholeWhateverHappensAndEnd() {
        Generated.check(500, TransactionSimulationTest::run);
    }

    /// The first of so many seeds in which something is wrong, or -1.
    static long firstBroken(int seeds) {
        for (long seed = 0; seed < seeds; seed++) {
            try {
                run(Choices.ofSeed(seed));
            } catch (AssertionError | RuntimeException found) {
                return seed;
            }
        }
        return -1;
    }

    private static void run(Choices choices) {
        var cluster = new SimulatedCluster();
        var producers = new ArrayList<SimulatedProducer>();
        for (int i = 0; i <= choices.below(3); i++) {
            producers.add(new SimulatedProducer("p" + i, cluster));
            if (choices.flip()) wearOut("p" + i, choices.below(4), cluster.stage);
        }
        cluster.stage.commitsByItself = !choices.flip();
        for (int i = 0; i < STEPS; i++) step(choices, cluster, choices.pick(producers));
        rest(choices, cluster, producers);
    }

    /// Few epochs are left.
    private static void wearOut(String id, int left, CoordinatorStage stage) {
        var value = TransactionLogValue.DEFAULT.withProducerId(stage.freshProducerId())
                .withProducerEpoch((short) (TransactionalIds.EPOCH_LAST - left)).withPreviousProducerId(-1)
                .withNextProducerId(-1)
                .withTransactionTimeoutMs(CoordinatorStage.TIMEOUT_MS)
                .withTransactionStatus(TransactionState.EMPTY.id());
        stage.log.records.add(new TransactionRecord(id, value));
        stage.failOver(stage.log.endOffset());
    }

    private static void step(Choices choices, SimulatedCluster cluster, SimulatedProducer producer) {
        CoordinatorStage stage = cluster.stage;
        switch (choices.below(48)) {
            case 40, 41 -> cluster.announce();
            case 42 -> stage.pass(choices.pick(1, 100, 3_000));
            case 43 -> stage.pass(choices.pick(CoordinatorStage.TIMEOUT_MS, 60_000));
            case 44 -> producer.crash();
            case 45 -> stage.failOver(
                    stage.committedEnd + choices.below((int) (stage.log.endOffset() - stage.committedEnd) + 1));
            case 46, 47 -> stage.commitUpTo(stage.log.endOffset());
            case 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14 -> producer.act(choices);
            default -> cluster.deliver(choices);
        }
    }

    /// Whoever has something open does not come back; the coordinator ends it when its time is over.
    private static void rest(Choices choices, SimulatedCluster cluster, List<SimulatedProducer> producers) {
        cluster.stage.commitsByItself = true;
        cluster.stage.commitUpTo(cluster.stage.log.endOffset());
        for (int second = 0; second < 60; second++) {
            cluster.stage.pass(1_000);
            cluster.announce();
            cluster.deliverAll();
        }
        cluster.check(producers);
    }
}
