package moldau.streams.processor.api;

/// Makes records whose key is fixed from ordinary ones. Only the library may: a processor that
/// could would have a way around the fixed key.
public final class InternalFixedKeyRecordFactory {
    private InternalFixedKeyRecordFactory() {}

    public static <KIn, VIn> FixedKeyRecord<KIn, VIn> create(Record<KIn, VIn> record) {
        return new FixedKeyRecord<>(
                record.key(), record.value(), record.timestamp(), record.headers());
    }
}
