package moldau.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.Stream;
import moldau.client.Received;
import org.junit.jupiter.api.Test;

/// Records leave in the order of their timestamps and their changes, and never out of their partition's order.
class SendingOrderTest {
    private final SendingOrder order = new SendingOrder(each -> each.value()[0]);

    private void add(int partition, long timestampMs, int lsn) {
        byte[] value = {(byte) lsn};
        order.add(new Received("orders", partition, 0, timestampMs, false, null, value, List.of(), 0));
    }

    private List<Integer> next(int count) {
        return Stream.generate(() -> (int) order.next().value()[0]).limit(count).toList();
    }

    @Test
    void theTimestampDecidesFirstAndThenTheChange() {
        add(0, 10, 2);
        add(0, 10, 4);
        add(0, 11, 1);
        add(1, 10, 3);
        add(1, 10, 5);

        assertEquals(List.of(2, 3, 4, 5, 1), next(5));
    }

    @Test
    void aPartitionKeepsItsOrder() {
        add(0, 12, 2);
        add(0, 10, 1);
        add(1, 11, 3);

        assertEquals(List.of(3, 2, 1), next(3));
    }

    @Test
    void aForgottenPartitionGivesNothing() {
        add(0, 10, 1);
        add(1, 11, 2);

        order.forget(0);

        assertFalse(order.has(0));
        assertEquals(List.of(2), next(1));
    }
}
