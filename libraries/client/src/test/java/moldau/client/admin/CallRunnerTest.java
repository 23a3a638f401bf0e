package moldau.client.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.client.Unreachable;
import moldau.client.common.KafkaFuture;
import moldau.client.common.errors.TimeoutException;
import moldau.client.engine.admin.BulkCall;
import moldau.client.net.Links;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Calls with more keys than threads. No test sends a request.
class CallRunnerTest {
    private static final int THREADS = 3;
    private static final List<Integer> KEYS = IntStream.range(0, 20).boxed().toList();

    private final Links links = new Links(List.of(new Endpoint("127.0.0.1", 9)), "test", 60_000);
    private final CallRunner runner = new CallRunner(links, 0, THREADS, new CallTimer.OnOwnThread());
    private final Set<Integer> begun = ConcurrentHashMap.newKeySet();
    private final Semaphore beginnings = new Semaphore(0);
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @AfterEach
    void close() {
        gate.complete(null);
        links.close();
    }

    /// Returns when all threads wait at the gate.
    private Map<Integer, KafkaFuture<Integer>> heldCall() throws InterruptedException {
        Map<Integer, KafkaFuture<Integer>> answers = apart(runner, new ListOffsetsOptions(), KEYS, key -> {
            begun.add(key);
            beginnings.release();
            gate.join();
            return -key;
        });
        beginnings.acquire(THREADS);
        return answers;
    }

    @Test
    void keysTakeTurnsAndClosingWaitsForAllOfThem() throws Exception {
        var answers = heldCall();
        assertEquals("another call", runner.later(new ListOffsetsOptions(), () -> "another call").get());
        assertEquals(Set.of(0, 1, 2), begun);

        gate.complete(null);
        runner.close(Duration.ofMillis(Long.MAX_VALUE), () -> { });

        for (int key : KEYS) assertEquals(-key, answers.get(key).getNow(null));
    }

    @Test
    void changesOfOneSubjectKeepTheirOrderThroughRetries() throws Exception {
        var retrying = new CallRunner(links, 1, THREADS, new CallTimer.OnOwnThread());
        List<Integer> applied = new CopyOnWriteArrayList<>();
        for (int change : KEYS) {
            apart(retrying, change % 2 == 0 ? new DeleteTopicsOptions() : new CreateTopicsOptions(), Set.of("t"), _ -> {
                if (change % 7 == 0 && begun.add(change)) throw new Unreachable("not yet");
                return applied.add(change);
            });
        }
        retrying.close(Duration.ofMinutes(1), () -> { });
        assertEquals(KEYS, applied);
    }

    @Test
    void aChangeThatHangsHoldsBackOnlyChangesOfItsSubject() throws Exception {
        apart(runner, new AlterConfigsOptions(), Set.of(1), _ -> gate.join());
        var timedOut = apart(runner, new AlterConfigsOptions().timeoutMs(1), Set.of(1), begun::add).get(1);
        var same = apart(runner, new AlterConfigsOptions(), Set.of(1), begun::add).get(1);
        apart(runner, new AlterConfigsOptions(), Set.of(2), begun::add).get(2).get();
        assertInstanceOf(TimeoutException.class, assertThrows(ExecutionException.class, timedOut::get).getCause());
        assertEquals(Set.of(2), begun);
        gate.complete(null);
        assertEquals(true, same.get());
    }

    @Test
    void callsThatHangWithManyKeysLeaveAThreadForTheNext() throws Exception {
        for (int i = 0; i < THREADS; i++) heldCall();
        var answers = apart(runner, new ListOffsetsOptions(), KEYS, key -> -key);
        for (int key : KEYS) assertEquals(-key, answers.get(key).get());
    }

    @Test
    void keysThatWaitForTheClusterHoldNoThread() throws Exception {
        var answers = apart(runner, new DescribeConsumerGroupsOptions(), KEYS, key -> {
            begun.add(key);
            while (begun.size() < KEYS.size()) if (!links.pause()) throw new Unreachable("no coordinator yet");
            return -key;
        });
        for (int key : KEYS) assertEquals(-key, answers.get(key).get());
    }

    @Test
    void callsShareTheirThreads() throws Exception {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < 2_000; i++) runner.done(new ListTopicsOptions(), () -> threads.add(Thread.currentThread()));
        runner.close(Duration.ofMinutes(1), () -> { });
        assertTrue(threads.size() < 1_000, threads.size() + " threads");
    }

    @Test
    void callbacksMayWaitForLaterKeysOfTheirCall() throws Exception {
        var answers = heldCall();
        CompletableFuture<Integer> last = answers.get(KEYS.getLast()).toCompletionStage().toCompletableFuture();
        var sums = KEYS.subList(0, THREADS).stream()
                .map(key -> answers.get(key).thenApply(value -> value + last.join())).toList();

        gate.complete(null);

        for (int key = 0; key < THREADS; key++) assertEquals(-key - KEYS.getLast(), sums.get(key).get());
    }

    @Test
    void closingFailsTheKeysThatWaitForTheirTurn() throws Exception {
        var answers = heldCall();

        runner.close(Duration.ZERO, () -> { });

        for (var each : answers.values()) {
            assertInstanceOf(TimeoutException.class, assertThrows(ExecutionException.class, each::get).getCause());
        }
        gate.complete(null);
        runner.close(Duration.ofMinutes(1), () -> { });
        assertEquals(Set.of(0, 1, 2), begun);
    }

    @Test
    void noThreadOutlivesClosing() throws Exception {
        for (int round = 0; round < 100; round++) {
            Set<Thread> threads = ConcurrentHashMap.newKeySet();
            var timer = new CallTimer.OnOwnThread();
            var closed = new CallRunner(links, 0, THREADS, timer);
            timer.after(0, TimeUnit.SECONDS, () -> threads.add(Thread.currentThread())).get();
            apart(closed, new ListOffsetsOptions(), KEYS, _ -> threads.add(Thread.currentThread()));

            closed.close(Duration.ofMinutes(1), () -> { });

            assertEquals(List.of(), threads.stream().filter(Thread::isAlive).toList());
        }
    }

    /// Runs a call with one part for each key.
    private <K, V> Map<K, KafkaFuture<V>> apart(
            CallRunner on, AbstractOptions<?> options, Collection<K> keys, Function<K, V> question) {
        BulkCall.Round<K, V> round =
                one -> Map.of(one.getFirst(), CompletableFuture.completedFuture(question.apply(one.getFirst())));
        return on.bulk(options, BulkCall.of(links, keys, round).splitBy(key -> key));
    }
}
