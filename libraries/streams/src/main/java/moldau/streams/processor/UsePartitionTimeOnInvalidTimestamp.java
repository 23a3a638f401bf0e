package moldau.streams.processor;

import moldau.client.consumer.ConsumerRecord;
import moldau.streams.errors.StreamsException;

/// Takes the record's timestamp, and replaces a negative one with the partition's time.
public class UsePartitionTimeOnInvalidTimestamp extends ExtractRecordMetadataTimestamp {
    @Override
    public long onInvalidTimestamp(
            ConsumerRecord<Object, Object> record, long recordTimestamp, long partitionTime) {
        if (partitionTime < 0) {
            throw new StreamsException("Could not infer a timestamp for the record at "
                    + record.topic() + "-" + record.partition() + " offset " + record.offset()
                    + ": its own is negative, and no record before it had one.");
        }
        return partitionTime;
    }
}
