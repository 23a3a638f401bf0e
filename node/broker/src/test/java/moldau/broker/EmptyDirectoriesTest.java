package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.DirectoryRefused;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whether a broker and controller with one bootstrap server founds a cluster in its empty directories.
class EmptyDirectoriesTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(1, Weather.CALM);

    private Node launch(String bootstrap) {
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.development(Map.of(
                "listeners", "PLAINTEXT://n2:9092,CONTROLLER://n2:9093", "advertised.listeners", "PLAINTEXT://own:9092",
                "controller.quorum.bootstrap.servers", bootstrap, "log.dirs", "/data"))).node();
        return Node.launch(universe.host("n2").boot(1), settings, "");
    }

    @Test
    void aNodeWhoseControllerIsAnotherMachineFoundsNoSecondCluster() {
        String why = assertThrows(DirectoryRefused.class, () -> launch("n1:9093")).getMessage();

        assertTrue(why.contains("kafka-storage.sh format"), why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2:9093", "own:9093", "localhost:9093", "127.0.0.1:9093"})
    void aNodeThatNamesItselfFoundsItsCluster(String bootstrap) {
        Node node = launch(bootstrap);

        assertTrue(universe.runUntil(() -> node.ready().isDone(), 30 * SECOND));
        node.ready().join();
    }
}
