package moldau.streams.processor.api;

/// Where a record was read.
public interface RecordMetadata {
    String topic();

    int partition();

    long offset();
}
