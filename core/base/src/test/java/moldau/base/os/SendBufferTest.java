package moldau.base.os;

import static java.net.StandardSocketOptions.SO_SNDBUF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import moldau.base.MemoryShare;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SendBufferTest {
    private static final int RESPONSE_BYTES = 1 << 20;

    private final MemoryShare share = new MemoryShare("sockets", RESPONSE_BYTES);
    private final SocketChannel channel = SocketChannel.open();
    private final SendBuffer buffer = new SendBuffer(channel, share);
    private final int systemBytes = channel.getOption(SO_SNDBUF);

    SendBufferTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        channel.close();
    }

    @Test
    void aResponseIsChargedOnceAndUntilTheNextRequest() throws IOException {
        buffer.prepare(RESPONSE_BYTES);
        buffer.wrote(1_000);
        buffer.prepare(RESPONSE_BYTES - 1_000);

        assertEquals(RESPONSE_BYTES - SendBuffer.SMALL_BYTES, share.usedBytes());
        assertEquals(systemBytes, channel.getOption(SO_SNDBUF));
        buffer.release();
        assertEquals(0, share.usedBytes());
    }

    @Test
    void theBufferIsSmallOnlyWhileTheShareIsUsedUp() throws IOException {
        share.charge(RESPONSE_BYTES);
        buffer.prepare(RESPONSE_BYTES);
        assertEquals(SendBuffer.SMALL_BYTES, channel.getOption(SO_SNDBUF));

        share.release(RESPONSE_BYTES);
        buffer.prepare(RESPONSE_BYTES);
        assertTrue(channel.getOption(SO_SNDBUF) > SendBuffer.SMALL_BYTES);
    }

    @Test
    void smallResponsesAndFollowersNeedNoRoom() throws IOException {
        share.charge(RESPONSE_BYTES);

        buffer.prepare(SendBuffer.SMALL_BYTES);
        buffer.exempt();
        buffer.prepare(RESPONSE_BYTES);

        assertEquals(systemBytes, channel.getOption(SO_SNDBUF));
    }
}
