package moldau.base.tls;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import moldau.base.Buffers;
import moldau.base.Disk;

/// What one connection still has to encrypt: buffers, pooled buffers and file ranges, in order.
final class Unsealed {
    private final ArrayDeque<Object> items = new ArrayDeque<>();
    private int sliceTaken;
    private long bytes;

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    /// @param item a [ByteBuffer], [Buffers.Lease] or [Disk.Slice]; a lease or slice is released once it is consumed
    void add(Object item) {
        items.add(item);
        bytes += left(item);
        releaseTaken();
    }

    /// Fills `into` as far as there are bytes.
    void take(ByteBuffer into) {
        while (into.hasRemaining() && bytes > 0) {
            Object head = items.peek();
            int part = Math.min(left(head), into.remaining());
            ByteBuffer place = into.slice(into.position(), part);
            if (head instanceof Disk.Slice slice) {
                slice.file().read(slice.position() + sliceTaken, place);
                // The file was truncated after the response's size was announced, so the connection must close.
                if (place.hasRemaining()) throw new Cut();
                sliceTaken += part;
            } else {
                ByteBuffer buffer = buffer(head);
                place.put(0, buffer, buffer.position(), part);
                buffer.position(buffer.position() + part);
            }
            into.position(into.position() + part);
            bytes -= part;
            releaseTaken();
        }
    }

    /// A range of a file that became shorter before it was sent.
    static final class Cut extends RuntimeException {
        private static final long serialVersionUID = 1;

        Cut() {
            super("a file was truncated while it was being sent", null, false, false);
        }
    }

    /// Releases consumed items in order. Even an empty item waits for those before it, which may be slices of it.
    private void releaseTaken() {
        while (!items.isEmpty() && left(items.peek()) == 0) {
            release(items.remove());
            sliceTaken = 0;
        }
    }

    private int left(Object item) {
        if (item instanceof Disk.Slice slice) {
            return slice.bytes() - (item == items.peek() ? sliceTaken : 0);
        }
        return buffer(item).remaining();
    }

    private static ByteBuffer buffer(Object item) {
        return item instanceof Buffers.Lease lease ? lease.bytes() : (ByteBuffer) item;
    }

    void clear() {
        for (Object item : items) release(item);
        items.clear();
        sliceTaken = 0;
        bytes = 0;
    }

    private static void release(Object item) {
        if (item instanceof Buffers.Lease lease) lease.release();
        if (item instanceof Disk.Slice slice) slice.release();
    }
}
