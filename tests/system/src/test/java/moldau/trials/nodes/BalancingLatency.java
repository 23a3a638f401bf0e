package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import moldau.trials.nodes.Member.Make;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures what a producer with `acks=all` notices while a fourth broker takes its share, and while the replicas of a
/// dead broker are replaced. The build does not run it: `.ci/test system BalancingLatency`.
class BalancingLatency {
    private static final int RECORDS_PER_SECOND = 500;
    private static final long CALM_MS = 25_000;

    @TempDir
    Path dir;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private volatile List<Long> nanos = Collections.synchronizedList(new ArrayList<>());
    private volatile boolean isStopped;

    @Test
    void measure() throws Exception {
        try (var cluster = new GrowingCluster(dir, Make.MOLDAU, Map.of("moldau.balance.bytes.per.second", "5000000"))) {
            cluster.fill(10_000);
            Thread sender = Thread.ofPlatform().start(() -> send(cluster.brokers.producer()));
            try {
                Thread.sleep(CALM_MS);
                report("warming up");
                Thread.sleep(CALM_MS);
                report("before");
                cluster.brokers.broker(4).start();
                report("while broker 4 starts");
                cluster.awaitEven(Set.of(1, 2, 3, 4));
                report("while broker 4 takes its share, " + cluster.bytes(Set.of(1, 2, 3, 4)));
                cluster.brokers.broker(1).kill();
                cluster.awaitEven(Set.of(2, 3, 4));
                report("from the death of broker 1 until all replicas are back");
            } finally {
                isStopped = true;
                sender.join();
            }
            assertEquals(Set.of(), refused);
            assertEquals(Set.of(), cluster.brokers.missing("readers", GrowingCluster.TOPIC, acknowledged, 120));
        }
    }

    private void send(KafkaProducer<String, String> producer) {
        try (producer) {
            long beganNanos = System.nanoTime();
            for (int i = 0; !isStopped; i++) {
                long dueNanos = beganNanos + i * 1_000_000_000L / RECORDS_PER_SECOND;
                LockSupport.parkNanos(dueNanos - System.nanoTime());
                String value = i + "y".repeat(200);
                List<Long> phase = nanos;
                producer.send(new ProducerRecord<>(GrowingCluster.TOPIC, "" + i, value), (_, failure) -> {
                    phase.add(System.nanoTime() - dueNanos);
                    (failure == null ? acknowledged : refused).add(value);
                });
            }
        }
    }

    private void report(String phase) {
        var sorted = new ArrayList<>(nanos);
        nanos = Collections.synchronizedList(new ArrayList<>());
        Collections.sort(sorted);
        System.out.printf("latency %s: %d s, p50 %.1f ms, p99 %.1f ms%n", phase, sorted.size() / RECORDS_PER_SECOND,
                sorted.get(sorted.size() / 2) / 1e6, sorted.get(sorted.size() * 99 / 100) / 1e6);
    }
}
