package moldau.s3;

import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import moldau.base.objectstore.ObjectStore.Operation;
import moldau.base.objectstore.StoreFault;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/// Decides which calls to a bucket are repeated, and for how long. It waits out a store that is busy, away or replaced
/// by an error page. A refusal ends the call at once, with the store's own reason.
///
/// The calls of one outage share its time. Otherwise, a backup that fails would wait again for each step of its
/// cleanup.
final class CallPolicy implements AutoCloseable {
    /// The errors with the status 400 or 409 after which S3 expects another attempt.
    private static final Set<String> TEMPORARY_CODES =
            Set.of("RequestTimeout", "IncompleteBody", "OperationAborted", "ConditionalRequestConflict");
    private static final long FIRST_PAUSE_MS = 100;
    private static final long PAUSE_MS_MAX = 4_000;

    /// If no attempt has failed for this long, and none is waiting, the next failure begins a new outage.
    private static final long OUTAGE_GAP_MS = 10_000;

    private record Retry(Operation operation, String reason) {}

    private record Outage(long beganMs, long lastFailureMs) {}

    /// The part that a bucket's credentials take in a call, if they depend on the object.
    interface Signing {
        /// For credentials that are the same for all objects, and renew themselves.
        Signing ALIKE = new Signing() { };

        default <T> T signed(String key, Supplier<T> request) {
            return request.get();
        }

        /// Whether this refusal is about credentials in whose place the next attempt gets new ones.
        default boolean renewsAfter(Operation operation, String key, AwsServiceException refusal) {
            return false;
        }
    }

    private final long patienceMs;
    private final Signing signing;
    private final Map<Object, Retry> retries = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /// Null if the store has responded to the latest attempt.
    private volatile Outage outage;

    /// @param patienceMs how long after its first failure a call is still repeated
    CallPolicy(long patienceMs, Signing signing) {
        this.patienceMs = patienceMs;
        this.signing = signing;
    }

    /// Whether a store, or a proxy in front of it, says with this HTTP status to try again later.
    static boolean isBusy(int status) {
        return status == 408 || status == 429 || status == 500 || status >= 502 && status <= 504;
    }

    /// @param attempt gets its number, from 1. Any earlier attempt may have taken effect.
    /// @throws StoreFault with the key and the reason
    <T> T call(Operation operation, String key, IntFunction<T> attempt) {
        if (outage instanceof Outage last && retries.isEmpty() && nowMs() - last.lastFailureMs > OUTAGE_GAP_MS) {
            outage = null;
        }
        var call = new Object();
        long failingSinceMs = Long.MAX_VALUE;
        boolean mayRenew = true;
        try {
            for (int number = 1; ; number++) {
                try {
                    T result = attempt(key, attempt, number);
                    outage = null;
                    return result;
                } catch (SdkException | UncheckedIOException | IllegalStateException e) {
                    if (mayRenew && e instanceof AwsServiceException refused
                            && signing.renewsAfter(operation, key, refused)) {
                        mayRenew = false;
                        continue;
                    }
                    String message = "cannot " + operation.verb() + " " + key + ": " + reason(e);
                    if (!isTemporary(e, number)) throw refusal(message, e);
                    failingSinceMs = Math.min(failingSinceMs, noteOutage());
                    retries.put(call, new Retry(operation, message));
                    if (!pause(number, patienceMs - (nowMs() - failingSinceMs))) throw new StoreFault(message, e);
                }
            }
        } finally {
            retries.remove(call);
        }
    }

    private <T> T attempt(String key, IntFunction<T> attempt, int number) {
        return signing.signed(key, () -> attempt.apply(number));
    }

    /// @return when the outage began
    private long noteOutage() {
        long nowMs = nowMs();
        long beganMs = outage instanceof Outage last ? last.beganMs : nowMs;
        outage = new Outage(beganMs, nowMs);
        return beganMs;
    }

    private StoreFault refusal(String message, RuntimeException cause) {
        outage = null;
        if (cause instanceof NoSuchKeyException) return StoreFault.missing(message, cause);
        return new StoreFault(message, cause);
    }

    private static boolean isTemporary(RuntimeException failure, int attempt) {
        if (ExchangeFailure.in(failure) instanceof ExchangeFailure it) return it.isTemporary();
        if (!(failure instanceof AwsServiceException refusal)) return false;
        // The client takes the store's time from this refusal, and signs the next attempt with it.
        if (refusal.isClockSkewException()) return attempt == 1;
        return isBusy(refusal.statusCode()) || refusal.isThrottlingException()
                || TEMPORARY_CODES.contains(codeOf(refusal));
    }

    /// Returns S3's name for the error, which is empty if the response had none.
    static String codeOf(AwsServiceException refusal) {
        AwsErrorDetails details = refusal.awsErrorDetails();
        return details == null ? "" : Objects.requireNonNullElse(details.errorCode(), "");
    }

    private static String reason(RuntimeException failure) {
        if (ExchangeFailure.in(failure) instanceof ExchangeFailure it) return it.getMessage();
        if (!(failure instanceof AwsServiceException refusal) || refusal.awsErrorDetails() == null) {
            return failure.getMessage();
        }
        String said = Objects.requireNonNullElse(refusal.awsErrorDetails().errorMessage(), "the request was refused");
        return said + " (" + (codeOf(refusal).isEmpty() ? "" : codeOf(refusal) + ", ") + "status "
                + refusal.statusCode() + (refusal.requestId() == null ? "" : ", request " + refusal.requestId()) + ")";
    }

    /// The pauses vary, so that the calls which failed together do not come back together.
    ///
    /// @return false if the time is over, the store is closed, or the thread is interrupted
    private boolean pause(int failures, long leftMs) {
        if (leftMs <= 0) return false;
        long longestMs = (long) Math.min(PAUSE_MS_MAX, Math.scalb((double) FIRST_PAUSE_MS, failures - 1));
        long pauseMs = ThreadLocalRandom.current().nextLong(longestMs / 2, longestMs);
        try {
            return !closed.await(Math.min(pauseMs, leftMs), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /// Returns the last failure of a call that is being repeated, for each operation that has one.
    Map<Operation, String> retrying() {
        var reasons = new EnumMap<Operation, String>(Operation.class);
        retries.values().forEach(each -> reasons.put(each.operation, each.reason));
        return reasons;
    }

    /// Ends the calls that are waiting for their next attempt.
    @Override
    public void close() {
        closed.countDown();
    }
}
