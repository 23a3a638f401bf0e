package moldau.trials.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Sent;
import moldau.client.engine.producer.PlainProducer;
import moldau.test.ExploredNode;

/// Threads wait for room in a full producer, a large record first. They are served in their order, although the later
/// records would fit sooner.
public final class RoomInOrder implements Runnable {
    private static final int ROUNDS = 5;
    private static final List<Integer> WAITING_BYTES = List.of(3_000, 100, 2_000, 100);

    @Override
    public void run() {
        try (var node = new ExploredNode(1, 1); var producer =
                PlainProducer.open(node.clients, ExploredNode.settings("buffer.memory=4096", "linger.ms=0"))) {
            send(producer, 1).join();
            for (int i = 0; i < ROUNDS; i++) round(node, producer);
        }
    }

    private static void round(ExploredNode node, Producer producer) {
        node.network.holdResponses(true);
        send(producer, 1_000);
        Together.settle();
        send(producer, 2_000);
        long[] offsets = new long[WAITING_BYTES.size()];
        List<Together.Part> parts = new ArrayList<>();
        for (int i = 0; i <= offsets.length; i++) {
            int place = i;
            parts.add(() -> {
                for (int before = 0; before < 2 * place; before++) Together.settle();
                if (place == offsets.length) node.network.holdResponses(false);
                else offsets[place] = send(producer, WAITING_BYTES.get(place)).join().offset();
            });
        }
        Together.run(parts.toArray(Together.Part[]::new));
        assertEquals(List.of(0L, 1L, 2L, 3L), Stream.of(0, 1, 2, 3).map(i -> offsets[i] - offsets[0]).toList());
    }

    private static CompletableFuture<Sent> send(Producer producer, int bytes) {
        return producer.send(Event.of(ExploredNode.TOPIC, null, new byte[bytes]));
    }
}
