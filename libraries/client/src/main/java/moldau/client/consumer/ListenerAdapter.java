package moldau.client.consumer;

import java.util.Collection;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;

/// Adapts a program's rebalance listener to the engine's. Its exceptions leave the poll as a [KafkaException].
record ListenerAdapter(ConsumerRebalanceListener listener) implements RebalanceListener {
    ListenerAdapter {
        needed(listener);
    }

    static ConsumerRebalanceListener needed(ConsumerRebalanceListener listener) {
        if (listener == null) throw new IllegalArgumentException("The listener is null: subscribe without one.");
        return listener;
    }

    @Override
    public void revoked(Collection<TopicPartition> partitions) {
        call("onPartitionsRevoked", () -> listener.onPartitionsRevoked(partitions));
    }

    @Override
    public void assigned(Collection<TopicPartition> partitions) {
        call("onPartitionsAssigned", () -> listener.onPartitionsAssigned(partitions));
    }

    @Override
    public void lost(Collection<TopicPartition> partitions) {
        call("onPartitionsLost", () -> listener.onPartitionsLost(partitions));
    }

    private void call(String method, Runnable call) {
        try {
            call.run();
        } catch (KafkaException e) {
            throw e;
        } catch (Exception e) {
            throw new KafkaException(method + " of " + listener.getClass().getName() + " failed: " + e, e);
        }
    }
}
