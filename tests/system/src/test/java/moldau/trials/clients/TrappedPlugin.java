package moldau.trials.clients;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.Cluster;
import moldau.client.common.ClusterResource;
import moldau.client.common.ClusterResourceListener;
import moldau.client.common.Configurable;
import moldau.client.common.metrics.KafkaMetric;
import moldau.client.common.metrics.MetricsReporter;
import moldau.client.common.metrics.Monitorable;
import moldau.client.common.metrics.PluginMetrics;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serializer;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.ConsumerInterceptor;
import moldau.client.consumer.ConsumerPartitionAssignor;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.consumer.RangeAssignor;
import moldau.client.producer.Partitioner;
import moldau.client.producer.ProducerInterceptor;
import moldau.client.producer.ProducerRecord;
import moldau.client.producer.RecordMetadata;

/// Every kind of plug-in of a client, each of whose methods is a site of the [Trap] in the setting `trap`.
public abstract class TrappedPlugin implements Configurable, AutoCloseable, ClusterResourceListener, Monitorable {
    Trap trap;

    @Override
    public void configure(Map<String, ?> settings) {
        trap = (Trap) settings.get("trap");
        trap.open.add(this);
        at("configure");
    }

    void at(String method) {
        trap.at(getClass().getSimpleName() + "." + method);
    }

    @Override
    public void withPluginMetrics(PluginMetrics metrics) {
        at("withPluginMetrics");
    }

    @Override
    public void onUpdate(ClusterResource cluster) {
        at("onUpdate");
    }

    @Override
    public void close() {
        trap.open.remove(this);
        at("close");
    }

    public static final class Writing extends TrappedPlugin implements Serializer<String> {
        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            configure(settings);
        }

        @Override
        public byte[] serialize(String topic, String text) {
            at("serialize");
            return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
        }
    }

    public static final class Parsing extends TrappedPlugin implements Deserializer<String> {
        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            configure(settings);
        }

        @Override
        public String deserialize(String topic, byte[] bytes) {
            at("deserialize");
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    public static final class Placing extends TrappedPlugin implements Partitioner {
        @Override
        public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] bytes, Cluster cluster) {
            at("partition");
            return 0;
        }
    }

    public static final class Outgoing extends TrappedPlugin implements ProducerInterceptor<String, String> {
        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
            at("onSend");
            return record;
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception why) {
            at("onAcknowledgement");
        }
    }

    public static final class Incoming extends TrappedPlugin implements ConsumerInterceptor<String, String> {
        @Override
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) {
            at("onConsume");
            return records;
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            at("onCommit");
        }
    }

    public static final class Reporting extends TrappedPlugin implements MetricsReporter {
        @Override
        public void init(List<KafkaMetric> metrics) {
            at("init");
        }

        @Override
        public void metricChange(KafkaMetric metric) {
            at("metricChange");
        }

        @Override
        public void metricRemoval(KafkaMetric metric) {
            at("metricRemoval");
        }
    }

    /// Kafka's assignors have no `close`.
    public static final class Assigning implements ConsumerPartitionAssignor, Configurable {
        private Trap trap;

        @Override
        public void configure(Map<String, ?> settings) {
            trap = (Trap) settings.get("trap");
            trap.at("Assigning.configure");
        }

        @Override
        public String name() {
            trap.at("Assigning.name");
            return "trapped";
        }

        @Override
        public List<RebalanceProtocol> supportedProtocols() {
            trap.at("Assigning.supportedProtocols");
            return List.of(RebalanceProtocol.EAGER);
        }

        @Override
        public ByteBuffer subscriptionUserData(Set<String> topics) {
            trap.at("Assigning.subscriptionUserData");
            return null;
        }

        @Override
        public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
            trap.at("Assigning.assign");
            return new RangeAssignor().assign(cluster, group);
        }

        @Override
        public void onAssignment(Assignment assignment, ConsumerGroupMetadata member) {
            trap.at("Assigning.onAssignment");
        }
    }
}
