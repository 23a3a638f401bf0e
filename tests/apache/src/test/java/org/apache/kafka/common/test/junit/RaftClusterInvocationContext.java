package org.apache.kafka.common.test.junit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.kafkatests.ClusterLayout;
import moldau.kafkatests.NodeProcesses;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/// One invocation of a cluster test.
public class RaftClusterInvocationContext implements TestTemplateInvocationContext {
    private final String name;
    private final ClusterConfig config;
    private final boolean combined;

    public RaftClusterInvocationContext(String name, ClusterConfig config, boolean combined) {
        this.name = name;
        this.config = config;
        this.combined = combined;
    }

    @Override
    public String getDisplayName(int index) {
        return String.format(
                "%s [%d] Type=Raft-%s, %s",
                name,
                index,
                combined ? "Combined" : "Isolated",
                String.join(",", config.displayTags()));
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        Instance i = new Instance();
        boolean other =
                !combined
                        && config.clusterTypes().contains(Type.CO_KRAFT)
                        && !"all".equals(System.getenv("TYPES"));
        return List.of(
                (ExecutionCondition)
                        c ->
                                other
                                        ? ConditionEvaluationResult.disabled(
                                                "kit: the same test runs with combined nodes")
                                        : ConditionEvaluationResult.enabled(""),
                (BeforeEachCallback)
                        c -> {
                            if (config.isAutoStart()) i.start();
                        },
                (AfterTestExecutionCallback) c -> i.stop(),
                new ClusterInstanceParameterResolver(i));
    }

    private final class Instance implements ClusterInstance {
        private NodeProcesses nodes;
        private boolean stopped;

        @Override
        public NodeProcesses nodes() {
            if (nodes == null) {
                Map<String, Short> features = new HashMap<>();
                config.features().forEach((f, v) -> features.put(f.featureName(), v));
                if (config.metadataVersion() != MetadataVersion.latestTesting()
                        && config.metadataVersion() != MetadataVersion.latestProduction())
                    features.put("metadata.version", config.metadataVersion().featureLevel());
                nodes = new NodeProcesses(new ClusterLayout(
                        config.numBrokers(),
                        config.numControllers(),
                        combined,
                        config.numDisksPerBroker(),
                        config.brokerListenerName().value(),
                        config.controllerListenerName().value(),
                        config.brokerSecurityProtocol() == SecurityProtocol.SASL_PLAINTEXT,
                        new HashMap<>(config.serverProperties()),
                        config.perServerOverrideProperties(),
                        features));
            }
            return nodes;
        }

        @Override
        public Type type() {
            return combined ? Type.CO_KRAFT : Type.KRAFT;
        }

        @Override
        public ClusterConfig config() {
            return config;
        }

        @Override
        public void start() {
            if (!started()) nodes = nodes().started();
        }

        @Override
        public boolean started() {
            return nodes != null && nodes.brokers().stream().anyMatch(nodes::alive);
        }

        @Override
        public void stop() {
            stopped = true;
            if (nodes != null) nodes.finished();
        }

        @Override
        public boolean stopped() {
            return stopped;
        }
    }
}
