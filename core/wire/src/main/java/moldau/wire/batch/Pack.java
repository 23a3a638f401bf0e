package moldau.wire.batch;

/// Makes bytes smaller with one codec, in the framing that Kafka's clients write and read.
/// Reusable; one thread. `close` frees what lies outside the heap.
sealed interface Pack extends AutoCloseable permits GzipPack, SnappyPack, Lz4Pack, ZstdPack {

    /// Puts the block for `count` bytes at the end of `into`.
    ///
    /// @param level within the codec's range
    default void pack(byte[] bytes, int from, int count, int level, Sink into) {
        begin(level, into);
        add(bytes, from, count, into);
        end(into);
    }

    /// Begins a block that is given piece by piece, whatever became of the last one.
    void begin(int level, Sink into);

    /// The bytes are borrowed for the call.
    void add(byte[] bytes, int from, int count, Sink into);

    void end(Sink into);

    @Override
    void close();
}
