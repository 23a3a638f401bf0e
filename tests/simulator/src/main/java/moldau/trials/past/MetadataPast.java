package moldau.trials.past;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Endpoint;
import moldau.broker.metadata.Format;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Features;
import moldau.wire.Uuid;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.FeatureLevelRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.PartitionRecord;
import moldau.wire.record.ProducerIdsRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.TopicRecord;

/// The records of the metadata snapshot of a generated cluster, whose brokers were all shut down cleanly.
final class MetadataPast {
    private final List<MetadataRecord> records;
    private final List<RegisterBrokerRecord.Feature> supported;

    MetadataPast(List<MetadataRecord> features, int inSyncMin) {
        this.records = new ArrayList<>(features);
        this.supported = features.stream().map(FeatureLevelRecord.class::cast)
                .map(it -> new RegisterBrokerRecord.Feature(it.name(), it.featureLevel(), it.featureLevel())).toList();
        if (Format.level(features, Features.ELR) > 0) {
            records.add(new ConfigRecord(ConfigResource.BROKER, "", "min.insync.replicas", "" + inSyncMin));
        }
    }

    void add(ConfigRecord setting) {
        records.add(setting);
    }

    void addBroker(int id, long epoch, Endpoint at) {
        var listener = new RegisterBrokerRecord.Endpoint("PLAINTEXT", at.host(), at.port(), (short) 0);
        records.add(RegisterBrokerRecord.DEFAULT.withBrokerId(id).withBrokerEpoch(epoch).withRack(null)
                .withIncarnationId(new Uuid(epoch, id)).withEndPoints(List.of(listener)).withFeatures(supported));
    }

    /// The partitions are as a release before eligible leader replicas leaves them: the last leader stays in sync.
    void addTopic(TopicPast topic, Map<String, String> settings) {
        records.add(new TopicRecord(topic.name(), topic.id()));
        new TreeMap<>(settings)
                .forEach((key, value) -> records.add(new ConfigRecord(ConfigResource.TOPIC, topic.name(), key, value)));
        for (int i = 0; i < topic.logs().size(); i++) {
            List<Integer> replicas = topic.replicas().get(i);
            int epoch = topic.logs().get(i).leaderEpoch() + 1;
            records.add(PartitionRecord.DEFAULT.withTopicId(topic.id()).withPartitionId(i).withReplicas(replicas)
                    .withIsr(replicas.subList(0, 1)).withLeaderEpoch(epoch).withPartitionEpoch(2 * epoch));
        }
    }

    List<MetadataRecord> records(long nextProducerId) {
        var all = new ArrayList<>(records);
        all.add(ProducerIdsRecord.DEFAULT.withBrokerId(-1).withNextProducerId(nextProducerId));
        return Collections.unmodifiableList(all);
    }
}
