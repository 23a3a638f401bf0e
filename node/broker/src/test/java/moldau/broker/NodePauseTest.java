package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Map;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import org.junit.jupiter.api.Test;

/// A node by itself, on a machine that is busy or asleep for longer than a broker's session.
class NodePauseTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void itDoesNotFenceItself() {
        var universe = new Universe(1, Weather.CALM);
        SimHost host = universe.host("n1");
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.development(Map.of(
                "listeners", "PLAINTEXT://n1:9092,CONTROLLER://n1:9093",
                "controller.quorum.bootstrap.servers", "n1:9093", "log.dirs", "/data"))).node();
        Node node = Node.launch(host.boot(1), settings, "");
        assertTrue(universe.runUntil(() -> node.ready().isDone(), 30 * SECOND));
        for (int i = 0; i < 5; i++) {
            host.pause(3 * SECOND);
            assertFalse(universe.runUntil(() -> node.image().broker(1).fenced(), 4 * SECOND + i * SECOND / 20));
        }
    }
}
