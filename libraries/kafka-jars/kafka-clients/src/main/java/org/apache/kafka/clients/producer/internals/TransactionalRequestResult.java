package org.apache.kafka.clients.producer.internals;

/// Flink makes one when it flushes, marks it as done and waits for it. Moldau's producer never makes one.
public final class TransactionalRequestResult {
    private final String operation;
    private volatile boolean isDone;

    public TransactionalRequestResult(String operation) {
        this.operation = operation;
    }

    public void done() {
        isDone = true;
    }

    public void await() {
        if (!isDone) throw new IllegalStateException("No request was sent for " + operation + ", so none will end");
    }
}
