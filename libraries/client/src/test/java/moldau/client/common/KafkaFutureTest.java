package moldau.client.common;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import moldau.client.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

class KafkaFutureTest {
    @Test
    void aFailureReachesAllThatFollowAsItIs() {
        var first = new KafkaFutureImpl<String>();
        var heard = new AtomicReference<Throwable>();
        KafkaFuture<Void> last = KafkaFuture.allOf(first.thenApply(String::length).whenComplete((_,
                why) -> heard.set(why)));
        var failure = new KafkaException("no");
        first.completeExceptionally(failure);
        assertSame(failure, heard.get());
        assertSame(failure, assertThrows(ExecutionException.class, last::get).getCause());
    }

    @Test
    void whatFollowsACancelledFutureIsCancelled() {
        var first = new KafkaFutureImpl<String>();
        KafkaFuture<Integer> next = first.thenApply(String::length);
        first.cancel(false);
        assertTrue(next.isCancelled());
    }

    @Test
    void itsStageCanTimeOutButNotBeCompleted() {
        var future = new KafkaFutureImpl<String>();
        CompletableFuture<String> stage = future.toCompletionStage().toCompletableFuture();
        assertThrows(UnsupportedOperationException.class, () -> stage.complete("forged"));
        assertThrows(ExecutionException.class, stage.orTimeout(1, TimeUnit.MILLISECONDS)::get);
        assertFalse(future.isDone());
    }
}
