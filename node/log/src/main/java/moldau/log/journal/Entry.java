package moldau.log.journal;

import moldau.base.Disk;

/// New bytes of a segment on their way into the journal. It is made on the log's loop, and then belongs to the
/// [Journal] until that has answered.
public final class Entry {
    final Key key;
    final Disk.Slice bytes;
    private final long endOffset;
    private boolean isDurable;
    private RuntimeException failure;
    private long tookNanos;

    /// @param bytes are released by the journal
    /// @param endOffset of the log after these bytes
    public Entry(Key key, Disk.Slice bytes, long endOffset) {
        this.key = key;
        this.bytes = bytes;
        this.endOffset = endOffset;
    }

    public Key key() {
        return key;
    }

    public long endOffset() {
        return endOffset;
    }

    /// The position in the segment after these bytes.
    public int endPosition() {
        return (int) bytes.position() + bytes.bytes();
    }

    /// False if the journal had no room, so that the log has to flush its own segment.
    public boolean isDurable() {
        return isDurable;
    }

    /// What has broken the journal; null if nothing has.
    public RuntimeException failure() {
        return failure;
    }

    /// How long its block took to write.
    public long tookNanos() {
        return tookNanos;
    }

    void stored(long nanos) {
        isDurable = true;
        tookNanos = nanos;
    }

    void failed(RuntimeException why) {
        failure = why;
    }
}
