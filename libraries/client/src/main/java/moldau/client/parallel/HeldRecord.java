package moldau.client.parallel;

import moldau.client.common.header.Header;
import moldau.client.consumer.ConsumerRecord;

/// A record that has been polled and is not finished yet.
final class HeldRecord {
    final ConsumerRecord<byte[], byte[]> record;
    /// The progress of the record's partition. A partition that is revoked and assigned again gets a new object.
    final PartitionProgress progress;
    /// The record's number in the order of arrival, across all partitions.
    final long arrival;
    final long bytes;
    boolean isRunning;
    int failures;
    long retryAtMs;
    /// The exception of the handler's last allowed attempt, or null before it. Once it is set, only the dead letter is
    /// retried.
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
