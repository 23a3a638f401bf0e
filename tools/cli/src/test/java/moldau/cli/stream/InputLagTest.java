package moldau.cli.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.cli.group.GroupRow;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;

class InputLagTest {
    @Test
    void oneUnknownPartitionMakesTheTotalUnknown() {
        assertEquals("7", InputLag.of(List.of(row(3), row(4))).toString());
        assertEquals("unknown", InputLag.of(List.of(row(0), row(-1))).toString());
    }

    private static GroupRow row(long lag) {
        return new GroupRow(new TopicPartition("orders", 0), 0, -1, lag, lag, null);
    }
}
