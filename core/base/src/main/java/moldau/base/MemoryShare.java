package moldau.base;

import java.util.concurrent.atomic.AtomicLong;

/// One share of a node's heap, and how much of it is charged now. All threads use it.
///
/// A charge is granted as long as anything is left, so it may overdraw the share. That lets one batch or one response
/// pass that is larger than the whole share.
public final class MemoryShare {
    private final String name;
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong largestCharge = new AtomicLong();

    public MemoryShare(String name, long limitBytes) {
        this.name = name;
        this.limitBytes = limitBytes;
    }

    public long limitBytes() {
        return limitBytes;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /// What is left; 0 if the share is used up or overdrawn.
    public long roomBytes() {
        return Math.max(0, limitBytes - usedBytes());
    }

    /// What readers may still take. They leave half of the share to the responses that nobody can do without.
    public long readerRoomBytes() {
        return Math.max(0, limitBytes / 2 - usedBytes());
    }

    /// What one reader may take at once: less as memory gets short, and 0 only when it has to wait.
    public int portionBytes() {
        return (int) Math.min((readerRoomBytes() + 3) / 4, Integer.MAX_VALUE);
    }

    /// @return false if the share is used up, and then nothing is charged
    public boolean tryCharge(long bytes) {
        if (roomBytes() == 0) return false;
        charge(bytes);
        return true;
    }

    /// Charges bytes that the caller has taken after it found room.
    public void charge(long bytes) {
        assert bytes >= 0 : bytes;
        if (usedBytes.addAndGet(bytes) > limitBytes) largestCharge.accumulateAndGet(bytes, Math::max);
    }

    public void release(long bytes) {
        long now = usedBytes.addAndGet(-bytes);
        assert bytes >= 0 && now >= 0 : name + ": " + bytes + " released, " + now + " left";
    }

    public MemoryUse use() {
        return new MemoryUse(name, usedBytes(), limitBytes, largestCharge.get());
    }
}
