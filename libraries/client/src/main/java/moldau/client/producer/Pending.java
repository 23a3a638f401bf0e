package moldau.client.producer;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import moldau.client.Receipt;
import moldau.client.TopicPartition;
import moldau.client.common.errors.Translation;
import moldau.client.common.header.Headers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The future of one send, which also runs its interceptors and callback. It is a single object per record, and takes
/// no lock unless a thread waits for it.
final class Pending implements Future<RecordMetadata>, Receipt {
    private static final Logger LOG = LoggerFactory.getLogger(Pending.class);
    /// The initial state is 0, the field's default, which saves a volatile write per record.
    private static final int OPEN = 0;
    private static final int WRITTEN = 1;
    private static final int FAILED = 2;

    private final String topic;
    private final int wanted;
    private final Callback callback;
    private final Interceptors<?, ?> interceptors;
    /// The record's headers, kept only if there are interceptors, because young collections copy every object of an
    /// in-flight record.
    private final Headers headers;
    private int keySize = -1;
    private int valueSize = -1;
    private TopicPartition partition;
    private long offset = -1;
    private long timestampMs = -1;
    private Exception why;
    /// Publishes the result fields above: it is written after them and read before them.
    private volatile int state;
    /// Null until a thread waits. On Java 21, a virtual thread that waited on the monitor would keep its carrier.
    private volatile CountDownLatch done;

    /// @param wanted the partition that the record names, which is reported if the send fails
    /// @param callback may be null
    /// @param interceptors may be null
    Pending(String topic, int wanted, Callback callback, Interceptors<?, ?> interceptors, Headers headers) {
        this.topic = topic;
        this.wanted = wanted;
        this.callback = callback;
        this.interceptors = interceptors;
        this.headers = interceptors == null ? null : headers;
    }

    /// Sets the serialized sizes, which are -1 for a null key or value.
    void sized(int keySize, int valueSize) {
        this.keySize = keySize;
        this.valueSize = valueSize;
    }

    @Override
    public void written(TopicPartition partition, long offset, long timestampMs) {
        // A producer that ran out of memory while it completed this record may complete it a second time.
        if (isDone()) return;
        this.partition = partition;
        this.offset = offset;
        this.timestampMs = timestampMs;
        runCallbacksAndComplete(WRITTEN);
    }

    @Override
    public void refused(RuntimeException why) {
        if (!isDone()) failed(Translation.of(why));
    }

    /// Fails the send with an exception of Kafka's API.
    void failed(RuntimeException why) {
        note(why);
        runCallbacksAndComplete(FAILED);
    }

    /// Notifies only the interceptors of an exception that `send` throws. The callback is not called.
    void thrown(Exception why) {
        note(why);
        if (interceptors != null) interceptors.told(metadata(), why, headers);
    }

    private void note(Exception failure) {
        partition = new TopicPartition(topic, wanted);
        why = failure;
        sized(-1, -1);
    }

    /// Runs the interceptors and the callback before it completes the future, because a program may exit once it has
    /// the result.
    private void runCallbacksAndComplete(int outcome) {
        RecordMetadata metadata = interceptors == null && callback == null ? null : metadata();
        try {
            if (interceptors != null) interceptors.told(metadata, why, headers);
        } finally {
            // The callback runs even after an interceptor's Error, which then fails the producer.
            callBack(metadata, outcome);
        }
    }

    private void callBack(RecordMetadata metadata, int outcome) {
        try {
            if (callback != null) callback.onCompletion(metadata, why);
        } catch (Exception | AssertionError e) {
            // The exception is only logged, so that the callbacks of later records still run. Any other Error means
            // that the JVM or the class path is broken, and fails the producer.
            LOG.error("The callback of a record for {} failed", partition, e);
        } finally {
            state = outcome;
            if (done != null) done.countDown();
        }
    }

    private RecordMetadata metadata() {
        return new RecordMetadata(partition, offset, 0, timestampMs, keySize, valueSize);
    }

    @Override
    public RecordMetadata get() throws InterruptedException, ExecutionException {
        if (state == OPEN) latch().await();
        return result();
    }

    @Override
    public RecordMetadata get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        long timeoutNanos = unit.toNanos(timeout);
        if (state == OPEN && timeoutNanos > 0) latch().await(timeoutNanos, TimeUnit.NANOSECONDS);
        if (state == OPEN) {
            throw new TimeoutException("A record for topic " + topic + " has no answer after " + unit.toMillis(timeout)
                    + " ms; it is still being sent");
        }
        return result();
    }

    private synchronized CountDownLatch latch() {
        if (done == null) done = new CountDownLatch(1);
        // The send may have ended before it could see the latch.
        if (isDone()) done.countDown();
        return done;
    }

    private RecordMetadata result() throws ExecutionException {
        if (state == FAILED) throw new ExecutionException(why);
        return metadata();
    }

    @Override
    public boolean isDone() {
        return state != OPEN;
    }

    /// Returns false, because a send cannot be cancelled.
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return false;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }
}
