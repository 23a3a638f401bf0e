package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.streams.engine.run.LeaderEpochs.Mark;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangelogEpochsTest {
    private static final TopicPartition LOG = new TopicPartition("changelog", 0);

    @TempDir
    Path task;

    @Test
    void aKilledTaskClaimsNoEpochForWhatItWroteLast() {
        new ChangelogEpochs(task).confirm(LOG, new Mark(100, 7));

        assertEquals(new Mark(100, 7), new ChangelogEpochs(task).upTo(LOG, 150));
        assertEquals(new Mark(90, 7), new ChangelogEpochs(task).upTo(LOG, 90));
        assertEquals(LeaderEpochs.UNKNOWN, new ChangelogEpochs(task).of(LOG));
    }

    @Test
    void theEpochOfAStandbyHoldsForAllItsRecords() {
        new ChangelogEpochs(task).note(Map.of(LOG, 7));

        assertEquals(new Mark(150, 7), new ChangelogEpochs(task).upTo(LOG, 150));
        assertEquals(7, new ChangelogEpochs(task).of(LOG));
    }
}
