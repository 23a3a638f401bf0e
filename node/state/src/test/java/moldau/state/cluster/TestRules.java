package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.wire.Errors;

/// Settings as tests need them: a few keys, `bad` is never a legal value.
final class TestRules implements ConfigRules {
    int partitionsDefault = 1;
    short replicationDefault = 1;
    boolean isReplicationGiven = true;
    boolean isMinInSyncGiven = true;
    boolean adoptsTopics;
    boolean topicDeletion = true;
    boolean givesOffsets;
    String authorizer = "";
    String minIsr = "1";
    String uncleanElection = "false";

    @Override
    public int partitionsDefault() {
        return partitionsDefault;
    }

    @Override
    public short replicationDefault() {
        return replicationDefault;
    }

    @Override
    public boolean isReplicationGiven() {
        return isReplicationGiven;
    }

    @Override
    public boolean isMinInSyncGiven() {
        return isMinInSyncGiven;
    }

    @Override
    public boolean adoptsTopics() {
        return adoptsTopics;
    }

    @Override
    public boolean isTopicDeletionEnabled() {
        return topicDeletion;
    }

    @Override
    public Problem check(
            ClusterImage image, ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        for (var entry : after.entrySet()) {
            boolean known = resource.type() != ConfigResource.TOPIC || entry.getKey().startsWith("moldau.")
                    || List.of("cleanup.policy", "retention.ms", Scene.MIN_ISR,
                            "unclean.leader.election.enable").contains(entry.getKey());
            if (!known) {
                return new Problem(Errors.INVALID_CONFIG,
                        "Unknown topic config name: " + entry.getKey());
            }
            if (entry.getValue().equals("bad")) {
                return new Problem(Errors.INVALID_CONFIG, "Invalid value bad");
            }
        }
        return Problem.NONE;
    }

    @Override
    public boolean isUsable(byte resourceType, String key, String value) {
        return !value.equals("bad");
    }

    @Override
    public boolean isList(byte resourceType, String key) {
        return key.equals("cleanup.policy");
    }

    @Override
    public String staticValue(byte resourceType, String key) {
        return switch (key) {
            case Scene.MIN_ISR -> minIsr;
            case "unclean.leader.election.enable" -> uncleanElection;
            case "cleanup.policy" -> "delete";
            case "authorizer.class.name" -> authorizer;
            case FirstEpochs.ENABLED -> Boolean.toString(givesOffsets);
            default -> null;
        };
    }

    @Override
    public List<Effective> effective(Map<String, String> topic, Map<String, String> broker,
            Map<String, String> allBrokers) {
        var all = new ArrayList<Effective>();
        topic.forEach((key, value) ->
                all.add(new Effective(key, value, (byte) 1, false, false)));
        return all;
    }
}
