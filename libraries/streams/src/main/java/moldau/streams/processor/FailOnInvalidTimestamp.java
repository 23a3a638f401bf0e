package moldau.streams.processor;

import moldau.client.consumer.ConsumerRecord;
import moldau.streams.errors.StreamsException;

/// The default extractor. It takes the record's timestamp, and fails if that is negative.
public class FailOnInvalidTimestamp extends ExtractRecordMetadataTimestamp {
    @Override
    public long onInvalidTimestamp(
            ConsumerRecord<Object, Object> record, long recordTimestamp, long partitionTime) {
        throw new StreamsException("Input record at " + record.topic() + "-" + record.partition()
                + " offset " + record.offset() + " has the invalid (negative) timestamp "
                + recordTimestamp + ". Either the producer wrote none (a client older than 0.10),"
                + " or the data is broken. Set default.timestamp.extractor to another extractor,"
                + " such as LogAndSkipOnInvalidTimestamp, to go on.");
    }
}
