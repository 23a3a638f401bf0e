package moldau.trials.streams;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntPredicate;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.engine.producer.Murmur2;

/// Writes records for random keys to `in` at a fixed rate, and notes when committed results come in `out`.
final class SteadyLoad implements AutoCloseable {
    private final AtomicLongArray lastMs;
    private final AtomicLongArray longestMs;
    private final List<Thread> threads;
    private volatile boolean isOver;

    SteadyLoad(String address, int partitions, long keys, int perSecond) {
        lastMs = new AtomicLongArray(partitions);
        longestMs = new AtomicLongArray(partitions);
        threads = List.of(Thread.ofPlatform().start(() -> write(address, keys, perSecond)),
                Thread.ofPlatform().start(() -> read(address)));
    }

    /// Keys come in no order, as those of users do.
    static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number * 0x9E3779B97F4A7C15L).array();
    }

    static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    private void write(String address, long keys, int perSecond) {
        SplittableRandom random = new SplittableRandom(1);
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", address, "linger.ms", "20"))) {
            long sinceMs = nowMs();
            for (long sent = 0; !isOver; Thread.sleep(20)) {
                for (; sent < (nowMs() - sinceMs) * perSecond / 1_000; sent++) {
                    byte[] key = key(random.nextLong(keys));
                    producer.send(
                            new Event("in", Murmur2.partition(key, lastMs.length()), Event.NOW, key, key, List.of()));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void read(String address) {
        try (Consumer consumer =
                Consumer.open(Map.of("bootstrap.servers", address, "isolation.level", "read_committed"))) {
            consumer.assign(consumer.partitions("out"));
            consumer.seekToBeginning(consumer.partitions("out"));
            while (!isOver) {
                List<Received> came = consumer.poll(Duration.ofMillis(50));
                long nowMs = nowMs();
                for (Received each : came) {
                    int partition = Murmur2.partition(each.key(), lastMs.length());
                    longestMs.accumulateAndGet(partition, nowMs - lastMs.getAndSet(partition, nowMs), Math::max);
                }
            }
        }
    }

    /// Whether each partition has had a result since then.
    boolean hasFlowedSince(long ms) {
        for (int i = 0; i < lastMs.length(); i++) if (lastMs.get(i) <= ms) return false;
        return true;
    }

    /// The longest time for which a partition had no result, since this was asked last.
    long takeLongestPauseMs() {
        return takeLongestPauseMs(_ -> true);
    }

    /// The same, of some partitions.
    long takeLongestPauseMs(IntPredicate counts) {
        long longest = 0;
        for (int i = 0; i < lastMs.length(); i++) {
            long pauseMs = Math.max(longestMs.getAndSet(i, 0), nowMs() - lastMs.get(i));
            if (counts.test(i)) longest = Math.max(longest, pauseMs);
        }
        return longest;
    }

    @Override
    public void close() {
        isOver = true;
        try {
            for (Thread each : threads) each.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
