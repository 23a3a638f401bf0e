package acme.house;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsContext;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.replica.ClientMetadata;
import org.apache.kafka.common.replica.PartitionView;
import org.apache.kafka.common.replica.ReplicaSelector;
import org.apache.kafka.common.replica.ReplicaView;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/// Plug-ins that need nothing of each other.
public final class House {
    public static class Topics implements CreateTopicPolicy {
        private int partitionsMax;

        @Override
        public void configure(Map<String, ?> configs) {
            partitionsMax = Integer.parseInt((String) configs.get("acme.partitions.max"));
        }

        @Override
        public void validate(RequestMetadata topic) {
            if (topic.topic().endsWith("waits")) {
                ((CompletableFuture<?>) System.getProperties().get("acme.entered")).complete(null);
                ((CompletableFuture<?>) System.getProperties().get("acme.release")).join();
            }
            if (topic.topic().endsWith("bug")) throw new IllegalStateException("on purpose");
            if (topic.topic().endsWith("spy")) throw new PolicyViolationException("sees " + seen());
            int partitions = topic.numPartitions() != null ? topic.numPartitions() : topic.replicasAssignments().size();
            if (partitions > partitionsMax) throw new PolicyViolationException(partitions + " partitions are too many");
        }

        private static List<String> seen() {
            var seen = new ArrayList<String>();
            for (String each : List.of("acme.house.House", "acme.teams.Teams", "moldau.broker.Node",
                    "tools.jackson.core.JsonParser", "org.slf4j.Logger", "org.apache.kafka.clients.admin.Admin")) {
                try {
                    seen.add(Thread.currentThread().getContextClassLoader().loadClass(each).getSimpleName());
                } catch (ClassNotFoundException hidden) {
                    continue;
                }
            }
            return seen;
        }

        @Override
        public void close() {}
    }

    /// Stands on a class that is not in its jar.
    public static final class Needy extends Topics {
        @Override
        public void configure(Map<String, ?> configs) {
            new acme.teams.Teams();
        }
    }

    public static final class Configs implements AlterConfigPolicy {
        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void validate(RequestMetadata change) {
            if (!"-1".equals(change.configs().get("retention.ms"))) return;
            throw new PolicyViolationException(change.resource().type() + " " + change.resource().name() + " must end");
        }

        @Override
        public void close() {}
    }

    /// Sends consumers away from the leader.
    public static final class Followers implements ReplicaSelector {
        @Override
        public Optional<ReplicaView> select(TopicPartition partition, ClientMetadata client, PartitionView view) {
            System.setProperty("acme.selected", partition + " " + client.principal() + " " + client.listenerName());
            return view.replicas().stream().filter(each -> !each.equals(view.leader())).max(ReplicaView.comparator());
        }
    }

    public static final class Reporter implements MetricsReporter {
        private String node;

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void contextChange(MetricsContext context) {
            node = context.contextLabels().get("kafka.node.id");
        }

        @Override
        public void init(List<KafkaMetric> metrics) {}

        @Override
        public void metricChange(KafkaMetric metric) {
            if (!metric.metricName().name().equals("BrokerState")) return;
            System.setProperty("acme.reported." + node,
                    metric.metricName().group() + " " + metric.isMeasurable());
        }

        @Override
        public void metricRemoval(KafkaMetric metric) {}

        @Override
        public void close() {}
    }
}
