package moldau.plugins;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import moldau.broker.plugin.ChangePolicy;
import moldau.state.cluster.Problem;
import moldau.state.cluster.Vetting;
import moldau.wire.Errors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/// Adapts the plug-ins of `create.topic.policy.class.name` and `alter.config.policy.class.name`. Each runs on its own
/// thread, and is null if it is not configured.
record AdaptedPolicies(Configured<CreateTopicPolicy> ofTopics, Configured<AlterConfigPolicy> ofConfigs)
        implements ChangePolicy {
    private static final Problem FAILED = new Problem(
            Errors.UNKNOWN_SERVER_ERROR, "The policy failed or timed out. See the controller's log for details.");

    @Override
    public boolean judges(Vetting.Change change) {
        return change instanceof Vetting.OfTopic && ofTopics != null
                || change instanceof Vetting.OfConfigs && ofConfigs != null;
    }

    @Override
    public CompletableFuture<Problem> judge(Vetting.Change change) {
        return switch (change) {
            case Vetting.OfTopic it -> callPolicy(ofTopics.plugin(), () -> ofTopics.instance().validate(topic(it)));
            case Vetting.OfConfigs it ->
                    callPolicy(ofConfigs.plugin(), () -> ofConfigs.instance().validate(configs(it)));
            default -> throw new AssertionError("no policy judges " + change);
        };
    }

    private static CompletableFuture<Problem> callPolicy(Plugin<?> plugin, Runnable validation) {
        return plugin.later("validate", () -> {
            try {
                validation.run();
                return Problem.NONE;
            } catch (ApiException said) {
                return ApacheErrors.problem(said);
            }
        }, FAILED);
    }

    private static CreateTopicPolicy.RequestMetadata topic(Vetting.OfTopic it) {
        Map<String, String> configs = Collections.unmodifiableMap(it.configs());
        if (it.assignments() == null) {
            return new CreateTopicPolicy.RequestMetadata(it.name(), it.partitions(), it.replication(), null, configs);
        }
        var brokers = new TreeMap<Integer, List<Integer>>();
        for (List<Integer> each : it.assignments()) brokers.put(brokers.size(), List.copyOf(each));
        return new CreateTopicPolicy.RequestMetadata(it.name(), null, null, brokers, configs);
    }

    private static AlterConfigPolicy.RequestMetadata configs(Vetting.OfConfigs it) {
        var resource = new ConfigResource(ConfigResource.Type.forId(it.resource().type()), it.resource().name());
        return new AlterConfigPolicy.RequestMetadata(resource, Collections.unmodifiableMap(it.named()));
    }
}
