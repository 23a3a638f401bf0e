package moldau.log.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

class RemoteRunTest {
    private static final int BATCHES = 20;

    private static RemoteRun run() {
        ByteBuffer all = ByteBuffer.allocate(BATCHES * 1100);
        try (var builder = new BatchBuilder()) {
            for (int offset = 0; offset < BATCHES; offset++) {
                builder.begin(offset).append(0, null, new byte[1000]);
                all.put(builder.build(Head.DEFAULT.withBaseOffset(offset)));
            }
        }
        return new RemoteRun(0, BATCHES, all.flip(), List.of());
    }

    @Test
    void aSmallPartDoesNotKeepItsWholeRunInMemory() {
        RemoteRun part = run().part(7, 3000, true, BATCHES);

        ByteBuffer kept = part.batchesToKeep();

        assertEquals(9, part.to());
        assertEquals(part.batches(), kept);
        assertEquals(kept.remaining(), kept.array().length);
    }

    @Test
    void mostOfARunIsNotCopied() {
        RemoteRun run = run();

        assertSame(run.batches().array(), run.part(1, Integer.MAX_VALUE, true, BATCHES).batchesToKeep().array());
    }
}
