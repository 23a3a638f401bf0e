package moldau.client.parallel;

import moldau.client.common.header.Header;
import moldau.client.consumer.ConsumerRecord;

/// A record between the poll that brought it and its end.
final class HeldRecord {
    final ConsumerRecord<byte[], byte[]> record;
    /// Of the time for which its partition was assigned: a partition that comes back has another.
    final PartitionProgress progress;
    /// Counts the records of all partitions as they came.
    final long arrival;
    final long bytes;
    boolean isRunning;
    int failures;
    long retryAtMs;
    /// Why the handler was given up on; null until then. From then on only the dead letter is tried.
    Exception lastStraw;

    HeldRecord(ConsumerRecord<byte[], byte[]> record, PartitionProgress progress, long arrival) {
        this.record = record;
        this.progress = progress;
        this.arrival = arrival;
        long sum = length(record.key()) + length(record.value());
        for (Header each : record.headers()) sum += each.key().length() + length(each.value());
        this.bytes = sum;
    }

    private static long length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    long offset() {
        return record.offset();
    }

    @Override
    public String toString() {
        return "offset " + offset() + " of " + progress.partition;
    }
}
