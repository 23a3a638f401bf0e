package moldau.broker.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterResponse.UnreadOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReaderTableTest {
    private static final long EXPIRED_END = 100;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # room, knows the groups, first unread offset, deletes before
            true,   true,             ,                    100
            true,   true,             40,                  40
            true,   true,             140,                 100
            true,   false,            ,                    0
            true,   false,            40,                  0
            false,  true,             40,                  100
            false,  false,            ,                    100
            """)
    void expiredRecordsWaitForReadersWhileThereIsRoom(boolean hasRoom, boolean knowsGroups, Long offset, long end) {
        UnreadOffset unread = offset == null ? null : new UnreadOffset(new Uuid(1, 1), 0, offset, "billing");
        var facts = new ReaderTable.Facts(hasRoom, knowsGroups, unread);

        assertEquals(end, ReaderTable.deletableBefore(facts, EXPIRED_END));
    }
}
