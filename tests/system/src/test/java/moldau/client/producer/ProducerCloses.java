package moldau.client.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.producer.PlainProducer;
import moldau.test.ExploredNode;
import moldau.trials.threads.Together;

/// Threads send, flush and close one producer. Each record gets one result, a flush and every close wait for it, and
/// only a close without time fails a record that was accepted.
public final class ProducerCloses implements Runnable {
    private static final int ROUNDS = 40;

    private enum SecondClose { GRACEFUL, WITHOUT_TIME, IN_A_CALLBACK }

    @Override
    public void run() {
        try (var node = new ExploredNode(1, 2)) {
            for (int i = 0; i < ROUNDS; i++) new Round(node, SecondClose.values()[Math.max(0, i % 5 - 2)]).run(i);
        }
    }

    private static final class Round {
        private final Producer producer;
        private final SecondClose second;
        private final List<Pending> accepted = new CopyOnWriteArrayList<>();

        Round(ExploredNode node, SecondClose second) {
            this.producer = PlainProducer.open(node.clients, ExploredNode.settings("linger.ms=0"));
            this.second = second;
        }

        void run(int number) {
            // In the other rounds, the closes can meet a thread that waits for metadata.
            if (number % 4 != 0) Together.run(() -> await(send(0)));
            Together.run(() -> await(send(0)), () -> {
                send(1);
                flush();
                await(send(1));
            }, this::flushDuringACallback, () -> {
                if (number % 2 == 0) await(send(1));
                close(Duration.ofMinutes(1));
            }, () -> {
                if (number % 2 == 0) await(send(0));
                if (second == SecondClose.IN_A_CALLBACK) send(0, (_, _) -> producer.close());
                else close(second == SecondClose.GRACEFUL ? Duration.ofMinutes(1) : Duration.ZERO);
            });
        }

        private Pending send(int partition) {
            return send(partition, (_, _) -> { });
        }

        /// @return null if the producer has refused the record
        private Pending send(int partition, Callback callback) {
            Thread sender = Thread.currentThread();
            var results = new AtomicInteger();
            var refusals = new AtomicInteger();
            var pending = new Pending(ExploredNode.TOPIC, partition, (where, why) -> {
                results.incrementAndGet();
                if (Thread.currentThread() == sender) refusals.incrementAndGet();
                callback.onCompletion(where, why);
            }, null, null);
            try {
                producer.send(new Event(ExploredNode.TOPIC, partition, 1, null, new byte[1], List.of()), pending);
            } catch (IllegalStateException closed) {
                assertEquals(0, results.get());
                return null;
            }
            assertTrue(results.get() <= 1, "a record has two results");
            if (refusals.get() > 0) return null;
            accepted.add(pending);
            return pending;
        }

        private void await(Pending pending) throws InterruptedException {
            try {
                if (pending != null) assertFalse(pending.get().offset() < 0);
            } catch (ExecutionException failed) {
                if (second == SecondClose.GRACEFUL) assertNull(failed.getCause(), "a graceful close failed a record");
            }
        }

        private void flush() {
            List<Pending> earlier = List.copyOf(accepted);
            producer.flush();
            assertTrue(earlier.stream().allMatch(Pending::isDone), "a flush has returned before a callback");
        }

        private void flushDuringACallback() throws InterruptedException {
            var began = new CountDownLatch(1);
            if (send(0, (_, _) -> began.countDown()) != null) began.await();
            flush();
        }

        private void close(Duration timeout) throws InterruptedException {
            producer.close(timeout);
            for (Pending each : accepted) {
                assertTrue(each.isDone(), "a close has returned before a callback");
                await(each);
            }
        }
    }
}
