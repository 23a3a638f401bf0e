package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import org.junit.jupiter.api.Test;

/// Which nodes do not even begin to start.
class NodeStartTest {
    private static final LogDir DIR = new LogDir("/data");

    private final Universe universe = new Universe(1, Weather.CALM);

    @Test
    void aNodeThatIsToEncryptNeitherListensNorTouchesItsDirectories() {
        SimHost host = universe.host("n1");
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.read(Map.of(
                "node.id", "1", "process.roles", "broker,controller",
                "listeners", "SSL://n1:9092,CONTROLLER://n1:9093",
                "inter.broker.listener.name", "SSL",
                "listener.security.protocol.map", "SSL:SSL,CONTROLLER:PLAINTEXT",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@n1:9093",
                "log.dirs", DIR.path()))).node();

        assertThrows(SettingsRefused.class, () -> Node.launch(host.boot(1), settings, ""));

        assertEquals(List.of(), host.disk(DIR).list(Path.ROOT));
    }

    @Test
    void aNodeThatNobodyRegistersSaysSoAndStops() {
        SimHost host = universe.host("n3");
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.read(Map.of(
                "node.id", "3", "process.roles", "broker", "listeners", "PLAINTEXT://n3:9092",
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@nobody:9093",
                "initial.broker.registration.timeout.ms", "2000", "log.dirs", DIR.path()))).node();
        SimWorld world = host.boot(1);
        new Format(world, new Format.Wish("U2ltdWxhdGVkQ2x1c3Rlcg", 3, false,
                Format.Quorum.None.FIXED, Bootstrap.atFormat(Features.METADATA_LATEST), true))
                .run(new Directories(world, List.of(DIR), DIR));
        Node node = Node.launch(world, settings, "");

        universe.run(3_000_000_000L);
        var why = assertThrows(CompletionException.class, node.ready()::join).getCause();
        boolean[] stopped = {false};
        node.retire(() -> stopped[0] = true);
        universe.run(10_000_000_000L);

        assertEquals("this broker could not register with the controller: no controller has registered it"
                + " within 2000 ms (REQUEST_TIMED_OUT)", why.getMessage());
        assertTrue(stopped[0]);
    }

    @Test
    void aNodeThatIsNotUpInTimeGivesUp() {
        SimHost host = universe.host("n2");
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.read(Map.of(
                "node.id", "2", "process.roles", "broker", "listeners", "PLAINTEXT://n2:9092",
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@nobody:9093",
                "server.max.startup.time.ms", "2000", "log.dirs", DIR.path()))).node();
        SimWorld world = host.boot(1);
        new Format(world, new Format.Wish("U2ltdWxhdGVkQ2x1c3Rlcg", 2, false,
                Format.Quorum.None.FIXED, Bootstrap.atFormat(Features.METADATA_LATEST), true))
                .run(new Directories(world, List.of(DIR), DIR));

        Node node = Node.launch(world, settings, "");

        universe.run(1_500_000_000L);
        assertFalse(node.ready().isDone());
        universe.run(1_000_000_000L);
        var why = assertThrows(CompletionException.class, node.ready()::join).getCause();
        assertEquals("The node did not start within server.max.startup.time.ms, which is 2000",
                why.getMessage());
    }
}
