package moldau.trials.simulation;

import java.util.List;
import moldau.base.sim.Chance;
import moldau.client.net.Links;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Deletes a topic, if there is one, and makes it anew under its name: a step at a time, as often as it takes
/// until every broker that is up shows its clients the new one.
final class Rebirth {
    private final Stage stage;
    private final Cluster cluster;
    private final Links links;
    private final Chance chance;
    private final CreateTopicsRequest.Topic wish;
    /// Of the life before, then of the new one; zero if there is none.
    private Uuid id;
    private Phase phase;
    /// Of the metadata, when it had the new life; 0 before.
    private long spreadEnd;

    private enum Phase { DELETING, CREATING, SPREADING, DONE }

    /// @param links of who asks, whose chance picks the brokers it asks
    /// @param wish what the new topic is to be
    /// @param before the id of the one to delete; zero for none
    Rebirth(Stage stage, Cluster cluster, Links links, Chance chance, CreateTopicsRequest.Topic wish, Uuid before) {
        this.stage = stage;
        this.cluster = cluster;
        this.links = links;
        this.chance = chance;
        this.wish = wish;
        this.id = before;
        this.phase = before.equals(Uuid.ZERO) ? Phase.CREATING : Phase.DELETING;
    }

    /// @param then runs when the step is taken, on the loop of the links
    void step(Runnable then) {
        switch (phase) {
            case DELETING -> ask(DeleteTopicsRequest.DEFAULT
                    .withTopics(List.of(new DeleteTopicsRequest.Topic(null, id)))
                    .withTimeoutMs(stage.profile().load().requestTimeoutMs()), then);
            case CREATING -> ask(CreateTopicsRequest.DEFAULT.withTopics(List.of(wish))
                    .withTimeoutMs(stage.profile().load().requestTimeoutMs()), then);
            case SPREADING -> {
                if (hasSpread()) phase = Phase.DONE;
                then.run();
            }
            case DONE -> then.run();
        }
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /// Of the new topic, once it [#isDone].
    Uuid id() {
        return id;
    }

    private void ask(Request request, Runnable then) {
        int first = chance.below(links.bootstrap().size());
        links.ask(links.bootstrap().get(first), request).whenComplete((response, _) -> {
            if (response != null) answered(response);
            then.run();
        });
    }

    private void answered(Response response) {
        switch (response) {
            case DeleteTopicsResponse it when phase == Phase.DELETING -> {
                switch (it.responses().getFirst().errorCode()) {
                    case Errors.NONE, Errors.UNKNOWN_TOPIC_ID -> phase = Phase.CREATING;
                    default -> stage.reached().saw("a deletion was refused");
                }
            }
            case CreateTopicsResponse it when phase == Phase.CREATING -> {
                switch (it.topics().getFirst().errorCode()) {
                    case Errors.NONE, Errors.TOPIC_ALREADY_EXISTS -> phase = Phase.SPREADING;
                    default -> stage.reached().saw("a creation was refused");
                }
            }
            default -> { }
        }
    }

    /// A broker that does not show the new life yet may still acknowledge and hand out records of the one
    /// before, as Apache Kafka's do.
    private boolean hasSpread() {
        ClusterImage newest = cluster.image();
        TopicImage topic = newest == null ? null : newest.topic(wish.name());
        if (topic == null || topic.id().equals(id)) return false;
        if (spreadEnd == 0) spreadEnd = cluster.president().imageEnd();
        for (Machine each : cluster.brokers()) {
            if (each.image() != null && each.appliedEnd() < spreadEnd) return false;
        }
        id = topic.id();
        return true;
    }

    @Override
    public String toString() {
        return wish.name() + " is " + phase;
    }
}
