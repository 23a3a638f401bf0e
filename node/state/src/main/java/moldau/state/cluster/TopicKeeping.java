package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import moldau.state.Decision;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsResponse;
import moldau.wire.record.MetadataRecord;

/// Decides which deleted topics are kept for an undelete, and handles the brokers' reports about them.
final class TopicKeeping {
    static final String HOURS = "moldau.topic.undelete.hours";
    private static final long HOUR_MS = 3_600_000;

    private TopicKeeping() {}

    /// For how long a topic that is deleted now is kept; 0 if it is deleted for good.
    ///
    /// An Apache Kafka broker deletes replicas, offsets and remote segments at once, so no promise is made while the
    /// cluster has one. Brokers create their own topics again by themselves.
    static long keepMs(Scene scene, TopicImage topic) {
        ClusterImage image = scene.image();
        boolean isPossible = image.metadataVersion() >= Features.METADATA_3_7_IV2 && foreignBroker(image) == null
                && !TopicCreation.MADE_BY_BROKERS.contains(topic.name());
        String hours = scene.brokerConfig(HOURS);
        return isPossible && hours != null ? Integer.parseInt(hours) * HOUR_MS : 0;
    }

    /// @return null if all brokers run a release of Moldau that keeps topics
    static BrokerImage foreignBroker(ClusterImage image) {
        for (var each : image.brokers()) if (!each.getValue().isMoldau()) return each.getValue();
        return null;
    }

    static void keep(ClusterImage image, TopicImage topic, long wallMs, long keepMs, List<MetadataRecord> to) {
        long brokerEpochMax = -1;
        for (var each : image.brokers()) brokerEpochMax = Math.max(brokerEpochMax, each.getValue().epoch());
        KeptTopics.store(image, topic, new KeptTopic(topic.id(), topic.name(), wallMs, wallMs + keepMs,
                topic.partitionCount(), topic.nextLeaderEpoch(), brokerEpochMax), to);
    }

    /// Takes the reports of a broker. A report about an earlier deletion of the same topic changes nothing.
    /// The outcome of a transaction is ignored while a replica lags behind the deletion, and is then reported again.
    static Decision<MetadataRecord, AssignReplicasToDirsResponse> report(
            Scene scene, DeletionProgress deletions, AssignReplicasToDirsRequest request) {
        Problem stale = scene.checkEpoch(request.brokerId(), request.brokerEpoch());
        var response = AssignReplicasToDirsResponse.DEFAULT.withErrorCode(stale.code()).withKnowsKeptTopics(true);
        if (!stale.isNone()) return Decision.answer(response);
        var records = new ArrayList<MetadataRecord>();
        var lagging = new HashMap<KeptTopic, List<Integer>>();
        for (AssignReplicasToDirsRequest.KeptReport each : request.keptReports()) {
            KeptTopic topic = KeptTopics.get(scene.image(), each.topicId());
            if (topic == null || topic.nextLeaderEpoch() != each.nextLeaderEpoch()) continue;
            boolean isEarly = each.producerId() >= 0
                    && !lagging.computeIfAbsent(topic, _ -> deletions.lagging(scene.image(), topic)).isEmpty();
            if (!isEarly) take(scene.image(), request, topic, each, records);
        }
        return records.isEmpty() ? Decision.answer(response) : Decision.of(records, response);
    }

    private static void take(ClusterImage image, AssignReplicasToDirsRequest request, KeptTopic topic,
            AssignReplicasToDirsRequest.KeptReport report, List<MetadataRecord> to) {
        int broker = request.brokerId();
        KeptTopic.Replicas known = KeptTopics.replicas(image, topic.id(), broker);
        if (report.isDoubtful() && known != KeptTopic.Replicas.LOST) {
            to.add(KeptTopics.replicasRecord(topic.id(), broker, KeptTopic.Replicas.DOUBTFUL));
        }
        if (report.needsSpace()) {
            KeptTopics.remove(image, topic.id(), to);
        } else if (report.isLost()) {
            to.add(KeptTopics.replicasRecord(topic.id(), broker, KeptTopic.Replicas.LOST));
        } else if (report.isFound()) {
            to.add(KeptTopics.foundRecord(topic.id(), broker, request.brokerEpoch()));
        } else if (report.isFlushed() && request.brokerEpoch() <= topic.brokerEpochMax()
                && known == KeptTopic.Replicas.UNKNOWN) {
            to.add(KeptTopics.replicasRecord(topic.id(), broker, KeptTopic.Replicas.FLUSHED));
        } else if (report.producerId() >= 0 && !KeptTopics.hasOutcome(image, topic, report.producerId())) {
            // Only a producer's first transaction to end after the deletion can be open in the topic.
            to.add(KeptTopics.outcomeRecord(topic, report.producerId(), report.producerEpoch(), report.isCommitted()));
        }
    }
}
