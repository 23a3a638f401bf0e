package moldau.client.engine.producer;

import java.util.concurrent.CompletableFuture;
import moldau.client.Receipt;
import moldau.client.Sent;
import moldau.client.TopicPartition;

/// A receipt that completes a future.
public record FutureReceipt(CompletableFuture<Sent> sent) implements Receipt {
    public FutureReceipt() {
        this(new CompletableFuture<>());
    }

    @Override
    public void written(TopicPartition partition, long offset, long timestampMs) {
        sent.complete(new Sent(partition.topic(), partition.partition(), offset, timestampMs));
    }

    @Override
    public void refused(RuntimeException why) {
        sent.completeExceptionally(why);
    }
}
