package moldau.base;

import java.util.concurrent.atomic.AtomicLong;

/// One share of a node's memory, and how much of it is charged now. All threads use it.
///
/// A charge is granted as long as anything is left, so it may overdraw the share. That lets one batch or one response
/// pass that is larger than the whole share. What a reader overdraws is not taken from the half that readers leave.
public final class MemoryShare {
    private final String name;
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    /// The part of `usedBytes` that [#tryReserve] has charged.
    private final AtomicLong reservedBytes = new AtomicLong();
    private final AtomicLong largestCharge = new AtomicLong();
    private final AtomicLong largestReaderCharge = new AtomicLong();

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

    /// The bytes that fetches may still take. They leave half of the share to essential responses.
    public long readerRoomBytes() {
        return Math.max(0, limitBytes / 2 - usedBytes());
    }

    /// The most bytes that one fetch may take at once. This shrinks as memory gets short; 0 means that it must wait.
    public int portionBytes() {
        return (int) Math.min((readerRoomBytes() + 3) / 4, Integer.MAX_VALUE);
    }

    /// @return false if the share is used up, and then nothing is charged
    public boolean tryCharge(long bytes) {
        if (roomBytes() == 0) return false;
        add(bytes);
        return true;
    }

    /// Whether [#tryReserve] would succeed.
    public boolean canReserve() {
        return roomBytes() > 0 || reservedBytes.get() < limitBytes / 2;
    }

    /// As [#tryCharge], but may use the half of the share that is reserved, however much fetches hold. Release the
    /// bytes with [#unreserve].
    public boolean tryReserve(long bytes) {
        if (!canReserve()) return false;
        reservedBytes.addAndGet(bytes);
        add(bytes);
        return true;
    }

    public void unreserve(long bytes) {
        reservedBytes.addAndGet(-bytes);
        release(bytes);
    }

    /// Charges bytes that the caller has taken after it found room.
    public void charge(long bytes) {
        if (add(bytes) > limitBytes / 2) largestReaderCharge.accumulateAndGet(bytes, Math::max);
    }

    private long add(long bytes) {
        assert bytes >= 0 : bytes;
        long now = usedBytes.addAndGet(bytes);
        if (now > limitBytes) largestCharge.accumulateAndGet(bytes, Math::max);
        return now;
    }

    public void release(long bytes) {
        long now = usedBytes.addAndGet(-bytes);
        assert bytes >= 0 && now >= 0 : name + ": " + bytes + " released, " + now + " left";
    }

    public MemoryUse use() {
        return new MemoryUse(name, usedBytes(), limitBytes, largestCharge.get() + largestReaderCharge.get());
    }
}
