package moldau.trials.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.test.ExploredNode;

/// A consumer commits while its connections break and another thread wakes it. The last commit stands, callbacks run in
/// order, a wakeup ends a commit that waits, and each of two closes waits for the commits.
public final class CommitsInOrder implements Runnable {
    private static final int ROUNDS = 16;
    private static final TopicPartition PARTITION = new TopicPartition(ExploredNode.TOPIC, 0);

    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final List<Long> asked = new ArrayList<>();
    private final List<Long> told = new ArrayList<>();
    private long offset;

    @Override
    public void run() {
        try (var node = new ExploredNode(1, 1)) {
            for (int i = 0; i < ROUNDS; i++) round(node, i % 2 == 0);
        }
    }

    private void round(ExploredNode node, boolean breaks) {
        var consumer = PlainConsumer.open(node.clients,
                ExploredNode.settings("group.id=g", "enable.auto.commit=false"));
        consumer.beforeEachWait(() -> {
            if (isWoken.getAndSet(false)) throw new CancellationException();
        });
        consumer.commitSync(Map.of(PARTITION, ++offset));
        Together.run(() -> {
            commitLater(consumer);
            commitLater(consumer);
            consumer.commitSync(Map.of(PARTITION, ++offset));
            assertEquals(asked, told);
        }, () -> {
            if (breaks) node.network.reset();
        });
        assertEquals(offset, consumer.committed().get(PARTITION).offset());
        wakeWhileNobodyAnswers(node, consumer);
        commitLater(consumer);
        Together.Part close = () -> {
            consumer.close();
            assertEquals(asked, told);
        };
        Together.run(close, close);
    }

    private void wakeWhileNobodyAnswers(ExploredNode node, PlainConsumer consumer) {
        node.network.holdResponses(true);
        Together.run(() -> {
            try {
                consumer.commitSync(Map.of(PARTITION, ++offset));
                throw new AssertionError("a commit has ended without a response");
            } catch (CancellationException woken) {
                assertFalse(isWoken.get());
            }
        }, () -> {
            isWoken.set(true);
            consumer.wakeup();
        });
        node.network.holdResponses(false);
    }

    private void commitLater(PlainConsumer consumer) {
        long next = ++offset;
        asked.add(next);
        consumer.commitOffsetsAsync(Map.of(PARTITION, new OffsetAndMetadata(next)), _ -> told.add(next));
    }
}
