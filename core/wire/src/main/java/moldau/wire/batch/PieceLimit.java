package moldau.wire.batch;

import moldau.base.UnpackLock;

/// How much one reader of batches may unpack in one piece, and from which size on it needs the node's [UnpackLock].
final class PieceLimit {
    private final int bytesMax;
    private final int unlockedBytesMax;
    private boolean isLocked;

    /// Never takes the lock.
    PieceLimit(int bytesMax) {
        this(bytesMax, bytesMax);
    }

    PieceLimit(int bytesMax, int unlockedBytesMax) {
        this.bytesMax = bytesMax;
        this.unlockedBytesMax = Math.min(unlockedBytesMax, bytesMax);
    }

    int bytesMax() {
        return bytesMax;
    }

    /// Returns once the reader may hold so many bytes.
    ///
    /// @throws TooLargeToUnpack if it never may
    void admit(String what, long bytes) {
        if (bytes <= unlockedBytesMax) return;
        if (bytes > bytesMax) throw new TooLargeToUnpack(what, bytes, bytesMax);
        if (!isLocked) UnpackLock.acquire();
        isLocked = true;
    }

    boolean isLocked() {
        return isLocked;
    }

    void unlock() {
        isLocked = false;
        UnpackLock.release();
    }
}
