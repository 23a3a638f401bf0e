package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;

class ChangelogWritesTest {
    private static final TopicPartition LOG = new TopicPartition("changelog", 0);

    private final ChangelogWrites writes = new ChangelogWrites();

    @Test
    void aLogThatGrowsByLessThanWhatWasWrittenIsTruncated() {
        writes.of(LOG).startAfter(9);

        assertEquals(Set.of(), writeFive(14, true));
        assertEquals(Set.of(), writeFive(20, true), "a transaction marker takes an offset too");
        assertEquals(Set.of(), writeFive(24, false), "a record was rejected");
        assertEquals(Set.of(LOG), writeFive(28, true));
    }

    private Set<TopicPartition> writeFive(long lastOffset, boolean isComplete) {
        for (int i = 0; i < 5; i++) writes.of(LOG).add();
        return writes.flushed(Map.of(LOG, lastOffset), isComplete);
    }
}
