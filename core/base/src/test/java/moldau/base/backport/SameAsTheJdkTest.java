package moldau.base.backport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedCollection;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import javax.security.auth.Subject;
import org.junit.jupiter.api.Test;

/// Each stand-in gives the result or the kind of exception that the JDK's method gives.
class SameAsTheJdkTest {
    private static final long[] NUMBERS =
            {Long.MIN_VALUE, Integer.MIN_VALUE, -7, -2, -1, 0, 1, 2, 7, Integer.MAX_VALUE, Long.MAX_VALUE};
    private static final double[] REALS = {Double.NEGATIVE_INFINITY, -1.5, -0.0, 0.0, 2, Double.NaN};

    @Test
    void arithmetic() {
        for (long a : NUMBERS) {
            for (long b : NUMBERS) {
                same(() -> Math.ceilDiv(a, b), () -> MathMethods.ceilDiv(a, b));
                same(() -> Math.ceilDiv(a, (int) b), () -> MathMethods.ceilDiv(a, (int) b));
                same(() -> Math.ceilDiv((int) a, (int) b), () -> MathMethods.ceilDiv((int) a, (int) b));
                same(() -> Math.unsignedMultiplyHigh(a, b), () -> MathMethods.unsignedMultiplyHigh(a, b));
                for (long c : NUMBERS) {
                    same(() -> Math.clamp(a, b, c), () -> MathMethods.clamp(a, b, c));
                    same(() -> Math.clamp(a, (int) b, (int) c), () -> MathMethods.clamp(a, (int) b, (int) c));
                }
            }
        }
        for (double a : REALS) {
            for (double b : REALS) {
                for (double c : REALS) same(() -> Math.clamp(a, b, c), () -> MathMethods.clamp(a, b, c));
            }
        }
    }

    @Test
    void collections() {
        List<Function<List<Integer>, SequencedCollection<Integer>>> kinds =
                List.of(ArrayList::new, ArrayDeque::new, LinkedHashSet::new, TreeSet::new);
        for (var kind : kinds) {
            var jdks = kind.apply(List.of(3, 1, 4, 1, 3));
            var ours = kind.apply(List.of(3, 1, 4, 1, 3));
            for (int round = 0; round < 4; round++) {
                same(jdks::getFirst, () -> CollectionMethods.getFirst(ours));
                same(jdks::getLast, () -> CollectionMethods.getLast(ours));
                same(jdks::removeLast, () -> CollectionMethods.removeLast(ours));
                same(jdks::removeFirst, () -> CollectionMethods.removeFirst(ours));
                assertEquals(List.copyOf(jdks), List.copyOf(ours));
            }
        }
        var list = new ArrayList<>(List.of(1, 2, 3));
        CollectionMethods.reversed(list).add(0);
        CollectionMethods.reversed(list).remove(0);
        assertEquals(List.of(2, 1, 0), CollectionMethods.reversed(list));
        var set = new LinkedHashSet<>(list);
        CollectionMethods.addLast(set, 0);
        assertEquals(List.of(1, 2, 0), List.copyOf(set));
    }

    @Test
    void maps() {
        var jdks = new LinkedHashMap<Integer, String>();
        var ours = new LinkedHashMap<Integer, String>();
        for (int key : new int[] {2, 1, 2, 3}) {
            same(() -> jdks.putLast(key, null), () -> CollectionMethods.putLast(ours, key, null));
        }
        for (int round = 0; round < 4; round++) {
            same(jdks::firstEntry, () -> CollectionMethods.firstEntry(ours));
            same(jdks::lastEntry, () -> CollectionMethods.lastEntry(ours));
            same(jdks::pollFirstEntry, () -> CollectionMethods.pollFirstEntry(ours));
        }
    }

    @Test
    void futures() {
        var cancelled = new CompletableFuture<String>();
        cancelled.cancel(true);
        var failed = CompletableFuture.<String>failedFuture(new IOException());
        Thread.currentThread().interrupt();
        for (var each : List.of(new CompletableFuture<String>(), CompletableFuture.completedFuture("done"), cancelled,
                failed, failed.thenApply(String::strip))) {
            same(() -> each.state().name(), () -> FutureMethods.state(each).name());
            same(each::resultNow, () -> FutureMethods.resultNow(each));
            same(each::exceptionNow, () -> FutureMethods.exceptionNow(each));
        }
        assertTrue(Thread.interrupted());
    }

    @Test
    void threads() throws InterruptedException {
        var end = new Semaphore(0);
        Thread thread = ThreadMethods.ofVirtual().name("waiter").start(end::acquireUninterruptibly);
        assertTrue(thread.isDaemon() && ThreadMethods.isVirtual(thread));
        assertEquals("waiter", thread.getName());
        assertFalse(ThreadMethods.join(thread, Duration.ZERO));
        end.release();
        assertTrue(ThreadMethods.join(thread, Duration.ofSeconds(Long.MAX_VALUE)));
        assertFalse(ThreadMethods.isVirtual(ThreadMethods.ofPlatform().unstarted(() -> {})));
    }

    @Test
    void addressesAndSubjects() {
        for (String each : List.of("127.0.0.1", "256.0.0.1", "::1", "[::1]", "::ffff:127.0.0.1", "a:b", "cafe", "")) {
            same(() -> InetAddress.ofLiteral(each), () -> NetworkMethods.ofLiteral(each));
        }
        for (Callable<String> each : List.<Callable<String>>of(() -> "done", () -> "".substring(1), () -> {
            throw new IOException();
        })) {
            same(() -> Subject.callAs(new Subject(), each), () -> NetworkMethods.callAs(new Subject(), each));
        }
    }

    private static void same(Callable<?> jdks, Callable<?> ours) {
        assertEquals(outcome(jdks), outcome(ours));
    }

    private static Object outcome(Callable<?> call) {
        try {
            return call.call();
        } catch (Exception e) {
            return e.getClass();
        }
    }
}
