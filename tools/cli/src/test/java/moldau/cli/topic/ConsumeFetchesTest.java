package moldau.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ConsumeFetchesTest {
    @Test
    void onlyAFewPartitionsAreFetchedInLargerPortionsThanUsual() {
        assertEquals(4 << 20, Reading.partitionFetchBytes(0));
        assertEquals(4 << 20, Reading.partitionFetchBytes(3));
        assertEquals(2 << 20, Reading.partitionFetchBytes(6));
        assertEquals(1 << 20, Reading.partitionFetchBytes(60));
    }
}
