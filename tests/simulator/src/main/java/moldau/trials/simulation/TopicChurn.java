package moldau.trials.simulation;

import java.util.List;
import moldau.base.sim.Chance;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.Request;

/// Creates topics at the controller, deletes each at once and creates it again, without waiting for the brokers. So a
/// broker whose disk is full still has to create the logs of a topic when the next one of that name arrives. In the
/// end each topic must have its leaders, which [RemoteStorage] checks.
final class TopicChurn implements FocusScenario {
    private static final String PREFIX = "draft-";
    private static final int PARTITIONS = 2;
    private static final long STEP_NANOS = 250_000_000L;

    private final Stage stage;
    private final Cluster cluster;
    private final RetryingAdmin admin;
    private final Chance chance;
    /// The number of the topic in hand, and whether its deletion has been asked for.
    private int number;
    private boolean wasDeleted;
    private boolean isQuiet;

    TopicChurn(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.admin = new RetryingAdmin(stage, cluster, "topic-churn");
        this.chance = new Chance(stage.plan().seed(), "topic churn", 0);
    }

    @Override
    public void start() {
        step();
    }

    private void step() {
        if (isQuiet) return;
        ClusterImage image = cluster.image();
        admin.restart();
        if (image != null) admin.ask(cluster.controllerEndpoint(), next(image));
        stage.universe().after(chance.tail(STEP_NANOS), this::step);
    }

    private Request next(ClusterImage image) {
        TopicImage topic = image.topic(PREFIX + number);
        if (topic != null && !wasDeleted) {
            wasDeleted = true;
            stage.reached().saw("a topic was deleted in haste");
            return DeleteTopicsRequest.DEFAULT.withTopics(List.of(new DeleteTopicsRequest.Topic(null, topic.id())));
        }
        if (topic != null) {
            number++;
            wasDeleted = false;
        }
        return CreateTopicsRequest.DEFAULT
                .withTopics(List.of(Everything.topic(stage, PREFIX + number, PARTITIONS, List.of())));
    }

    @Override
    public void quiet() {
        isQuiet = true;
    }
}
