package moldau.client.engine.consumer;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.consumer.CommitQueue.Commit;
import moldau.client.engine.group.CommitIdentity;
import moldau.wire.Errors;
import org.junit.jupiter.api.Test;

class CommitQueueTest {
    private final CommitQueue queue = new CommitQueue();

    private Commit send(long offset) {
        queue.add(new Commit(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(offset)), Map.of(),
                CommitIdentity.NO_MEMBER, Long.MAX_VALUE, _ -> { }));
        return queue.next();
    }

    @Test
    void aCommitThatTheFormerCoordinatorRefusesLateDoesNotOverwriteALaterOne() {
        Commit toFormer = send(10);
        Commit toPresent = send(20);
        var moved = new Refused(Errors.NOT_COORDINATOR, "group billing", null);

        queue.answered(toPresent, null, false);
        queue.answered(toFormer, moved, true);

        assertNull(queue.next());
        assertTrue(queue.areDone(2));
        assertSame(moved, toFormer.failure);
    }
}
