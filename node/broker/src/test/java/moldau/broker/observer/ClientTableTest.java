package moldau.broker.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.broker.connection.ClientConnection;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.observer.UseKind;
import org.junit.jupiter.api.Test;

class ClientTableTest {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final int BYTES_MAX = 100_000;

    private final ClientTable table = new ClientTable(BYTES_MAX, 0);
    private final ConnectionTrace connection = new ConnectionTrace();

    private ClientRow read(String clientId, Uuid topic) {
        ClientRow row = table.connect(new ClientIdentity("User:ann", clientId, "10.0.0.1", "PLAINTEXT",
                ClientConnection.Software.UNKNOWN, false), connection, 0);
        table.use(row, UseKind.READS, "orders", topic, 0).used(10, Errors.NONE, 0);
        return row;
    }

    private List<ClientRow> rows(long nowMs) {
        return table.after(0, _ -> true, Integer.MAX_VALUE, nowMs).stream().map(ClientTable.Listed::row).toList();
    }

    private long bytes() {
        return rows(0).stream().flatMap(each -> each.uses().stream())
                .mapToLong(each -> each.describe(false, 0).byteCount()).sum();
    }

    @Test
    void clientsThatComeAndGoDisplaceNoneThatStaysAndLoseNoByte() {
        ClientRow stays = read("stays", TOPIC);
        for (int i = 0; i < 10_000; i++) table.disconnect(read("job-" + i, TOPIC), connection, 0);

        assertTrue(rows(0).contains(stays) && table.hasOverflowed(0));
        assertEquals("job-9999", rows(0).getLast().identity.clientId());
        assertTrue(rows(0).stream().mapToLong(ClientRow::heapBytes).sum() < BYTES_MAX);
        assertEquals(100_010, bytes());
        assertEquals(List.of(stays), rows(ClientTable.KEPT_MS + 1).stream().skip(1).toList());
    }

    @Test
    void connectedClientsBeyondTheLimitCountAsOthers() {
        for (int i = 0; i < 999; i++) read("job-" + i, TOPIC);

        assertTrue(table.isOthers(read("last", TOPIC)));
        assertEquals(10_000, bytes());
    }

    @Test
    void aTopicThatIsCreatedAgainCountsFromZero() {
        read("app", TOPIC);
        read("app", TOPIC);
        read("app", new Uuid(2, 2));

        assertEquals(10, bytes());
    }

    @Test
    void aRateEndsWithTheTraffic() {
        var use = new ClientUse(UseKind.READS, "orders", TOPIC, 0);
        for (int ms = 1_000; ms <= 35_000; ms += 1_000) use.used(500, Errors.NONE, ms);

        assertEquals(500, use.describe(false, 35_500).bytesPerSecond(), 50);
        assertEquals(0, use.describe(false, 60_000).bytesPerSecond());
    }
}
