package moldau.base.os;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import moldau.base.MemoryShare;

/// The kernel's send buffer of an accepted connection, which the system sizes for as long as the node can afford it.
///
/// The system lets a buffer grow to megabytes, and a client that stops reading keeps it full. Java cannot ask how full
/// it is. So what was sent is charged to the node's share until the client sends its next request. While that share is
/// used up, a connection gets Kafka's small buffer instead.
final class SendBuffer {
    /// Kafka's default. Every connection may hold this much without a charge.
    static final int SMALL_BYTES = 102_400;
    private static final int USUAL_BYTES_MAX = 4 << 20;
    private static final int SYSTEM_BYTES_MAX = systemBytesMax();

    private final SocketChannel channel;
    private final MemoryShare share;
    private long unreadBytes;
    private long chargedBytes;
    private boolean isSmall;
    private boolean isExempt;

    SendBuffer(SocketChannel channel, MemoryShare share) {
        this.channel = channel;
        this.share = share;
    }

    /// Charges bytes before they are written, or makes the buffer small if the share has no room for them.
    void prepare(long queuedBytes) throws IOException {
        long moreBytes = Math.min(unreadBytes + queuedBytes, SYSTEM_BYTES_MAX) - SMALL_BYTES - chargedBytes;
        if (moreBytes <= 0) return;
        boolean isCharged = !isExempt && share.tryCharge(moreBytes);
        if (isCharged) chargedBytes += moreBytes;
        resize(!isCharged && !isExempt);
    }

    /// The system never again sizes a buffer that has once been given a size, so the largest size is the nearest way
    /// back. Linux doubles the size that it is given.
    private void resize(boolean toSmall) throws IOException {
        if (toSmall == isSmall) return;
        isSmall = toSmall;
        channel.setOption(StandardSocketOptions.SO_SNDBUF, toSmall ? SMALL_BYTES : SYSTEM_BYTES_MAX / 2);
    }

    void wrote(long bytes) {
        unreadBytes += bytes;
    }

    /// Ends the charge, because the client has sent its next request or has gone.
    void release() {
        if (chargedBytes > 0) share.release(chargedBytes);
        chargedBytes = 0;
        unreadBytes = 0;
    }

    /// Charges nothing from now on, so that slow clients cannot slow replication down.
    void exempt() {
        isExempt = true;
    }

    private static int systemBytesMax() {
        try {
            String sizes = String.join("", Files.readAllLines(Path.of("/proc/sys/net/ipv4/tcp_wmem"))).strip();
            return Integer.parseInt(sizes.replaceFirst(".*\\s", ""));
        } catch (IOException | NumberFormatException notLinux) {
            return USUAL_BYTES_MAX;
        }
    }
}
