package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.trials.kit.Await;
import moldau.wire.message.MetadataRequest;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A node that is sized for 256 MB meets readers that ask for records and do not read them, of each kind in turn.
/// Meanwhile it serves a producer, and its followers stay in sync.
///
/// In the endurance run, with `-Dreaders=1000 -Dreaders.seconds=20 -Dreaders.full=true`, it also waits until a reader
/// that does read is served among the others.
@Tag("long")
@Tag("slow")
@Timeout(600)
class SlowReadersTest {
    private static final int READERS = Integer.getInteger("readers", 120);
    private static final int SECONDS = Integer.getInteger("readers.seconds", 2);
    private static final boolean IS_FULL_RUN = Boolean.getBoolean("readers.full");
    private static final String CHARGED = "moldau_memory_budget_usedbytes{share=\"responses\"}";

    private static final String IN_KERNEL = "moldau_memory_budget_usedbytes{share=\"sockets\"}";
    private static final String IN_KERNEL_LIMIT = "moldau_memory_budget_limitbytes{share=\"sockets\"}";
    /// Linux doubles Kafka's 100 KB, and lets the last packet exceed that.
    private static final int SMALL_BUFFER_BYTES = 300_000;

    private static SmallCluster cluster;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        cluster = new SmallCluster(home, IS_FULL_RUN);
        cluster.start(Math.min(READERS, 400));
    }

    @AfterAll
    static void stop() {
        if (cluster != null) cluster.close();
    }

    @ParameterizedTest
    @EnumSource(ReaderKind.class)
    void producersAndFollowersGoOn(ReaderKind kind) throws Exception {
        var readers = new ArrayList<Socket>();
        var isOver = new AtomicBoolean();
        var latenciesMs = new ArrayList<Long>();
        long chargedMax = 0;
        String served = "";
        try (KafkaProducer<byte[], byte[]> producer = cluster.producer("acks", "all", "linger.ms", "0")) {
            pay(producer, 1);
            var paying = CompletableFuture.runAsync(() -> {
                for (int i = 0; !isOver.get(); i++) latenciesMs.add(pay(producer, i % 10 == 0 ? 200_000 : 1_000));
            }, task -> Thread.ofPlatform().start(task));
            try {
                for (int i = 0; i < READERS; i++) readers.add(kind.ask(cluster, i));
                long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
                do {
                    chargedMax = Math.max(chargedMax, (long) cluster.scrape().one(CHARGED));
                    if (IS_FULL_RUN && served.isEmpty() && kind != ReaderKind.REST) served = serve(kind);
                    TimeUnit.MILLISECONDS.sleep(500);
                } while (System.nanoTime() < untilNanos);
            } finally {
                isOver.set(true);
            }
            paying.get();
        } finally {
            for (Socket each : readers) each.close();
        }

        while (cluster.scrape().one(CHARGED) > 0) Await.pause();
        serve(kind);
        latenciesMs.sort(null);
        long p99Ms = latenciesMs.get(latenciesMs.size() * 99 / 100);
        System.out.printf("%s: %d readers, %d writes, p99 %d ms, at most %d ms; %d KB of responses charged%s%n",
                kind, READERS, latenciesMs.size(), p99Ms, latenciesMs.getLast(), chargedMax >> 10, served);
        assertEquals(0, cluster.scrape().sum("kafka_server_replicamanager_isrshrinks_total"));
        assertEquals(List.of(), cluster.errors());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theKernelHoldsLittleMoreForThemThanWithKafkasBuffers() throws Exception {
        long limitBytes = (long) cluster.scrape().one(IN_KERNEL_LIMIT);
        // The REST proxy's idle clients may still be charged for their last responses.
        long beforeBytes = (long) cluster.scrape().one(IN_KERNEL);
        var readers = new ArrayList<Socket>();
        try {
            for (int i = 0; i < READERS; i++) readers.add(ReaderKind.PLAIN.ask(cluster, i));
            for (Socket each : readers) assertTrue(each.getInputStream().read() >= 0);
            serve(ReaderKind.PLAIN);

            LongSummaryStatistics queued = sendQueues();
            assertTrue(beforeBytes >= limitBytes || queued.getMax() > SMALL_BUFFER_BYTES, queued::toString);
            assertTrue(queued.getSum() < limitBytes + queued.getMax() + (long) READERS * SMALL_BUFFER_BYTES,
                    queued::toString);
        } finally {
            for (Socket each : readers) each.close();
        }
        while (cluster.scrape().one(IN_KERNEL) > beforeBytes) Await.pause();
    }

    /// Returns the bytes that the kernel has queued on each connection of the node's plain listener.
    private static LongSummaryStatistics sendQueues() throws Exception {
        var rows = new ArrayList<String>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            if (Files.exists(table)) rows.addAll(Files.readAllLines(table));
        }
        return rows.stream().map(each -> each.strip().split(" +"))
                .filter(row -> row[1].endsWith(":%04X".formatted(cluster.port)))
                .mapToLong(row -> Long.parseLong(row[4].split(":")[0], 16)).summaryStatistics();
    }

    @Test
    void aRequestThatWouldFillTheHeapClosesOnlyItsConnection() throws Exception {
        try (var socket = new Socket("127.0.0.1", cluster.port)) {
            var topics = Collections.nCopies(500_000, MetadataRequest.Topic.DEFAULT.withName("a"));
            socket.getOutputStream().write(ReaderKind.frame(MetadataRequest.DEFAULT.withTopics(topics), 4));

            assertEquals(-1, socket.getInputStream().read());
        }
        serve(ReaderKind.PLAIN);
        // Another thread of the node writes the line, so it may follow the end of the connection.
        String reason = "all that this node's heap allows in one request";
        long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!cluster.log().contains(reason) && System.nanoTime() < untilNanos) Await.pause();
        assertTrue(cluster.log().contains(reason), cluster.log());
    }

    /// Asks as the others do, but reads, until it gets records.
    private static String serve(ReaderKind kind) throws Exception {
        long beganNanos = System.nanoTime();
        while (!kind.getsRecords(cluster, READERS)) Await.pause();
        return "; another reader served after " + (System.nanoTime() - beganNanos) / 1_000_000 + " ms";
    }

    /// @return how many milliseconds it took until all replicas had the record
    private static long pay(KafkaProducer<byte[], byte[]> producer, int bytes) {
        long beganNanos = System.nanoTime();
        var written = new CompletableFuture<Long>();
        producer.send(new ProducerRecord<>(SmallCluster.PAYMENTS, new byte[bytes]), (_, failure) -> {
            if (failure == null) written.complete((System.nanoTime() - beganNanos) / 1_000_000);
            else written.completeExceptionally(failure);
        });
        long ms = written.join();
        Await.pause();
        return ms;
    }
}
