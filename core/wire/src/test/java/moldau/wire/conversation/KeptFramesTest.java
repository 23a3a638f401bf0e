package moldau.wire.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import moldau.base.fault.Malformed;
import org.junit.jupiter.api.Test;

class KeptFramesTest {
    private final List<ByteBuffer> frames = new ArrayList<>();
    private final List<Integer> asked = new ArrayList<>();
    private final KeptFrames reader = new KeptFrames(1 << 30, bytes -> {
        asked.add(bytes);
        return new byte[bytes + bytes / 8];
    }, _ -> true, frames::add);

    @Test
    void framesComeWholeWhereverTheStreamIsCut() {
        var random = new Random(1);
        var expected = new ArrayList<ByteBuffer>();
        ByteBuffer stream = ByteBuffer.allocate(1 << 20);
        for (int size : new int[] {0, 1, 5, 0, 16_384, 100_000, 3, 300_000, 18_432, 0}) {
            byte[] frame = new byte[size];
            random.nextBytes(frame);
            expected.add(ByteBuffer.wrap(frame));
            stream.putInt(size).put(frame);
        }
        for (int pieceMax : new int[] {1 << 20, 1, 7, 70_000}) {
            frames.clear();
            for (int at = 0, piece; at < stream.position(); at += piece) {
                piece = Math.min(1 + random.nextInt(pieceMax), stream.position() - at);
                reader.bytes(stream.slice(at, piece));
            }
            assertEquals(expected, frames);
        }
    }

    @Test
    void aSizeThatIsOnlyAnnouncedCostsLittle() {
        reader.bytes(ByteBuffer.allocate(100).putInt(0, 1 << 30));

        assertEquals(List.of(FrameReader.FIRST_BYTES), asked);
    }

    @Test
    void aNegativeSizeIsMalformed() {
        assertThrows(Malformed.class, () -> reader.bytes(ByteBuffer.allocate(4).putInt(0, -2)));
    }
}
