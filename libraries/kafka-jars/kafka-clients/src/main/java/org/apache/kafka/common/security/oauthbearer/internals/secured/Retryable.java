package org.apache.kafka.common.security.oauthbearer.internals.secured;

import java.util.concurrent.ExecutionException;

/// One attempt of a [Retry].
public interface Retryable<R> {
    /// @throws ExecutionException if another attempt may succeed
    /// @throws UnretryableException if none will
    R call() throws ExecutionException;
}
