package moldau.streams.processor;

import moldau.client.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the record's timestamp. A record with a negative timestamp is dropped with a warning.
public class LogAndSkipOnInvalidTimestamp extends ExtractRecordMetadataTimestamp {
    private static final Logger LOG = LoggerFactory.getLogger(LogAndSkipOnInvalidTimestamp.class);

    /// Returns the negative timestamp as it is, which drops the record.
    @Override
    public long onInvalidTimestamp(
            ConsumerRecord<Object, Object> record, long recordTimestamp, long partitionTime) {
        LOG.warn("Input record at {}-{} offset {} will be dropped: its timestamp {} is negative.",
                record.topic(), record.partition(), record.offset(), recordTimestamp);
        return recordTimestamp;
    }
}
