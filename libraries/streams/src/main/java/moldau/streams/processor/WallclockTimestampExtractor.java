package moldau.streams.processor;

import moldau.client.consumer.ConsumerRecord;

/// The time at which a record is processed, whatever its own timestamp says.
public class WallclockTimestampExtractor implements TimestampExtractor {
    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return System.currentTimeMillis();
    }
}
