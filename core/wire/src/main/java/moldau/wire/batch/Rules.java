package moldau.wire.batch;

import java.util.List;

/// What a topic asks of the batches clients write to it.
///
/// @param keepsCodec `compression.type=producer`: payloads stay byte for byte
/// @param compression what payloads become otherwise, where their codec differs
/// @param compacted every record needs a key
/// @param appendTime `message.timestamp.type=LogAppendTime`
/// @param timestampBeforeMsMax how far a record's own time may lie behind the clock
/// @param timestampAfterMsMax how far it may be ahead
/// @param batchBytesMax `max.message.bytes`, of a batch as stored
/// @param recordBytesMax `max.decompressed.message.bytes`, of a record in a compressed batch
/// @param schemaRequired what must name a schema that the registry has; [Validation] does not see to it
public record Rules(
        boolean keepsCodec,
        Compression compression,
        boolean compacted,
        boolean appendTime,
        long timestampBeforeMsMax,
        long timestampAfterMsMax,
        int batchBytesMax,
        int recordBytesMax,
        List<SchemaMark> schemaRequired) {

    /// What Kafka's defaults ask for.
    public static final Rules DEFAULT = new Rules(
        true, Compression.NONE, false, false, Long.MAX_VALUE, 3_600_000, 1_048_588, Integer.MAX_VALUE - 8, List.of());

    /// What a batch may unpack to (security T6). It passes through a small window, so this bounds the
    /// time a batch takes, not memory: about a second.
    public static final long UNPACKED_BYTES_MAX = Integer.MAX_VALUE;
    /// What a batch that is packed anew may unpack to. Packing is much slower than unpacking, and takes an event loop.
    static final long REPACKED_BYTES_MAX = 128L * 1024 * 1024;

    /// For `compression.type` other than `producer`.
    public Rules withCompression(Compression compression) {
        return new Rules(false, compression, compacted, appendTime, timestampBeforeMsMax,
            timestampAfterMsMax, batchBytesMax, recordBytesMax, schemaRequired);
    }

    public Rules withCompacted(boolean compacted) {
        return new Rules(keepsCodec, compression, compacted, appendTime, timestampBeforeMsMax,
            timestampAfterMsMax, batchBytesMax, recordBytesMax, schemaRequired);
    }

    public Rules withAppendTime(boolean appendTime) {
        return new Rules(keepsCodec, compression, compacted, appendTime, timestampBeforeMsMax,
            timestampAfterMsMax, batchBytesMax, recordBytesMax, schemaRequired);
    }

    public Rules withTimestampMs(long beforeMsMax, long afterMsMax) {
        return new Rules(keepsCodec, compression, compacted, appendTime, beforeMsMax,
            afterMsMax, batchBytesMax, recordBytesMax, schemaRequired);
    }

    public Rules withBatchBytesMax(int batchBytesMax) {
        return new Rules(keepsCodec, compression, compacted, appendTime, timestampBeforeMsMax,
            timestampAfterMsMax, batchBytesMax, recordBytesMax, schemaRequired);
    }

    public Rules withRecordBytesMax(int recordBytesMax) {
        return new Rules(keepsCodec, compression, compacted, appendTime, timestampBeforeMsMax,
            timestampAfterMsMax, batchBytesMax, recordBytesMax, schemaRequired);
    }

    public Rules withSchemaRequired(List<SchemaMark> schemaRequired) {
        return new Rules(keepsCodec, compression, compacted, appendTime, timestampBeforeMsMax,
            timestampAfterMsMax, batchBytesMax, recordBytesMax, schemaRequired);
    }

    Codec target(Codec sent) {
        return keepsCodec ? sent : compression.codec();
    }
}
