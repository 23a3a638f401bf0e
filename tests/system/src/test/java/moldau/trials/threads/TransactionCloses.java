package moldau.trials.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.producer.PlainProducer;
import moldau.test.ExploredNode;

/// One thread ends a transaction while two close its producer. The record is committed exactly if the commit has said
/// so, and no transaction stays open.
public final class TransactionCloses implements Runnable {
    private static final int ROUNDS = 32;
    private static final TopicPartition PARTITION = new TopicPartition(ExploredNode.TOPIC, 0);

    private final List<Integer> committed = new ArrayList<>();

    @Override
    public void run() {
        try (var node = new ExploredNode(1, 1)) {
            for (int i = 0; i < ROUNDS; i++) round(node, i);
            assertEquals(committed, read(node));
        }
    }

    /// Most rounds hold the commit's response back, so that the closes begin just as it arrives.
    private void round(ExploredNode node, int number) {
        Producer producer = PlainProducer.open(node.clients, ExploredNode.settings("transactional.id=id" + number));
        producer.initTransactions();
        producer.send(new Event(PARTITION.topic(), 0, 1, null, new byte[] {(byte) number}, List.of()));
        boolean isHeld = number % 4 != 0;
        if (number % 8 != 0) producer.flush();
        node.network.holdResponses(isHeld);
        var begun = new CountDownLatch(1);
        Together.Part close = () -> {
            begun.await();
            producer.close();
        };
        Together.run(close, close, () -> end(producer, number), () -> {
            if (isHeld) Together.settle();
            node.network.holdResponses(false);
            // The event loop takes the response in the same turn.
            node.clients.data(0).insist(begun::countDown);
        });
    }

    private void end(Producer producer, int number) {
        try {
            if (number % 5 == 0) producer.abortTransaction();
            else producer.commitTransaction();
            if (number % 5 != 0) committed.add(number);
        } catch (IllegalStateException | Refused | Unreachable closed) {
            // The log must then show an abort.
        }
    }

    private static List<Integer> read(ExploredNode node) {
        List<Integer> found = new ArrayList<>();
        try (PlainConsumer consumer = PlainConsumer.open(node.clients,
                ExploredNode.settings("isolation.level=read_committed"))) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            Together.run(() -> {
                Together.settle();
                long end = consumer.admin().offsets().at(List.of(PARTITION), AdminOffsets.LATEST).get(PARTITION);
                while (consumer.position(PARTITION) < end) {
                    for (Received each : consumer.poll(Duration.ofMillis(10))) found.add((int) each.value()[0]);
                }
            });
        }
        return found;
    }
}
