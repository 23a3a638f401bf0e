package moldau.streams.processor.api;

/// The topic, partition and offset from which a record was read.
public interface RecordMetadata {
    String topic();

    int partition();

    long offset();
}
