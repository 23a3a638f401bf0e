package moldau.broker.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import moldau.base.metrics.Readings;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class ClientFiguresTest {
    /// OpenTelemetry's `MetricsData` with one gauge, which is called `g`.
    private static final byte[] ONE_GAUGE = {10, 11, 18, 9, 18, 7, 10, 1, 'g', 42, 2, 10, 0};

    @Test
    void clientsThatHaveGoneMakeWayOnceTheValuesReachTheirLimit() {
        var clients = new ClientFigures(3);
        for (int i = 0; i < 10; i++) clients.told(new Uuid(1, i), "function", ByteBuffer.wrap(ONE_GAUGE), 0, 1_000);
        var readings = new Readings();

        clients.tell(readings, 0);

        assertEquals(3, readings.all().entrySet().stream().filter(each -> each.getKey().name().equals("g"))
                .mapToInt(each -> each.getValue().size()).sum());
    }
}
