package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program for Apache Kafka's client sees the same with ours, once `moldau migrate imports` has changed its
/// imports. Both talk to one node of ours.
@Tag("long")
@Tag("libraries")
class ImportsTest {
    @TempDir
    private Path home;

    private TestNode node;

    @BeforeEach
    void start() {
        node = TestNode.alone(home.resolve("node"), Map.of("group.initial.rebalance.delay.ms", "0"));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String topic(String name) {
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.topics().create(new TopicSpec(name, 3, (short) 1, Map.of()), false);
        }
        return name;
    }

    private void seesTheSame(BiFunction<String, String, List<String>> program, UnaryOperator<String> topic)
            throws IOException, ReflectiveOperationException {
        @SuppressWarnings("unchecked")
        BiFunction<String, String, List<String>> twin =
                Migrated.of(BiFunction.class, program.getClass(), home.resolve("twin"));
        List<String> apaches = program.apply(node.bootstrap(), topic.apply("apaches"));
        List<String> ours = Migrated.run(twin, () -> twin.apply(node.bootstrap(), topic.apply("ours")));
        assertEquals(String.join("\n", apaches), String.join("\n", ours));
    }

    @Test
    void producerAndConsumer() throws Exception {
        seesTheSame(new Orders(), this::topic);
    }

    @Test
    void admin() throws Exception {
        seesTheSame(new Keeping(), name -> name);
    }

    @Test
    void mocks() throws Exception {
        seesTheSame(new Mocked(), name -> name);
    }

    @Test
    void transactions() throws Exception {
        seesTheSame(new Transfers(), this::topic);
    }
}
