package moldau.client.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.KafkaFuture;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.Translation;
import moldau.client.engine.ClientThreads;
import moldau.client.engine.ClosingStep;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.NotReady;
import moldau.client.net.CallerRetries;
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
    /// How long closing waits for the callbacks of calls that other threads have ended. A callback may never return.
    private static final Duration LAST_CALLBACKS = Duration.ofSeconds(1);

    private final int defaultTimeoutMs;
    private final int retries;
    private final Links links;
    private final int threadsMax;
    private final CallTimer timer;
    private final CallOrder order;
    private final ClientThreads threads = new ClientThreads("admin-call");
    /// The pool has no limit, because the program's callbacks run on it and may block. Its threads are not virtual,
    /// because the program can hold all carriers while it waits for a call, as in a static initializer.
    private final ThreadPoolExecutor pool = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS, new SynchronousQueue<>(), threads,
            (afterClose, _) -> threads.newThread(afterClose).start());
    /// The first thread of each call comes from a limit of its own. The parts of two calls can take all further
    /// threads while their broker is down.
    private final CallThreads firstThreads;
    private final CallThreads furtherThreads;
    private final Set<Step<?>> underWay = ConcurrentHashMap.newKeySet();
    private final Set<Thread> inCallback = ConcurrentHashMap.newKeySet();
    private final ClosingStep release = new ClosingStep();
    private boolean closing;
    /// Whether closing has stopped waiting. The calls that it fails must not let those behind them start.
    private volatile boolean isCut;

    CallRunner(Links links, int retries) {
        this(links, retries, CallThreads.RUNNING_MAX, new CallTimer.OnOwnThread());
    }

    /// @param threadsMax how many parts of one call are worked on at once
    CallRunner(Links links, int retries, int threadsMax, CallTimer timer) {
        this.timer = timer;
        this.order = new CallOrder(timer);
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

    /// Runs a call in rounds. However many of its keys have to wait, a round takes one thread, until it has been sent.
    <K, V> Map<K, KafkaFuture<V>> bulk(AbstractOptions<?> options, BulkCall<K, V> bulk) {
        var futures = new LinkedHashMap<K, KafkaFuture<V>>();
        if (bulk.parts().isEmpty()) return futures;
        var call = new Call(options);
        List<Rounds<K, V>> parts = bulk.parts().stream().map(keys -> new Rounds<>(call, bulk.round(), keys)).toList();
        for (var part : parts) part.steps.forEach((key, step) -> futures.put(key, forProgram(step.answer)));
        call.start.thenRun(() -> parts.forEach(Rounds::next));
        call.submit(futures.keySet());
        return futures;
    }

    /// One call of the program. It consists of one step, or of one for each key.
    private final class Call {

        final CompletableFuture<Void> start = new CompletableFuture<>();
        final CompletableFuture<Void> end = new CompletableFuture<>();
        final AbstractOptions<?> options;
        final int timeoutMs;
        final long beganMs = links.nowMs();
        private final List<Step<?>> steps = new ArrayList<>();
        private final Queue<Step<?>> due = new ConcurrentLinkedQueue<>();
        private final CallThreads first = new CallThreads(1, firstThreads);
        private final CallThreads further = new CallThreads(threadsMax - 1, furtherThreads);
        private final CallThreads telling = new CallThreads(1, pool);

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

        /// Runs the program's callbacks on few threads, and yet so that one that blocks holds up no other.
        <A> void tellLater(Step<A> step, A found, Throwable failure) {
            telling.execute(() -> {
                telling.release();
                step.tell(found, failure);
            });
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
            CompletableFuture.allOf(steps.stream().map(it -> it.decided).toArray(CompletableFuture[]::new))
                    .thenAccept(end::complete);
            Future<?> timeout = timer.after(timeoutMs, TimeUnit.MILLISECONDS, () -> {
                for (Step<?> each : steps) {
                    if (each.stop()) tellLater(each, null, late(timeoutMs, each.lastFailure()));
                }
            });
            end.thenRun(() -> timeout.cancel(false));
            order.add(CallEffect.of(options, subjects), timeoutMs, start, end);
        }
    }

    /// One part of a [BulkCall]. Each round asks about all of its keys that are due by then.
    private final class Rounds<K, V> {
        private final Call call;
        private final BulkCall.Round<K, V> round;
        private final Map<K, Step<V>> steps = new LinkedHashMap<>();
        private final List<K> due;
        private int rounds;

        Rounds(Call call, BulkCall.Round<K, V> round, List<K> keys) {
            this.call = call;
            this.round = round;
            this.due = new ArrayList<>(keys);
            for (K key : keys) steps.put(key, new Step<>(call, null));
            call.steps.addAll(steps.values());
        }

        void next() {
            List<K> keys;
            synchronized (this) {
                keys = due.stream().filter(each -> !steps.get(each).decided.isDone()).toList();
                due.clear();
                if (keys.isEmpty()) return;
                if (rounds++ > 0) links.seekNews(call.beganMs);
            }
            var sending = new Step<>(call, () -> round.send(keys));
            for (K key : keys) steps.get(key).sending = sending;
            sending.answer.whenComplete((results, failure) -> {
                for (K key : keys) {
                    if (failure != null) decide(steps.get(key), null, failure);
                    else results.get(key).whenComplete((found, why) -> settle(key, found, BulkCall.unwrapped(why)));
                }
            });
            call.end.applyToEither(sending.decided, _ -> sending.stop());
            sending.schedule();
        }

        private void settle(K key, V found, Throwable why) {
            Step<V> step = steps.get(key);
            boolean isNotReady = why instanceof NotReady;
            if (step.isRetried(isNotReady ? why.getCause() : why, isNotReady)) askAgain(key);
            else decide(step, found, why);
        }

        private synchronized void askAgain(K key) {
            if (due.isEmpty()) afterBackoff(rounds, this::next);
            due.add(key);
        }

        private void decide(Step<V> step, V found, Throwable why) {
            if (step.decided.complete(null)) call.tellLater(step, found, why);
        }
    }

    /// A part of a call that has a result of its own, and is retried until the call's timeout.
    private final class Step<A> {

        final CompletableFuture<A> answer = new CompletableFuture<>();
        /// Completes before the answer, because the program's callbacks may wait for a later call.
        final CompletableFuture<Void> decided = new CompletableFuture<>();
        final CountDownLatch told = new CountDownLatch(1);
        /// The step that sends the latest round for this key; null if there is none.
        volatile Step<?> sending;
        private volatile RuntimeException lastFailure;
        private final Call call;
        private final Supplier<A> question;
        private volatile FutureTask<A> attempt;
        private final CallerRetries engineRetries;
        private int attempts;
        private int failures;

        /// @param question null if [Rounds] finds the result
        Step(Call call, Supplier<A> question) {
            this.engineRetries = new CallerRetries(call.beganMs);
            this.call = call;
            this.question = question;
        }

        void schedule() {
            if (!decided.isDone()) call.execute(this);
        }

        void run() {
            attempt = new FutureTask<>(question::get);
            if (!decided.isDone() && !isCut) engineRetries.attempt(attempt);
        }

        /// Takes the outcome of the attempt. This may run the program's callbacks.
        void settle() {
            if (decided.isDone() || isCut) return;
            try {
                retryOrDecide(attempt.get(), null);
            } catch (ExecutionException failed) {
                retryOrDecide(null, failed.getCause());
            } catch (InterruptedException impossible) {
                throw new AssertionError("A task that has ended is not waited for", impossible);
            }
        }

        private void retryOrDecide(A found, Throwable why) {
            if (isRetried(why, engineRetries.isWanted())) afterBackoff(++attempts, this::schedule);
            else if (decided.complete(null)) tell(found, why);
        }

        /// @param why null if the attempt has not failed
        /// @param isWaiting whether the cluster is only not ready yet, which does not count against `retries`
        boolean isRetried(Throwable why, boolean isWaiting) {
            if (!(why instanceof RuntimeException failure)) return isWaiting && why == null;
            lastFailure = failure;
            return isWaiting || passes(failure, call.options) && failures++ < retries;
        }

        RuntimeException lastFailure() {
            return lastFailure != null || sending == null ? lastFailure : sending.lastFailure;
        }

        /// @return false if the step has its result already
        boolean stop() {
            // A change must not be sent once its call has ended, because the next change of its subject may start.
            if (sending != null) sending.stop();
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

    private void afterBackoff(int attempts, Runnable next) {
        long backoffMs = links.patience().retry().ms(attempts, links.random());
        timer.after(backoffMs, TimeUnit.MILLISECONDS, next);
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

    /// Rejects new calls, waits up to `timeout` for those in progress, fails the rest, and then runs `last`. If several
    /// threads call it, each waits, the timeout that ends first counts, and `last` runs once.
    void close(Duration timeout, Runnable last) {
        boolean isFirst;
        synchronized (this) {
            isFirst = !closing;
            closing = true;
        }
        Runnable finish = () -> {
            // An interrupt ends the calls only if no other thread is waiting for them.
            if (await(timeout) || isFirst) release.run(() -> cut(last));
        };
        // A future's callback may close the client. It runs on its call's thread, which cannot wait for itself.
        if (inCallback.contains(Thread.currentThread())) Thread.ofPlatform().name("admin-close").daemon().start(finish);
        else if (!release.isCurrent()) finish.run();
    }

    private void cut(Runnable last) {
        var cut = new TimeoutException("The Admin was closed before the response arrived.");
        isCut = true;
        underWay.forEach(each -> each.abort(cut));
        await(LAST_CALLBACKS);
        timer.close();
        pool.shutdown();
        last.run();
        // Otherwise a callback has had its time already, and its thread stays in any case.
        if (underWay.isEmpty()) threads.awaitEnd();
    }

    /// @return false if the thread is interrupted
    private boolean await(Duration timeout) {
        long began = System.nanoTime();
        long timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
        try {
            for (Step<?> each : underWay) {
                if (!each.told.await(timeoutNanos - (System.nanoTime() - began), TimeUnit.NANOSECONDS)) break;
            }
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static <A> KafkaFuture<A> forProgram(CompletableFuture<A> answer) {
        return KafkaFuture.of(answer.exceptionallyCompose(why -> CompletableFuture.failedFuture(translated(why))));
    }

    private static Throwable translated(Throwable why) {
        return switch (BulkCall.unwrapped(why)) {
            case Refused refused -> Translation.of(refused);
            case Unreachable silent -> Translation.of(silent);
            case Throwable other -> other;
        };
    }
}
