package moldau.wire.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.base.Buffers;
import moldau.base.Loop;
import moldau.base.MemoryShares;
import moldau.base.Task;
import moldau.base.fault.Malformed;
import moldau.base.sim.Choices;
import moldau.base.sim.Generated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class FrameReaderTest {
    private static final int MIB = 1024 * 1024;
    private static final int FRAME_MAX = 100_000;

    private final Buffers.Budget budget = new Buffers.Budget(4 * MIB);
    private final Buffers buffers = new Buffers(new Here(), budget, MIB);
    private final List<byte[]> frames = new ArrayList<>();
    private boolean taking = true;

    private FrameReader reader() {
        return reader(buffers);
    }

    private FrameReader reader(Buffers buffers) {
        return new FrameReader(buffers, FRAME_MAX, new FrameReader.Sink() {
            @Override
            public boolean frame(ByteBuffer frame) {
                if (taking) {
                    byte[] bytes = new byte[frame.remaining()];
                    frame.get(bytes);
                    frames.add(bytes);
                }
                return taking;
            }

            @Override
            public void borrowEnds() {}
        });
    }

    /// Moving what came for each piece would copy terabytes here.
    @Test
    @Timeout(60)
    void aLargeFrameInSmallPiecesIsNotMovedForEach() {
        int size = 32 * MIB;
        var sizes = new ArrayList<Integer>();
        var reader = new FrameReader(new Buffers(new Here(), new Buffers.Budget(4L * size), 0), size,
                new FrameReader.Sink() {
                    @Override
                    public boolean frame(ByteBuffer frame) {
                        return sizes.add(frame.remaining());
                    }

                    @Override
                    public void borrowEnds() {}
                });

        reader.bytes(ByteBuffer.allocateDirect(FrameReader.SIZE_BYTES).putInt(0, size));
        while (sizes.isEmpty() && !Thread.currentThread().isInterrupted()) {
            assertTrue(reader.makeRoom());
            ByteBuffer into = reader.readInto();
            reader.bytes(into.position(into.position() + Math.min(64, into.remaining())));
        }

        assertEquals(List.of(size), sizes);
    }

    @Test
    void sharedFramesStayAsTheyAreWhileReadingGoesOn() {
        int size = FrameReader.SHARED_FRAME_BYTES_MIN + 1000;
        var stream = ByteBuffer.allocate(100 * (FrameReader.SIZE_BYTES + size));
        for (int i = 0; i < 100; i++) stream.putInt(size).put(filled(size, i));
        var leases = new ArrayList<Buffers.Lease>();
        var kept = new ArrayList<ByteBuffer>();
        var reader = new FrameReader[1];
        reader[0] = new FrameReader(buffers, FRAME_MAX, new FrameReader.Sink() {
            @Override
            public boolean frame(ByteBuffer frame) {
                Buffers.Lease lease = reader[0].share();
                if (lease != null) leases.add(lease);
                return kept.add(lease != null ? frame.slice() : ByteBuffer.allocate(size).put(frame).flip());
            }

            @Override
            public void borrowEnds() {}
        });

        for (stream.flip(); stream.hasRemaining(); assertTrue(reader[0].makeRoom())) {
            ByteBuffer own = reader[0].readInto();
            int bytes = Math.min(stream.remaining(), own == null ? 2 * size : own.remaining());
            ByteBuffer next = stream.slice(stream.position(), bytes);
            stream.position(stream.position() + bytes);
            reader[0].bytes(own == null ? next : own.put(next));
        }

        assertEquals(99, leases.size(), "only the first frame is copied");
        for (int i = 0; i < 100; i++) assertEquals(filled(size, i), kept.get(i));
        leases.forEach(Buffers.Lease::release);
        assertEquals(0, budget.used());
    }

    private static ByteBuffer filled(int size, int value) {
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) value);
        return ByteBuffer.wrap(bytes);
    }

    @Test
    void whoBorrowedIsToldAlsoWhenALaterFrameIsRefused() {
        List<String> heard = new ArrayList<>();
        FrameReader reader = new FrameReader(buffers, FRAME_MAX, new FrameReader.Sink() {
            @Override
            public boolean frame(ByteBuffer frame) {
                if (frame.get(frame.position()) < 0) throw new Malformed("bad");
                heard.add("good");
                return true;
            }

            @Override
            public void borrowEnds() {
                heard.add("borrow ends");
            }
        });
        byte[] stream = {0, 0, 0, 1, 7, 0, 0, 0, 1, -1};

        assertThrows(Malformed.class, () -> reader.bytes(ByteBuffer.allocateDirect(10).put(0, stream)));
        reader.close();

        assertEquals(List.of("good", "borrow ends"), heard);
        assertEquals(0, budget.used());
    }

    @Test
    void aKeptFrameThatIsRefusedGivesItsBufferBack() {
        FrameReader reader = new FrameReader(buffers, FRAME_MAX, new FrameReader.Sink() {
            @Override
            public boolean frame(ByteBuffer frame) {
                throw new Malformed("bad");
            }

            @Override
            public void borrowEnds() {}
        });
        byte[] stream = {0, 0, 0, 3, 1, 2, 3};

        assertThrows(Malformed.class, () -> {
            feed(reader, stream, 0, 5);
            feed(reader, stream, 5, 7);
        });
        reader.close();

        assertEquals(0, budget.used());
    }

    /// Gives bytes as a loop does: into the reader's buffer if it has one, else into a shared one.
    private static void feed(FrameReader reader, byte[] stream, int from, int to) {
        int at = from;
        while (at < to) {
            assertTrue(reader.makeRoom());
            ByteBuffer into = reader.readInto();
            if (into == null) {
                reader.bytes(ByteBuffer.allocateDirect(to - at).put(0, stream, at, to - at));
                return;
            }
            int count = Math.min(into.remaining(), to - at);
            into.put(stream, at, count);
            at += count;
            reader.bytes(into);
        }
    }

    private static byte[] stream(List<byte[]> frames) {
        int size = frames.stream().mapToInt(f -> f.length + FrameReader.SIZE_BYTES).sum();
        ByteBuffer stream = ByteBuffer.allocate(size);
        frames.forEach(f -> stream.putInt(f.length).put(f));
        return stream.array();
    }

    @Test
    void howeverTheStreamIsCutTheFramesAreTheSame() {
        Generated.check(500, choices -> {
            frames.clear();
            List<byte[]> sent = some(choices);
            byte[] stream = stream(sent);
            FrameReader reader = reader();
            for (int at = 0; at < stream.length;) {
                int count = Math.min(stream.length - at, choices.between(1, 70_000));
                feed(reader, stream, at, at + count);
                at += count;
            }
            assertEquals(sent.size(), frames.size());
            assertEquals(ByteBuffer.wrap(stream), ByteBuffer.wrap(stream(frames)));
            assertFalse(reader.holdsBytes());
            assertEquals(0, budget.used());
        });
    }

    private static List<byte[]> some(Choices choices) {
        List<byte[]> sent = new ArrayList<>();
        for (int left = choices.between(1, 8); left > 0; left--) {
            int sizeMax = choices.rarely(3) ? FRAME_MAX : 300;
            byte[] frame = new byte[choices.below(sizeMax)];
            choices.fill(frame);
            sent.add(frame);
        }
        return sent;
    }

    @Test
    void whatIsNotTakenIsOfferedAgain() {
        List<byte[]> sent = List.of(new byte[3], new byte[20_000], new byte[5]);
        FrameReader reader = reader();
        taking = false;
        reader.bytes(ByteBuffer.wrap(stream(sent)));
        assertTrue(frames.isEmpty());

        taking = true;
        reader.resume();

        assertEquals(List.of(3, 20_000, 5), frames.stream().map(f -> f.length).toList());
        assertEquals(0, budget.used());
    }

    @Test
    void sizesThatAreNegativeOrOverTheLimitAreMalformed() {
        for (int size : new int[] {-1, Integer.MIN_VALUE, FRAME_MAX + 1, Integer.MAX_VALUE}) {
            ByteBuffer bytes = ByteBuffer.allocate(100).putInt(0, size);

            assertThrows(Malformed.class, () -> reader().bytes(bytes));
        }
    }

    @Test
    void anAnnouncementCostsLittleUntilItsBytesCome() {
        FrameReader reader = reader();
        reader.bytes(ByteBuffer.allocate(8).putInt(0, FRAME_MAX));

        assertEquals(FrameReader.FIRST_BYTES, budget.used());
        reader.close();
        assertEquals(0, budget.used());
    }

    @Test
    void aPeerThatIsTrustedWithMoreGetsItsLargeFramesWithoutACopy() {
        int size = 3 * MIB;
        var large = new Buffers.Budget(64 * MIB);
        FrameReader reader = reader(new Buffers(new Here(), large, 0)).trustUpTo(4 * MIB);
        reader.frameBytesMax(8 * MIB);
        feed(reader, stream(List.of(new byte[size])), 0, FrameReader.SIZE_BYTES + size);

        reader.bytes(ByteBuffer.allocate(FrameReader.SIZE_BYTES).putInt(0, size));

        assertEquals(size, reader.readInto().remaining());
        reader.close();
        assertEquals(0, large.used());
    }

    @Test
    void whoSentALargeFrameGetsAsMuchForTheNextAtOnceAndNoMore() {
        FrameReader reader = reader();
        feed(reader, stream(List.of(new byte[50_000])), 0, 50_004);

        reader.bytes(ByteBuffer.allocate(8).putInt(0, FRAME_MAX));

        assertEquals(56 << 10, budget.used());
        assertEquals(56 << 10, reader.readInto().limit());
        reader.close();
        assertEquals(0, budget.used());
    }

    @Test
    void noMoreThanTheBudgetHasIsGivenInAdvance() {
        FrameReader reader = reader();
        feed(reader, stream(List.of(new byte[50_000])), 0, 50_004);
        List<Buffers.Lease> others = new ArrayList<>();
        while (budget.used() < 4 * MIB - (32 << 10)) others.add(buffers.acquire(16 << 10));

        reader.bytes(ByteBuffer.allocate(8).putInt(0, FRAME_MAX));

        assertEquals(FrameReader.FIRST_BYTES, reader.readInto().limit());
        reader.close();
        others.forEach(Buffers.Lease::release);
        assertEquals(0, budget.used());
    }

    /// Together they send ten times the budget, a few kilobytes at a time.
    @Test
    void manySlowSendersWaitForMemoryAndAllGetThrough() {
        byte[] stream = stream(List.of(new byte[FRAME_MAX]));
        var unread = new LinkedHashMap<FrameReader, ByteBuffer>();
        for (int i = 0; i < 400; i++) unread.put(reader(), ByteBuffer.wrap(stream));

        for (int round = 0; frames.size() < unread.size(); round++) {
            assertTrue(round < 1_000, "the senders wait for each other");
            unread.forEach((reader, bytes) -> readSome(reader, bytes, 7_000));
            assertTrue(budget.used() <= budget.bytesMax());
        }

        assertEquals(0, budget.used());
    }

    @Test
    void aSmallFramePassesWhileLargeOnesWait() {
        byte[] large = stream(List.of(new byte[FRAME_MAX]));
        for (int i = 0; i < 400; i++) {
            FrameReader stalled = reader();
            ByteBuffer bytes = ByteBuffer.wrap(large, 0, FRAME_MAX - 1);
            for (int turn = 0; turn < 10; turn++) readSome(stalled, bytes, 60_000);
        }
        FrameReader reader = reader();
        ByteBuffer small = ByteBuffer.wrap(stream(List.of(new byte[30], new byte[5_000])));

        for (int turn = 0; turn < 5; turn++) readSome(reader, small, 60_000);

        assertEquals(List.of(30, 5_000), frames.stream().map(frame -> frame.length).toList());
        assertFalse(reader.holdsBytes());
    }

    @Test
    void aFrameThatTheBudgetCouldNeverHoldGoesToTheHeap() {
        var tiny = new Buffers.Budget(FRAME_MAX / 2);
        FrameReader reader = reader(new Buffers(new Here(), tiny, 0));
        ByteBuffer bytes = ByteBuffer.wrap(stream(List.of(new byte[FRAME_MAX])));

        for (int turn = 0; turn < 30; turn++) readSome(reader, bytes, 10_000);

        assertEquals(1, frames.size());
        assertEquals(0, tiny.used());
    }

    /// A follower that catches up gets a huge batch from every leader on every event loop.
    @Test
    void framesThatTheBudgetCouldNeverHoldTakeTurnsOnTheHeap() {
        var tiny = new Buffers(new Here(), new Buffers.Budget(FRAME_MAX / 2), 0);
        var unread = new LinkedHashMap<FrameReader, ByteBuffer>();
        for (int i = 0; i < 16; i++) unread.put(reader(tiny), ByteBuffer.wrap(stream(List.of(new byte[FRAME_MAX]))));
        FrameReader gone = reader(tiny);
        ByteBuffer half = ByteBuffer.wrap(stream(List.of(new byte[FRAME_MAX])), 0, FRAME_MAX / 2);
        for (int turn = 0; turn < 10; turn++) readSome(gone, half, 10_000);
        gone.close();

        for (int round = 0; frames.size() < unread.size(); round++) {
            assertTrue(round < 1_000, "the readers wait for each other");
            unread.forEach((reader, bytes) -> readSome(reader, bytes, 10_000));
            long large = unread.keySet().stream().filter(FrameReader::holdsBytes)
                    .filter(each -> each.readInto().capacity() > FRAME_MAX / 2).count();
            assertTrue(large <= 1, large + " frames are on the heap");
        }
    }

    /// One read, as a connection does it; none while the reader has no room.
    private static void readSome(FrameReader reader, ByteBuffer from, int bytesMax) {
        if (!from.hasRemaining() || !reader.makeRoom()) return;
        ByteBuffer own = reader.readInto();
        int count = Math.min(Math.min(bytesMax, from.remaining()), own == null ? bytesMax : own.remaining());
        ByteBuffer piece = from.slice(from.position(), count);
        from.position(from.position() + count);
        reader.bytes(own == null ? piece : own.put(piece));
    }

    /// A loop that is always the current one.
    private static final class Here implements Loop {
        @Override
        public MemoryShares memoryShares() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Timer at(long deadlineNanos, Task task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean post(Task task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void insist(Task task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void atTurnEnd(Task task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public Buffers buffers() {
            throw new UnsupportedOperationException();
        }

        @Override
        public int index() {
            return 0;
        }
    }
}
