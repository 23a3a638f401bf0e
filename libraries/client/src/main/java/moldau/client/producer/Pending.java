package moldau.client.producer;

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

/// A record that was sent, until it is known what became of it, and afterwards. One object for each record,
/// which takes no lock unless somebody waits for it.
final class Pending implements Future<RecordMetadata>, Receipt {
    private static final Logger LOG = LoggerFactory.getLogger(Pending.class);
    /// What a field has to begin with: to write a volatile one costs.
    private static final int OPEN = 0;
    private static final int WRITTEN = 1;
    private static final int FAILED = 2;

    private final String topic;
    private final int wanted;
    private final Callback callback;
    private final Interceptors<?, ?> interceptors;
    /// Null unless interceptors need them: every object that waits for the broker is copied by young collections.
    private final Headers headers;
    private int keySize = -1;
    private int valueSize = -1;
    private TopicPartition partition;
    private long offset = -1;
    private long timestampMs = -1;
    private Exception why;
    /// Written after all of the above, read before it.
    private volatile int state;
    private volatile boolean isAwaited;

    /// @param wanted the partition that it is meant for, for those who hear that it did not
    /// @param callback null for none
    /// @param interceptors null for none
    Pending(String topic, int wanted, Callback callback, Interceptors<?, ?> interceptors, Headers headers) {
        this.topic = topic;
        this.wanted = wanted;
        this.callback = callback;
        this.interceptors = interceptors;
        this.headers = interceptors == null ? null : headers;
    }

    /// @param keySize -1 for no key, and so for the value
    void sized(int keySize, int valueSize) {
        this.keySize = keySize;
        this.valueSize = valueSize;
    }

    @Override
    public void written(TopicPartition partition, long offset, long timestampMs) {
        // A producer that ran out of memory while it told this record tells it again.
        if (isDone()) return;
        this.partition = partition;
        this.offset = offset;
        this.timestampMs = timestampMs;
        tell(WRITTEN);
    }

    @Override
    public void refused(RuntimeException why) {
        if (!isDone()) failed(Translation.of(why));
    }

    /// @param why as the program is to see it
    void failed(RuntimeException why) {
        note(why);
        tell(FAILED);
    }

    /// `send` throws, so the callback is not called; but interceptors have seen the record, and hear of its end.
    void thrown(Exception why) {
        note(why);
        if (interceptors != null) interceptors.told(metadata(), why, headers);
    }

    private void note(Exception failure) {
        partition = new TopicPartition(topic, wanted);
        why = failure;
        sized(-1, -1);
    }

    /// Callbacks come before those who wait, as a program that got the future's result may end.
    private void tell(int outcome) {
        RecordMetadata metadata = interceptors == null && callback == null ? null : metadata();
        try {
            if (interceptors != null) interceptors.told(metadata, why, headers);
        } finally {
            // Also after an Error of an interceptor, which goes on to fail the producer.
            callBack(metadata, outcome);
        }
    }

    private void callBack(RecordMetadata metadata, int outcome) {
        try {
            if (callback != null) callback.onCompletion(metadata, why);
        } catch (Exception | AssertionError e) {
            // It is nobody's business but the program's: the records behind this one have callbacks, too. Any other
            // Error says that the JVM or the class path is broken, and fails the producer.
            LOG.error("The callback of a record for {} failed", partition, e);
        } finally {
            state = outcome;
            if (isAwaited) wake();
        }
    }

    private synchronized void wake() {
        notifyAll();
    }

    private RecordMetadata metadata() {
        return new RecordMetadata(partition, offset, 0, timestampMs, keySize, valueSize);
    }

    @Override
    public RecordMetadata get() throws InterruptedException, ExecutionException {
        if (state == OPEN) await(0);
        return result();
    }

    @Override
    public RecordMetadata get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        long timeoutNanos = unit.toNanos(timeout);
        if (state == OPEN && timeoutNanos > 0) await(timeoutNanos);
        if (state == OPEN) {
            throw new TimeoutException("A record for topic " + topic + " has no answer after " + unit.toMillis(timeout)
                    + " ms; it is still being sent");
        }
        return result();
    }

    /// @param timeoutNanos 0 for as long as it takes
    private synchronized void await(long timeoutNanos) throws InterruptedException {
        isAwaited = true;
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        while (state == OPEN) {
            if (timeoutNanos == 0) {
                wait();
                continue;
            }
            long leftNanos = deadlineNanos - System.nanoTime();
            if (leftNanos <= 0) return;
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
    }

    private RecordMetadata result() throws ExecutionException {
        if (state == FAILED) throw new ExecutionException(why);
        return metadata();
    }

    @Override
    public boolean isDone() {
        return state != OPEN;
    }

    /// A record that was sent cannot be called back.
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return false;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }
}
