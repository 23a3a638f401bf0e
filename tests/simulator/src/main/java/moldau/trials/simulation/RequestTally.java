package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import moldau.wire.message.Api;

/// Counts the requests that reach nodes, by reading along on the simulated network.
final class RequestTally {
    /// A frame begins with its size and the key of its API.
    private static final int HEAD_BYTES = Integer.BYTES + Short.BYTES;
    /// The first byte of a TLS connection, with which the size of no request begins.
    private static final byte TLS_HANDSHAKE = 22;

    private final Map<Api, Integer> counts = new EnumMap<>(Api.class);

    Map<Api, Integer> counts() {
        return counts;
    }

    /// An observer of the bytes of one connection.
    java.util.function.Consumer<byte[]> newTap() {
        return new Frames()::arrived;
    }

    private final class Frames {
        private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
        private int bodyBytesLeft;
        private boolean isEncrypted;

        void arrived(byte[] bytes) {
            for (int at = 0; at < bytes.length && !isEncrypted; ) {
                int skipped = Math.min(bodyBytesLeft, bytes.length - at);
                bodyBytesLeft -= skipped;
                at += skipped;
                if (at == bytes.length || head.put(bytes[at++]).hasRemaining()) continue;
                isEncrypted = head.get(0) == TLS_HANDSHAKE;
                if (isEncrypted) return;
                bodyBytesLeft = head.getInt(0) - Short.BYTES;
                counts.merge(Api.of(head.getShort(Integer.BYTES)), 1, Integer::sum);
                head.clear();
            }
        }
    }
}
