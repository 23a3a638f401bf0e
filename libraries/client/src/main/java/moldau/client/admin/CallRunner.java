package moldau.client.admin;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.KafkaFuture;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.Translation;
import moldau.client.common.errors.UnknownServerException;
import moldau.client.net.Links;
import moldau.wire.Errors;

/// Runs the calls of one [Admin]. Each call blocks on a thread of its own and is retried until its timeout. The
/// engine's exceptions are converted to those of Kafka's API.
final class CallRunner {
    /// The errors after which a call is retried, because a leader, coordinator or controller has moved or is not ready.
    private static final Set<Short> PASSING = Set.of(Errors.NOT_CONTROLLER, Errors.NOT_COORDINATOR,
            Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.LEADER_NOT_AVAILABLE);

    /// A call in progress.
    ///
    /// @param ended counts down when the call's thread has finished; unlike a join, this also works before the thread
    ///     has started
    private record OpenCall(CompletableFuture<?> answer, CountDownLatch ended) {}

    private final int defaultTimeoutMs;
    private final int retries;
    private final Links links;
    private final int threadsMax;
    private final Map<Thread, OpenCall> underWay = new ConcurrentHashMap<>();
    private boolean closing;

    CallRunner(Links links, int retries) {
        this(links, retries, CallThreads.RUNNING_MAX);
    }

    /// @param threadsMax how many keys of one call are worked on at once
    CallRunner(Links links, int retries, int threadsMax) {
        this.threadsMax = threadsMax;
        this.links = links;
        this.defaultTimeoutMs = (int) links.timeoutMs();
        this.retries = retries;
    }

    <A> KafkaFuture<A> later(AbstractOptions<?> options, Supplier<A> question) {
        return KafkaFuture.of(startCall(options, question, new CallThreads(1)));
    }

    /// Runs a call that returns no value.
    KafkaFuture<Void> done(AbstractOptions<?> options, Runnable order) {
        return later(options, () -> {
            order.run();
            return null;
        });
    }

    /// Runs one request for all keys, and returns a future for each key.
    ///
    /// @param answer extracts a key's result from the response, or throws that key's error
    <K, A, V> Map<K, KafkaFuture<V>> each(
            AbstractOptions<?> options, Collection<K> keys, Supplier<A> question, BiFunction<A, K, V> answer) {
        var futures = new LinkedHashMap<K, KafkaFuture<V>>();
        if (keys.isEmpty()) return futures;
        var all = new CompletableFuture<A>();
        for (K key : keys) {
            futures.put(key, KafkaFuture.of(withTranslatedErrors(all.thenApply(it -> answer.apply(it, key)))));
        }
        start(options, question, all, new CallThreads(1));
        return futures;
    }

    /// Runs a separate request for each key.
    <K, V> Map<K, KafkaFuture<V>> one(AbstractOptions<?> options, Collection<K> keys, Function<K, V> question) {
        var futures = new LinkedHashMap<K, KafkaFuture<V>>();
        var threads = new CallThreads(threadsMax);
        for (K key : keys) {
            futures.computeIfAbsent(key, _ -> KafkaFuture.of(startCall(options, () -> question.apply(key), threads)));
        }
        return futures;
    }

    /// Runs a separate request for each entry. The map is read at once, so the caller may change it afterwards.
    <K, W, V> Map<K, KafkaFuture<V>> one(AbstractOptions<?> options, Map<K, W> wishes, BiFunction<K, W, V> question) {
        var futures = new LinkedHashMap<K, KafkaFuture<V>>();
        var threads = new CallThreads(threadsMax);
        wishes.forEach((key, wish) ->
                futures.put(key, KafkaFuture.of(startCall(options, () -> question.apply(key, wish), threads))));
        return futures;
    }

    /// Runs one request for all entries. An entry that gets a retriable error is retried in a request of its own.
    ///
    /// @param request sends a request for the given entries, and returns each entry's part of the response
    /// @param answer converts a part to the entry's result, or throws its error
    <K, W, P, V> Map<K, KafkaFuture<V>> together(AbstractOptions<?> options, Map<K, W> wishes,
            Function<Map<K, W>, Map<K, P>> request, BiFunction<K, P, V> answer) {
        if (wishes.isEmpty()) return new LinkedHashMap<>();
        CompletableFuture<Map<K, P>> first = startCall(options, () -> request.apply(wishes), new CallThreads(1));
        Set<K> read = Collections.synchronizedSet(new HashSet<>());
        return one(options, wishes, (key, wish) -> {
            P part = (read.add(key) ? first.join() : request.apply(Collections.singletonMap(key, wish))).get(key);
            if (part == null) throw new UnknownServerException("The response does not mention " + key + ".");
            return answer.apply(key, part);
        });
    }

    private <A> CompletableFuture<A> startCall(AbstractOptions<?> options, Supplier<A> question, CallThreads threads) {
        var answer = new CompletableFuture<A>();
        CompletableFuture<A> said = withTranslatedErrors(answer);
        start(options, question, answer, threads);
        return said;
    }

    private <A> void start(AbstractOptions<?> options, Supplier<A> question, CompletableFuture<A> answer,
            CallThreads threads) {
        int timeoutMs = Objects.requireNonNullElse(options.timeoutMs(), defaultTimeoutMs);
        var lastFailure = new AtomicReference<RuntimeException>();
        var inTime = new CompletableFuture<Void>();
        var ended = new CountDownLatch(1);
        Thread thread = Thread.ofVirtual().name("admin-call").unstarted(() -> {
            try {
                A found;
                try {
                    // The call may have timed out while this thread was queued.
                    if (answer.isDone() || inTime.isDone()) return;
                    found = persist(options, question, answer, lastFailure);
                } finally {
                    // The program's callbacks come afterwards, because they may wait for another key of this call.
                    threads.release();
                }
                inTime.complete(null);
                answer.complete(found);
            } catch (RuntimeException | Error failed) {
                if (inTime.complete(null)) answer.completeExceptionally(failed);
            } finally {
                underWay.remove(Thread.currentThread());
                ended.countDown();
            }
        });
        synchronized (this) {
            if (closing) {
                answer.completeExceptionally(new IllegalStateException("This Admin is closed. Create a new one."));
                return;
            }
            underWay.put(thread, new OpenCall(answer, ended));
            threads.start(thread);
        }
        // The program's callbacks on the future may block, so they must not run on the JDK's single timeout thread.
        inTime.orTimeout(timeoutMs, TimeUnit.MILLISECONDS).exceptionallyAsync(_ -> {
            thread.interrupt();
            answer.completeExceptionally(late(timeoutMs, lastFailure.get()));
            return null;
        }, Thread::startVirtualThread);
    }

    /// Returns the exception for a call that has timed out. If the last attempt exceeded a quota, that error is
    /// returned instead of a timeout, as programs written for Kafka expect.
    ///
    /// @param why the failure of the last attempt, or null if no attempt has failed
    private static RuntimeException late(int timeoutMs, RuntimeException why) {
        if (why instanceof Refused refused && refused.code() == Errors.THROTTLING_QUOTA_EXCEEDED) return why;
        return new TimeoutException("The call was not answered within " + timeoutMs + " ms"
                + (why == null ? "." : ": " + why.getMessage()), why);
    }

    private <A> A persist(AbstractOptions<?> options, Supplier<A> question, CompletableFuture<A> answer,
            AtomicReference<RuntimeException> lastFailure) {
        for (int failures = 1;; failures++) {
            try {
                return question.get();
            } catch (Unreachable | Refused failed) {
                if (!passes(failed, options) || failures > retries || answer.isDone()) throw failed;
                lastFailure.set(failed);
            }
            try {
                Thread.sleep(links.patience().retry().ms(failures, links.random()));
            } catch (InterruptedException _) {
                throw Unreachable.interrupted();
            }
        }
    }

    private static boolean passes(RuntimeException failure, AbstractOptions<?> options) {
        if (!(failure instanceof Refused refused)) return !((Unreachable) failure).isInterruption();
        if (options instanceof DescribeProducersOptions it && it.brokerId().isPresent()) return false;
        return refused.code() != Errors.THROTTLING_QUOTA_EXCEEDED
                ? PASSING.contains(refused.code()) : switch (options) {
            case CreateTopicsOptions it -> it.shouldRetryOnQuotaViolation();
            case CreatePartitionsOptions it -> it.shouldRetryOnQuotaViolation();
            case DeleteTopicsOptions it -> it.shouldRetryOnQuotaViolation();
            default -> false;
        };
    }

    /// Rejects new calls, waits up to `timeout` for those in progress, fails the rest, and then runs `last`.
    void close(Duration timeout, Runnable last) {
        synchronized (this) {
            closing = true;
        }
        Runnable finish = () -> {
            await(timeout);
            underWay.forEach((thread, call) -> {
                var cut = new TimeoutException("The Admin was closed before the response arrived.");
                if (call.answer().completeExceptionally(cut)) thread.interrupt();
            });
            last.run();
        };
        // A future's callback may close the client. It runs on its call's thread, which cannot wait for itself.
        if (underWay.containsKey(Thread.currentThread())) Thread.startVirtualThread(finish);
        else finish.run();
    }

    private void await(Duration timeout) {
        long began = System.nanoTime();
        long timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
        try {
            for (OpenCall each : underWay.values()) {
                each.ended().await(timeoutNanos - (System.nanoTime() - began), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static <A> CompletableFuture<A> withTranslatedErrors(CompletableFuture<A> answer) {
        return answer.exceptionallyCompose(why -> CompletableFuture.failedFuture(translated(why)));
    }

    private static Throwable translated(Throwable why) {
        return switch (why) {
            case CompletionException wrapped when wrapped.getCause() != null -> translated(wrapped.getCause());
            case Refused refused -> Translation.of(refused);
            case Unreachable silent -> Translation.of(silent);
            default -> why;
        };
    }
}
