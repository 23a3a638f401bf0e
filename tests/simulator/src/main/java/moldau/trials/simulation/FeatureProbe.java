package moldau.trials.simulation;

import java.util.TreeMap;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Features;
import moldau.wire.Errors;
import moldau.wire.message.ApiVersionsRequest;
import moldau.wire.message.ApiVersionsResponse;

/// Asks every broker for the cluster's features when the faults have ended. Each must show all of them at the levels
/// that the metadata has, because clients choose their protocols by them (I91).
final class FeatureProbe implements FocusScenario {
    private static final ApiVersionsRequest REQUEST =
            ApiVersionsRequest.DEFAULT.withClientSoftwareName("feature-probe").withClientSoftwareVersion("1");

    private final Stage stage;
    private final Cluster cluster;
    private final RetryingAdmin admin;
    private int answers;

    FeatureProbe(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.admin = new RetryingAdmin(stage, cluster, "feature-probe");
    }

    @Override
    public void start() {
        admin.start();
    }

    @Override
    public void quiet() {
        for (Machine each : cluster.brokers()) {
            admin.insist(() -> admin.endpoint(each.id()), REQUEST, ApiVersionsResponse.class,
                    answer -> isRight(each, answer), () -> answers++);
        }
    }

    private boolean isRight(Machine broker, ApiVersionsResponse answer) {
        ClusterImage image = cluster.image();
        if (image == null || answer.errorCode() != Errors.NONE) return false;
        var shown = new TreeMap<String, Short>();
        for (var each : answer.finalizedFeatures()) shown.put(each.name(), each.maxVersionLevel());
        // The quorum keeps this level itself, outside of the image.
        shown.remove(Features.KRAFT_VERSION);
        return stage.verdict().check(shown.equals(image.features().toMap()), "I91",
                broker + " shows the features " + shown + ", and the cluster has " + image.features().toMap());
    }

    @Override
    public String whatIsMissing() {
        return answers == cluster.brokers().size() ? "" : "I91: a broker has not shown its features";
    }
}
