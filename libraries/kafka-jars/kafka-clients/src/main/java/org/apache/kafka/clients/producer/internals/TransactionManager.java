package org.apache.kafka.clients.producer.internals;

import java.util.HashSet;
import java.util.Set;
import moldau.swap.ResumingSinks;
import moldau.swap.client.engine.producer.ProducerEngine;
import moldau.swap.client.engine.producer.TransactionDriver.ProducerEpoch;
import org.apache.kafka.common.TopicPartition;

/// What Flink's and Hazelcast's exactly-once sinks find by reflection in a producer. It decides nothing: it shows the
/// producer's epoch, and passes the sinks' changes on to the producer, which checks them.
///
/// The sinks know the private members by name, and hold this object's monitor while they change them.
///
/// - To reuse a producer, they set `transactionalId`, and set `currentState` to `UNINITIALIZED`.
/// - To resume a transaction, they go to `INITIALIZING`, set `producerIdAndEpoch`, and go to `IN_TRANSACTION`.
public final class TransactionManager {
    private enum State { UNINITIALIZED, INITIALIZING, READY, IN_TRANSACTION }

    private record ProducerIdAndEpoch(long producerId, short epoch) {}

    private static final class Sequences {
        /// The producer starts its sequence numbers again by itself, whenever its epoch changes.
        void reset() {}
    }

    private final ProducerEngine engine;
    private final Class<?> producerType;
    private final Sequences txnPartitionMap = new Sequences();
    /// Always empty. Flink looks at it after a flush, and the coordinator then knows every partition that was written.
    private final Set<TopicPartition> newPartitionsInTransaction = new HashSet<>();
    private String transactionalId;
    private State currentState = State.UNINITIALIZED;
    private volatile ProducerIdAndEpoch producerIdAndEpoch = new ProducerIdAndEpoch(-1, (short) -1);
    /// Sinks set this by reflection, but nothing reads it: the end of a resumed transaction is always sent to the
    /// coordinator.
    private boolean transactionStarted;

    public TransactionManager(ProducerEngine engine, Class<?> producerType) {
        this.producerType = producerType;
        this.engine = engine;
        this.transactionalId = engine.transactionalId();
    }

    /// The build puts a call of this method at the start of the producer's `initTransactions`.
    public synchronized void beforeInit() {
        if (currentState != State.UNINITIALIZED) return;
        engine.transactions().startOver(transactionalId, ResumingSinks.use(producerType));
        currentState = State.INITIALIZING;
    }

    /// The build puts a call of this method after each transactional call that has succeeded.
    public void afterCall() {
        ProducerEpoch now = engine.epoch();
        producerIdAndEpoch = new ProducerIdAndEpoch(now.producerId(), now.epoch());
    }

    private void transitionTo(State next) {
        if (next == State.INITIALIZING) engine.transactions().startOver(transactionalId, true);
        if (next == State.IN_TRANSACTION) {
            engine.transactions().resume(new ProducerEpoch(producerIdAndEpoch.producerId, producerIdAndEpoch.epoch));
        }
        currentState = next;
    }
}
