package moldau.client.parallel;

/// The limits within which a [WorkSchedule] decides. [ParallelConsumer.Builder] says what they mean.
record WorkRules(
        ProcessingOrder order, int concurrency, int recordsMax, long bytesMax, long firstDelayMs, long delayMsMax) {

    /// Returns the retry delay after this many failures.
    long delayMs(int failures) {
        assert failures > 0;
        int doublings = failures - 1;
        boolean overflows = doublings >= Long.numberOfLeadingZeros(firstDelayMs);
        return overflows ? delayMsMax : Math.min(delayMsMax, firstDelayMs << doublings);
    }
}
