package moldau.trials.threads;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.engine.share.ShareWorker;
import moldau.test.ExploredNode;
import moldau.trials.threads.Together.Part;

/// A consumer and a share consumer wait for records that other event loops of the node append. No fetch sleeps through
/// a record, and each record has its own bytes, although its buffer has passed between loops.
public final class LoopsWakeEachOther implements Runnable {
    private static final int ROUNDS = 12;
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 8;
    private static final String LONG_POLL = "fetch.max.wait.ms=20000";
    private static final Duration POLL = Duration.ofSeconds(20);

    @Override
    public void run() {
        try (var node = new ExploredNode(3, PARTITIONS)) {
            var producerWorld = new ExploredWorld(node.network);
            Producer producer = PlainProducer.open(producerWorld, ExploredNode.settings("linger.ms=0", "batch.size=1"));
            PlainConsumer consumer = PlainConsumer.open(node.clients, ExploredNode.settings(LONG_POLL));
            consumer.assign(IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition("t", i)).toList());
            consumer.assignment().forEach(each -> consumer.seek(each, 0));
            var worker = new ShareWorker<>(node.clients, ExploredNode.settings(LONG_POLL, "group.id=queue"),
                    (_, _, at, _) -> at.record().valueBytes(), () -> { });
            worker.subscribe(List.of(ExploredNode.TOPIC));
            worker.poll(Duration.ofSeconds(2));
            Supplier<List<byte[]>> polled = () -> values(consumer.poll(POLL));
            Supplier<List<byte[]>> shared = () -> {
                worker.acceptRest();
                return worker.poll(POLL).values().stream().flatMap(List::stream).toList();
            };
            for (int i = 0; i < ROUNDS; i++) {
                int first = 2 * i * RECORDS;
                Together.run(() -> relay(producer, first, polled), read(first, RECORDS, shared));
                int next = first + RECORDS;
                Together.run(() -> burst(producer, next), read(next, RECORDS, polled), read(next, RECORDS, shared));
            }
            producerWorld.close();
        }
    }

    /// Each record is sent as soon as the one before has been read. So it meets the next fetch on its way, and no later
    /// record wakes a fetch that has missed it.
    private static void relay(Producer producer, int first, Supplier<List<byte[]>> poll) throws Exception {
        for (int number = first; number < first + RECORDS; number++) {
            send(producer, number % PARTITIONS, number);
            read(number, 1, poll).run();
        }
    }

    /// The requests follow each other closely, so that one needs a buffer while another loop still has the one before.
    private static void burst(Producer producer, int first) {
        int partition = first / RECORDS / 2 % PARTITIONS;
        for (int number = first; number < first + RECORDS; number++) send(producer, partition, number);
    }

    private static void send(Producer producer, int partition, int number) {
        producer.send(new Event(ExploredNode.TOPIC, partition, 1, null, value(number), List.of()));
    }

    /// Small requests are copied for the other loop, and large ones share their buffer with it.
    private static byte[] value(int number) {
        byte[] value = new byte[number % 5 == 0 ? 70_000 : 20];
        Arrays.fill(value, (byte) number);
        return value;
    }

    private static List<byte[]> values(List<Received> records) {
        return records.stream().map(Received::value).toList();
    }

    private static Part read(int first, int count, Supplier<List<byte[]>> poll) {
        return () -> {
            List<byte[]> found = new ArrayList<>();
            while (found.size() < count) found.addAll(poll.get());
            found.sort(Arrays::compareUnsigned);
            for (int i = 0; i < found.size(); i++) assertArrayEquals(value(first + i), found.get(i));
        };
    }
}
