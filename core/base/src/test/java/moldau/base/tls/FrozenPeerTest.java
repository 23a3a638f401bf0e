package moldau.base.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.MemoryUse;
import moldau.base.Network.Connection;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

class FrozenPeerTest {
    private static final long SECOND = 1_000_000_000L;

    private static final class End implements Connection.Events {
        private Connection connection;
        private Connection.Reason closed;

        @Override
        public void onOpen(Connection it) {
            connection = it;
        }

        @Override
        public void onBytes(Connection it, ByteBuffer borrowed) {
            borrowed.position(borrowed.limit());
        }

        @Override
        public void onClosed(Connection it, Connection.Reason reason) {
            closed = reason;
        }
    }

    @Test
    void aPeerThatSaysGoodbyeAndNeverReadsKeepsNoMemory() {
        var universe = new Universe(1, Weather.CALM);
        SimWorld node = universe.host("node").boot();
        SimWorld client = universe.host("client").boot();
        TlsIdentity identity = TlsStage.identity("node");
        var at = new Endpoint("node", 9093);
        var sender = new End();
        var reader = new End();
        Loop loop = node.loops().data(0);
        TlsStage.network(node, identity).listen(at, new Loop[] {loop}, _ -> sender);
        TlsStage.network(client, identity).connect(at, client.loops().data(0), reader);
        assertTrue(universe.runUntil(() -> sender.connection != null && reader.connection != null, SECOND));
        client.loops().data(0).post(() -> reader.connection.pauseReading(true));
        loop.post(() -> sender.connection.send(ByteBuffer.allocate(20 << 20)));
        universe.run(SECOND);

        client.loops().data(0).post(reader.connection::closeAfterSending);
        assertTrue(universe.runUntil(() -> reader.closed != null, SECOND));
        client.host().pause(600 * SECOND);
        universe.run(SECOND);
        assertEquals(Connection.Reason.ENDED, sender.closed);
        assertTrue(loop.memoryShares().responses().usedBytes() > 0);

        universe.run(30 * SECOND);
        for (MemoryUse each : node.memoryInUse()) assertEquals(0, each.usedBytes(), each.share());
    }
}
