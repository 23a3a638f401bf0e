package moldau.client.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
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

/// Runs the calls of one [Admin]. A call waits for its turn in [CallOrder] and for its retries without a thread. Each
/// attempt borrows one from a pool. The engine's exceptions are converted to those of Kafka's API.
final class CallRunner {
    /// The errors after which a call is retried, because a leader, coordinator or controller has moved or is not ready.
    private static final Set<Short> PASSING = Set.of(Errors.NOT_CONTROLLER, Errors.NOT_COORDINATOR,
            Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.LEADER_NOT_AVAILABLE);

    private static final long IDLE_THREAD_SECONDS = 10;
    private final int defaultTimeoutMs;
    private final int retries;
    private final Links links;
    private final int threadsMax;
    private final CallOrder order = new CallOrder();
    /// The pool has no limit, because the program's callbacks run on it and may block.
    private final ThreadPoolExecutor pool = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS, new SynchronousQueue<>(), Thread.ofVirtual().name("admin-call").factory(),
            (afterClose, _) -> Thread.startVirtualThread(afterClose));
    /// The first thread of each call comes from a limit of its own. The keys of two calls can take all further threads
    /// while their broker is down.
    private final CallThreads firstThreads;
    private final CallThreads furtherThreads;
    private final Set<Step<?>> underWay = ConcurrentHashMap.newKeySet();
    private final Set<Thread> inCallback = ConcurrentHashMap.newKeySet();
    private boolean closing;
    /// Whether closing has stopped waiting. The calls that it fails must not let those behind them start.
    private volatile boolean isCut;

    CallRunner(Links links, int retries) {
        this(links, retries, CallThreads.RUNNING_MAX);
    }

    /// @param threadsMax how many keys of one call are worked on at once
    CallRunner(Links links, int retries, int threadsMax) {
        this.threadsMax = threadsMax;
        this.firstThreads = new CallThreads(2 * threadsMax, pool);
        this.furtherThreads = new CallThreads(2 * threadsMax, pool);
        this.links = links;
        this.defaultTimeoutMs = (int) links.timeoutMs();
        this.retries = retries;
    }

    <A> KafkaFuture<A> later(AbstractOptions<?> options, Supplier<A> question) {
        var call = new Call(options);
        KafkaFuture<A> future = forProgram(call.step(question));
        call.submit(Set.of());
        return future;
    }

    /// Runs a call that returns no value.
    KafkaFuture<Void> done(AbstractOptions<?> options, Runnable action) {
        return later(options, () -> {
            action.run();
            return null;
        });
    }

    /// Runs one request for all keys, and returns a future for each key.
    ///
    /// @param answer extracts a key's result from the response, or throws that key's error
    <K, A, V> Map<K, KafkaFuture<V>> each(
            AbstractOptions<?> options, Collection<K> keys, Supplier<A> question, BiFunction<A, K, V> answer) {
        return each(options, keys, keys, question, answer);
    }

    /// As above, for a call that changes something else than its keys, such as a group.
    <K, A, V> Map<K, KafkaFuture<V>> each(AbstractOptions<?> options, Collection<?> subjects, Collection<K> keys,
            Supplier<A> question, BiFunction<A, K, V> answer) {
        var futures = new LinkedHashMap<K, KafkaFuture<V>>();
        if (keys.isEmpty()) return futures;
        var call = new Call(options);
        CompletableFuture<A> all = call.step(question);
        for (K key : keys) futures.put(key, forProgram(all.thenApply(it -> answer.apply(it, key))));
        call.submit(subjects);
        return futures;
    }

    /// Runs a separate request for each key.
    <K, V> Map<K, KafkaFuture<V>> one(AbstractOptions<?> options, Collection<K> keys, Function<K, V> question) {
        var call = new Call(options);
        return call.submitEach(call.start, keys, question);
    }

    /// Runs a separate request for each entry. The map is read at once, so the caller may change it afterwards.
    <K, W, V> Map<K, KafkaFuture<V>> one(AbstractOptions<?> options, Map<K, W> wishes, BiFunction<K, W, V> question) {
        var copy = new LinkedHashMap<>(wishes);
        return one(options, copy.keySet(), key -> question.apply(key, copy.get(key)));
    }

    /// Runs one request for all keys, and then a step for each key, which may send requests of its own.
    ///
    /// @param rest is given the completed future of the first request
    <K, A, V> Map<K, KafkaFuture<V>> allThenOne(AbstractOptions<?> options, Collection<K> keys, Supplier<A> first,
            BiFunction<CompletableFuture<A>, K, V> rest) {
        if (keys.isEmpty()) return new LinkedHashMap<>();
        var call = new Call(options);
        CompletableFuture<A> all = call.step(first);
        return call.submitEach(all, keys, key -> rest.apply(all, key));
    }

    /// Runs one request for all entries. An entry that gets a retriable error is retried in a request of its own.
    ///
    /// @param request sends a request for the given entries, and returns each entry's part of the response
    /// @param answer converts a part to the entry's result, or throws its error
    <K, W, P, V> Map<K, KafkaFuture<V>> together(AbstractOptions<?> options, Map<K, W> wishes,
            Function<Map<K, W>, Map<K, P>> request, BiFunction<K, P, V> answer) {
        Set<K> read = Collections.synchronizedSet(new HashSet<>());
        return allThenOne(options, wishes.keySet(), () -> request.apply(wishes), (first, key) -> {
            W wish = wishes.get(key);
            P part = (read.add(key) ? first.join() : request.apply(Collections.singletonMap(key, wish))).get(key);
            if (part == null) throw new UnknownServerException("The response does not mention " + key + ".");
            return answer.apply(key, part);
        });
    }

    /// One call of the program. It consists of one step, or of one for each key.
    private final class Call {

        final CompletableFuture<Void> start = new CompletableFuture<>();
        final AbstractOptions<?> options;
        final int timeoutMs;
        private final List<Step<?>> steps = new ArrayList<>();
        private final Queue<Step<?>> due = new ConcurrentLinkedQueue<>();
        private final CallThreads first = new CallThreads(1, firstThreads);
        private final CallThreads further = new CallThreads(threadsMax - 1, furtherThreads);

        Call(AbstractOptions<?> options) {
            this.options = options;
            this.timeoutMs = Objects.requireNonNullElse(options.timeoutMs(), defaultTimeoutMs);
        }

        <A> CompletableFuture<A> step(Supplier<A> question) {
            var step = new Step<>(this, question);
            steps.add(step);
            start.thenRun(step::schedule);
            return step.answer;
        }

        <K, V> Map<K, KafkaFuture<V>> submitEach(
                CompletableFuture<?> after, Collection<K> keys, Function<K, V> question) {
            var futures = new LinkedHashMap<K, KafkaFuture<V>>();
            List<Step<V>> ofKeys = new ArrayList<>();
            for (K key : new LinkedHashSet<>(keys)) {
                ofKeys.add(new Step<>(this, () -> question.apply(key)));
                futures.put(key, forProgram(ofKeys.getLast().answer));
            }
            steps.addAll(ofKeys);
            after.whenComplete((_, _) -> ofKeys.forEach(Step::schedule));
            submit(keys);
            return futures;
        }

        /// Runs an attempt on whichever kind of thread is free sooner.
        void execute(Step<?> step) {
            due.add(step);
            first.execute(() -> runNext(first, firstThreads));
            if (steps.size() > 1) further.execute(() -> runNext(further, furtherThreads));
        }

        private void runNext(CallThreads ofCall, CallThreads ofAllCalls) {
            Step<?> step = due.poll();
            if (step != null) step.run();
            ofAllCalls.release();
            ofCall.release();
            if (step != null) step.settle();
        }

        void submit(Collection<?> subjects) {
            synchronized (CallRunner.this) {
                if (closing) {
                    var closed = new IllegalStateException("This Admin is closed. Create a new one.");
                    steps.reversed().forEach(each -> each.abort(closed));
                    return;
                }
                underWay.addAll(steps);
            }
            var end = CompletableFuture.allOf(steps.stream().map(it -> it.decided).toArray(CompletableFuture[]::new));
            // The program's callbacks may block, so they must not run on the JDK's single timeout thread.
            end.copy().orTimeout(timeoutMs, TimeUnit.MILLISECONDS).exceptionally(_ -> {
                for (Step<?> each : steps) {
                    if (each.stop()) pool.execute(() -> each.tell(null, late(timeoutMs, each.lastFailure)));
                }
                return null;
            });
            order.add(CallEffect.of(options, subjects), timeoutMs, start, end);
        }
    }

    /// A part of a call that has a result of its own, and is retried until the call's timeout.
    private final class Step<A> {

        final CompletableFuture<A> answer = new CompletableFuture<>();
        /// Completes before the answer, because the program's callbacks may wait for a later call.
        final CompletableFuture<Void> decided = new CompletableFuture<>();
        final CountDownLatch told = new CountDownLatch(1);
        volatile RuntimeException lastFailure;
        private final Call call;
        private final Supplier<A> question;
        private volatile FutureTask<A> attempt;
        private int failures;

        Step(Call call, Supplier<A> question) {
            this.call = call;
            this.question = question;
        }

        void schedule() {
            if (!decided.isDone()) call.execute(this);
        }

        void run() {
            attempt = new FutureTask<>(question::get);
            if (!decided.isDone() && !isCut) attempt.run();
        }

        /// Takes the outcome of the attempt. This may run the program's callbacks.
        void settle() {
            if (decided.isDone() || isCut) return;
            try {
                A found = attempt.get();
                if (decided.complete(null)) tell(found, null);
            } catch (ExecutionException failed) {
                retryOrFail(failed.getCause());
            } catch (InterruptedException impossible) {
                throw new AssertionError("A task that has ended is not waited for", impossible);
            }
        }

        private void retryOrFail(Throwable why) {
            if (why instanceof RuntimeException failure && passes(failure, call.options) && failures++ < retries) {
                lastFailure = failure;
                long backoffMs = links.patience().retry().ms(failures, links.random());
                CompletableFuture.delayedExecutor(backoffMs, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(this::schedule);
            } else if (decided.complete(null)) {
                tell(null, why);
            }
        }

        /// @return false if the step has its result already
        boolean stop() {
            if (!decided.complete(null)) return false;
            if (attempt != null) attempt.cancel(true);
            return true;
        }

        void abort(RuntimeException why) {
            if (stop()) tell(null, why);
        }

        void tell(A found, Throwable failure) {
            boolean isOutermost = inCallback.add(Thread.currentThread());
            try {
                if (failure == null) answer.complete(found);
                else answer.completeExceptionally(failure);
            } finally {
                if (isOutermost) inCallback.remove(Thread.currentThread());
                underWay.remove(this);
                told.countDown();
            }
        }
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

    private static boolean passes(RuntimeException failure, AbstractOptions<?> options) {
        if (!(failure instanceof Refused refused)) return failure instanceof Unreachable it && !it.isInterruption();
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
            var cut = new TimeoutException("The Admin was closed before the response arrived.");
            isCut = true;
            underWay.forEach(each -> each.abort(cut));
            pool.shutdown();
            last.run();
        };
        // A future's callback may close the client. It runs on its call's thread, which cannot wait for itself.
        if (inCallback.contains(Thread.currentThread())) Thread.startVirtualThread(finish);
        else finish.run();
    }

    private void await(Duration timeout) {
        long began = System.nanoTime();
        long timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
        try {
            for (Step<?> each : underWay) {
                each.told.await(timeoutNanos - (System.nanoTime() - began), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static <A> KafkaFuture<A> forProgram(CompletableFuture<A> answer) {
        return KafkaFuture.of(answer.exceptionallyCompose(why -> CompletableFuture.failedFuture(translated(why))));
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
