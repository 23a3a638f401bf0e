package moldau.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.os.LibraryWorld;
import moldau.client.common.KafkaException;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.producer.PlainProducer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An error on a client's event loop fails that client and releases every thread that waits. The broker here accepts
/// connections and never answers, so that nothing else can end a wait.
@Timeout(60)
class ClientFailureTest {
    private static final String A_DAY = "86400000";

    private final ServerSocket broker = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final LibraryWorld world = new LibraryWorld("test");
    private final Error cause = new OutOfMemoryError("made by the test");

    ClientFailureTest() throws IOException {
    }

    @AfterEach
    void close() throws IOException {
        world.close();
        broker.close();
    }

    private Map<String, String> settings(String... more) {
        var all = new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:" + broker.getLocalPort(),
                "default.api.timeout.ms", A_DAY, "max.block.ms", A_DAY, "socket.connection.setup.timeout.ms", A_DAY));
        for (int i = 0; i < more.length; i += 2) all.put(more[i], more[i + 1]);
        return all;
    }

    /// Fails the event loop once `call` has connected, and expects the call to end with the cause.
    private void failDuring(Runnable call) throws IOException {
        var ended = CompletableFuture.runAsync(call, Thread::startVirtualThread);
        try (Socket connection = broker.accept()) {
            world.loops().data(0).insist(() -> {
                throw cause;
            });
            Throwable told = assertThrows(ExecutionException.class, ended::get).getCause();
            while (told.getCause() != null) told = told.getCause();
            assertSame(cause, told);
            // This returns only because the client has closed its connection.
            connection.getInputStream().readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aPollEndsWithTheCause(String protocol) throws IOException {
        try (var consumer = PlainConsumer.open(world, settings("group.id", "g", "group.protocol", protocol))) {
            consumer.subscribe(List.of("t"));
            failDuring(() -> consumer.poll(Duration.ofDays(1)));
            assertSame(cause, assertThrows(KafkaException.class, () -> consumer.poll(Duration.ZERO)).getCause());
            assertSame(cause, assertThrows(KafkaException.class, consumer::commitAsync).getCause());
        }
    }

    @Test
    void aCommitEndsWithTheCause() throws IOException {
        try (var consumer = PlainConsumer.open(world, settings("group.id", "g"))) {
            failDuring(() -> consumer.commitSync(Map.of(new TopicPartition("t", 0), 1L)));
        }
    }

    @Test
    void aWaitForMetadataEndsWithTheCause() throws IOException {
        try (var producer = PlainProducer.open(world, settings())) {
            failDuring(() -> producer.cluster("t"));
            assertSame(cause, assertThrows(KafkaException.class, producer::flush).getCause());
        }
    }

    @Test
    void aWaitForATransactionEndsWithTheCause() throws IOException {
        try (var producer = PlainProducer.open(world, settings("transactional.id", "x"))) {
            failDuring(producer::initTransactions);
        }
    }

    @Test
    void anErrorInAStageThatNobodyReadsFailsTheClient() {
        try (var admin = ClusterAdmin.open(settings())) {
            CompletableFuture<String> answer = admin.links().failure().future();
            answer.thenApply(String::length).whenComplete((_, _) -> {
                throw cause;
            });
            assertFalse(admin.links().failure().hasHappened());
            answer.complete("anything");
            assertSame(cause, assertThrows(KafkaException.class, admin.links()::brokers).getCause());
        }
    }

    @Test
    void threadsAreReleasedWhenMemoryIsBack() throws InterruptedException {
        var tries = new AtomicInteger();
        var released = new CountDownLatch(1);
        world.onFailure(() -> {
            if (tries.incrementAndGet() < 3) throw new OutOfMemoryError("still");
            released.countDown();
        });
        world.fail(cause);
        released.await();
        assertEquals(3, tries.get());
        assertSame(cause, world.failure());
    }

    @Test
    void aClientThatIsNotClosedDoesNotKeepItsProgramAlive() {
        var isDaemon = new CompletableFuture<Boolean>();
        world.loops().data(0).insist(() -> isDaemon.complete(Thread.currentThread().isDaemon()));
        assertTrue(isDaemon.join());
    }
}
