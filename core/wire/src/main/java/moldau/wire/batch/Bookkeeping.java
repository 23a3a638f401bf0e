package moldau.wire.batch;

/// Tells the batches that have nothing for a consumer. They only account for offsets or producers: a [ProducerReset],
/// what a restore, a repair or the tier puts into a gap, and what compaction keeps of a batch whose records are gone.
public final class Bookkeeping {
    private Bookkeeping() {}

    /// Needs only the header of `batch`.
    public static boolean is(Batch batch) {
        return batch.recordCount() == 0 || ProducerReset.is(batch);
    }
}
