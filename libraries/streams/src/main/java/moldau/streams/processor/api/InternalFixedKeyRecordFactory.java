package moldau.streams.processor.api;

/// Converts ordinary records to records with a fixed key. It is only for the library, because a processor could use it
/// to change a key.
public final class InternalFixedKeyRecordFactory {
    private InternalFixedKeyRecordFactory() {}

    public static <KIn, VIn> FixedKeyRecord<KIn, VIn> create(Record<KIn, VIn> record) {
        return new FixedKeyRecord<>(
                record.key(), record.value(), record.timestamp(), record.headers());
    }
}
