package moldau.streams.processor;

import moldau.client.consumer.ConsumerRecord;

/// Takes the time at which a record is processed, and ignores the record's timestamp.
public class WallclockTimestampExtractor implements TimestampExtractor {
    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return System.currentTimeMillis();
    }
}
