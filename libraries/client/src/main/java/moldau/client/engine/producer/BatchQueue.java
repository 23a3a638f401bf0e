package moldau.client.engine.producer;

import java.util.ArrayDeque;
import java.util.List;
import moldau.client.TopicPartition;

/// The way to one partition: batches in the order they will have there. Guarded by the
/// [Accumulator]'s monitor.
///
/// ```
///   append -> filling -> ready -> under way -> done
///                          ^-- failed for now, in the order of sequences
/// ```
final class BatchQueue {
    /// Sequences go from 0 to 2^31-1 and around.
    private static final long SEQUENCES = 1L << 31;

    private final TopicPartition at;
    /// The batch that takes records; null if none does.
    ProducerBatch filling;
    final ArrayDeque<ProducerBatch> ready = new ArrayDeque<>();
    int underWay;
    /// The broker that got the last batch, and whether that batch was a retry.
    private int lastBroker;
    private boolean wasLastRetry;
    int nextSequence;
    /// The sequence behind the last batch that a broker has said it wrote.
    int writtenEnd;
    /// A broker has said that it wrote a batch of the producer id that sequences are counted for.
    boolean isBegun;
    /// A batch was refused as too large, so none grows beyond `batch.size` again.
    boolean isNarrow;
    /// Whether it is among [Accumulator#busyLanes].
    boolean isListed;

    BatchQueue(String topic, int partition) {
        this.at = new TopicPartition(topic, partition);
    }

    String topic() {
        return at.topic();
    }

    int partition() {
        return at.partition();
    }

    TopicPartition at() {
        return at;
    }

    /// Whether one of its batches may be written, though nobody has said so yet. After a number that
    /// was refused as out of order nothing was written either.
    boolean isUncertain() {
        if (underWay > 0) return true;
        ProducerBatch first = ready.peekFirst();
        if (first != null && first.hasSequence() && !first.isUncertain) return false;
        for (ProducerBatch each : ready) if (each.isUncertain) return true;
        return false;
    }

    /// What the batch that is being filled may hold.
    int batchBytes(SendLimits limits) {
        return ready.isEmpty() || isNarrow ? limits.batchBytes() : limits.grownBatchBytes();
    }

    /// A batch that has grown behind others does not linger when they are gone.
    void sealIfFull(SendLimits limits) {
        if (filling != null && filling.plainSize() >= batchBytes(limits)) seal();
    }

    /// Takes no more records into the batch that is being filled.
    void seal() {
        if (filling == null) return;
        assert filling.tries == 0 : "a batch of " + this + " left while it was being filled";
        ready.addLast(filling);
        filling = null;
    }

    /// What time does: takes out what was not sent within `deliveryNanos`, then closes the batch being
    /// filled if that has waited for `lingerNanos`. While another waits anyway, it may as well grow.
    ///
    /// @return for how long it will wait; `Long.MAX_VALUE` if it does not
    long tend(long nowNanos, long lingerNanos, long deliveryNanos, List<ProducerBatch> late) {
        while (!ready.isEmpty() && ready.peekFirst().bornNanos + deliveryNanos - nowNanos <= 0) {
            late.add(ready.pollFirst());
        }
        if (filling == null) return Long.MAX_VALUE;
        long leftNanos = filling.bornNanos + lingerNanos - nowNanos;
        if (leftNanos > 0) return leftNanos;
        if (ready.isEmpty()) seal();
        return Long.MAX_VALUE;
    }

    /// Puts back a batch that failed for now, before all that come after it.
    void again(ProducerBatch batch) {
        assert batch.lane == this : batch.lane + " in the queue of " + this;
        var after = new ArrayDeque<ProducerBatch>();
        while (!ready.isEmpty() && goesBefore(ready.peekFirst(), batch)) after.addLast(ready.pollFirst());
        ready.addFirst(batch);
        while (!after.isEmpty()) ready.addFirst(after.pollLast());
    }

    /// Sequences wrap, so their difference decides; without them, age.
    private static boolean goesBefore(ProducerBatch one, ProducerBatch two) {
        if (one.tries == 0) return false;
        if (one.hasSequence() && two.hasSequence()) {
            return ((two.sequence - one.sequence) & Integer.MAX_VALUE) < SEQUENCES / 2;
        }
        return one.bornNanos < two.bornNanos;
    }

    /// Whether the first ready batch may leave: one that is sent again waits for all that are under
    /// way, and goes alone. So does any before the partition is begun: a broker that knows nothing of a
    /// producer takes whatever number comes first, and would take the second batch where it has just
    /// refused the first.
    boolean mayLeave(long nowNanos) {
        ProducerBatch first = ready.peekFirst();
        if (first == null || first.notBeforeNanos - nowNanos > 0) return false;
        boolean isFirst = nextSequence > 0 && !isBegun;
        return underWay == 0 || first.tries == 0 && !isFirst;
    }

    /// Whether a batch for `broker` could get ahead of one that is in flight: a broker answers in order, but two
    /// brokers do not, and later batches may have been acknowledged before a retry. A broker recognizes only the last
    /// five batches of a producer, so it would refuse the retry of a stored batch that is left further behind.
    boolean wouldOvertake(int broker) {
        return underWay > 0 && (broker != lastBroker || wasLastRetry);
    }

    boolean wentLastTo(int broker) {
        return broker == lastBroker;
    }

    /// Takes out the first ready batch, which is sent to `broker` now.
    void leaveFor(int broker) {
        wasLastRetry = ready.removeFirst().tries > 0;
        lastBroker = broker;
        underWay++;
    }

    boolean isIdle() {
        return filling == null && ready.isEmpty() && underWay == 0;
    }

    @Override
    public String toString() {
        return at.toString();
    }
}
