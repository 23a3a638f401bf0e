package moldau.trials.simulation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;

/// One DeleteRecords request to the leader of a partition, entered in the [StartLedger].
final class RecordDeletion {
    private RecordDeletion() {}

    /// @param image the newest, in which the partition has a leader
    /// @return completes with whether the records are deleted
    static CompletableFuture<Boolean> ask(
            Stage stage, Cluster cluster, Links links, ClusterImage image, TopicPartition name, long offset) {
        Uuid topic = image.topic(name.topic()).id();
        PartitionImage before = image.partition(topic, name.partition());
        stage.says("operator deletes " + name + " before offset " + offset);
        stage.starts().requested(name, offset);
        var request = DeleteRecordsRequest.DEFAULT.withTimeoutMs(stage.profile().load().requestTimeoutMs())
                .withTopics(List.of(new DeleteRecordsRequest.Topic(name.topic(),
                        List.of(new DeleteRecordsRequest.Partition(name.partition(), offset)))));
        return links.ask(Cluster.endpoint(image, before.leader()), request).handle((answer, failure) -> {
            stage.says("operator heard " + (failure == null ? answer : failure));
            if (failure != null) return false;
            var row = ((DeleteRecordsResponse) answer).topics().getFirst().partitions().getFirst();
            if (row.errorCode() != Errors.NONE) return false;
            stage.reached().saw("records were deleted");
            answered(stage, cluster, new LogId(topic, name.partition()), before, row.lowWatermark());
            return true;
        });
    }

    /// @param before the partition when the request was sent
    static void answered(Stage stage, Cluster cluster, LogId log, PartitionImage before, long start) {
        ClusterImage image = cluster.image();
        PartitionImage now = image == null ? null : image.partition(log.topic(), log.partition());
        // If the topic is gone, the answer may be about the next one of its name.
        if (now == null) return;
        // Moldau's controllers keep the start for the replicas that were down.
        boolean isKept = stage.profile().shape().focus() != Focus.MIGRATING;
        stage.starts().answered(log, start, host -> isKept || cluster.brokers().stream().anyMatch(
                each -> each.host() == host && before.isr().has(each.id()) && now.isr().has(each.id())));
    }
}
