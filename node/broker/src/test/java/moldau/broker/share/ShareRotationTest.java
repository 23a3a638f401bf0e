package moldau.broker.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class ShareRotationTest {
    private static final SharePartitionKey QUIET = new SharePartitionKey("g", new Uuid(1, 1), 0);
    private static final SharePartitionKey BUSY = new SharePartitionKey("g", new Uuid(2, 2), 0);

    private final ShareRotation rotation = new ShareRotation();
    private int wakes;

    ShareRotationTest() {
        rotation.add(QUIET);
        rotation.add(BUSY);
        rotation.listen(() -> wakes++, 0);
        rotation.markQuiet(QUIET);
    }

    @Test
    void aQuietPartitionIsSkippedUntilItIsWokenAndThenWaitsForItsTurn() {
        assertFalse(rotation.add(QUIET), "a request that names it again does not make the member a newcomer");
        assertEquals(List.of(BUSY), rotation.due());

        rotation.wake(QUIET);

        assertEquals(1, wakes);
        assertEquals(List.of(BUSY, QUIET), rotation.due());
    }

    @Test
    void aSweepReadsQuietPartitionsToo() {
        assertEquals(List.of(BUSY), rotation.listen(() -> {}, 4_999));
        assertEquals(List.of(BUSY, QUIET), rotation.listen(() -> {}, 5_000));
    }

    @Test
    void aForgottenPartitionDoesNotComeBack() {
        rotation.remove(QUIET);

        rotation.wake(QUIET);

        assertEquals(List.of(BUSY), rotation.due());
        assertEquals(List.of(BUSY.topicId()), rotation.topics());
    }

    @Test
    void anEndedSessionRegistersWithNoPartition() {
        rotation.close();

        assertFalse(rotation.markQuiet(BUSY));
    }
}
