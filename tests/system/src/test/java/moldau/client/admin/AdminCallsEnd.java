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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import moldau.base.Loop;
import moldau.client.Unreachable;
import moldau.client.common.KafkaFuture;
import moldau.client.common.errors.TimeoutException;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.test.ExploredNode;
import moldau.trials.threads.ExploredWorld;
import moldau.trials.threads.Together;

/// Changes of one topic keep their order through a retry, a call that hangs times out, and each of two closes returns
/// only when all calls have their results.
public final class AdminCallsEnd implements Runnable {
    private static final AtomicInteger SCHEDULES = new AtomicInteger();

    private final boolean isGraceful = SCHEDULES.getAndIncrement() % 2 == 0;
    private final List<KafkaFuture<?>> results = new CopyOnWriteArrayList<>();
    private final List<Integer> applied = new CopyOnWriteArrayList<>();
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private final AtomicInteger releases = new AtomicInteger();
    private CallRunner runner;

    /// The JDK's own timer does not read Fray's clock.
    private record OnLoop(Loop loop) implements CallTimer {
        @Override
        public Future<?> after(long time, TimeUnit unit, Runnable task) {
            long atNanos = System.nanoTime() + unit.toNanos(time);
            var due = new FutureTask<>(task, null);
            loop.insist(() -> loop.at(atNanos, due::run));
            return due;
        }

        @Override
        public void close() {}
    }

    @Override
    public void run() {
        try (var world = new ExploredWorld(null)) {
            runner = new CallRunner(ClusterAdmin.open(world, ExploredNode.settings()).links(), 1, 2,
                    new OnLoop(world.data(0)));
            KafkaFuture<Void> hanging = runner.done(new ListTopicsOptions().timeoutMs(400), AdminCallsEnd::hang);
            results.add(hanging);
            for (int i = 0; i < 3; i++) change(i);
            Together.run(() -> close(Duration.ofMinutes(1)), () -> {
                if (!isGraceful) Thread.sleep(400);
                close(isGraceful ? Duration.ofMinutes(1) : Duration.ZERO);
            }, () -> apart(runner, new DescribeTopicsOptions(), List.of(1, 2), key -> 2 * key).get(1)
                    .toCompletionStage().toCompletableFuture().exceptionally(_ -> 0).join());
            assertInstanceOf(TimeoutException.class, assertThrows(ExecutionException.class, hanging::get).getCause());
            List<Integer> order = List.copyOf(applied);
            assertEquals(List.of(0, 1, 2).subList(0, isGraceful ? 3 : order.size()), order);
        }
    }

    private static void hang() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException _) {
            throw Unreachable.interrupted();
        }
    }

    private void change(int number) {
        var options = new CreateTopicsOptions().timeoutMs(1_000);
        results.add(apart(runner, options, Set.of("t"), _ -> {
            if (number == 1 && !hasFailed.getAndSet(true)) throw new Unreachable("the controller has moved");
            return applied.add(number);
        }).get("t"));
    }

    private void close(Duration timeout) {
        runner.close(timeout, releases::incrementAndGet);
        assertEquals(1, releases.get());
        assertTrue(results.stream().allMatch(KafkaFuture::isDone), "a close has returned before a call's result");
    }

    /// Runs a call with one part for each key. The runner has its own links.
    private <K, V> Map<K, KafkaFuture<V>> apart(
            CallRunner on, AbstractOptions<?> options, Collection<K> keys, Function<K, V> question) {
        BulkCall.Round<K, V> round =
                one -> Map.of(one.getFirst(), CompletableFuture.completedFuture(question.apply(one.getFirst())));
        return on.bulk(options, BulkCall.of(null, keys, round).splitBy(key -> key));
    }
}
