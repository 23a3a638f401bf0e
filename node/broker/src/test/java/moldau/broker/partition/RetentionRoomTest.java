package moldau.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionRoomTest {
    @ParameterizedTest
    @CsvSource({"699,301,true", "700,300,false", "0,0,false", "1000,9223372036854774807,true"})
    void aDiskHasRoomBelowSeventyPercent(long usedBytes, long usableBytes, boolean hasRoom) {
        assertEquals(hasRoom, RetentionRoom.isLeft(usedBytes, usableBytes));
    }
}
