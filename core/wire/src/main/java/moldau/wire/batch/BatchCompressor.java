package moldau.wire.batch;

/// The codecs' working memory for one batch at a time. A zstd context alone takes megabytes outside the heap, so all
/// [BatchBuilder]s of a producer share one compressor. One thread uses it, and any may close it.
public final class BatchCompressor implements AutoCloseable {

    private final Pack[] packs = new Pack[Codec.values().length];
    private Sink packed;

    /// @param plain room for a batch's header, and then its records
    /// @return the same with compressed records, borrowed until the next call
    synchronized Sink compress(Sink plain, Compression compression) {
        Codec codec = compression.codec();
        if (packs[codec.id()] == null) packs[codec.id()] = codec.pack();
        Sink into = packed == null ? new Sink(BatchBuilder.SIZE_START) : packed;
        into.clear();
        into.advance(Batch.HEADER_SIZE);
        packs[codec.id()].pack(
                plain.array(), Batch.HEADER_SIZE, plain.size() - Batch.HEADER_SIZE, compression.level(), into);
        packed = into.array().length > BatchBuilder.SIZE_KEPT_MAX ? null : into;
        return into;
    }

    /// Bytes of the array that it holds.
    int capacity() {
        return packed == null ? 0 : packed.array().length;
    }

    @Override
    public synchronized void close() {
        for (int id = 0; id < packs.length; id++) {
            if (packs[id] != null) packs[id].close();
            packs[id] = null;
        }
    }
}
