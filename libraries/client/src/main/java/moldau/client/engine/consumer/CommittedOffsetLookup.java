package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.net.BrokerRole;
import moldau.client.net.ClientEvent;
import moldau.wire.Errors;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;

/// Fetches the group's committed offsets for partitions that are newly assigned to this consumer. Runs on the
/// consumer's thread.
public final class CommittedOffsetLookup {
    private final ConsumerContext context;
    private final CoordinatorFinder coordinator;
    private final RecordFetcher fetcher;

    public CommittedOffsetLookup(ConsumerContext context, CoordinatorFinder coordinator, RecordFetcher fetcher) {
        this.context = context;
        this.coordinator = coordinator;
        this.fetcher = fetcher;
    }

    /// Sends an OffsetFetch request for the partitions that need their committed offset, except those that have a
    /// request in flight or are backing off.
    public void ask() {
        var missing = new ArrayList<ReadPosition>();
        long nowMs = context.links().nowMs();
        for (ReadPosition each : fetcher.activeReadings()) {
            if (each.wantsCommitted && !each.asking && nowMs >= each.notBeforeMs) missing.add(each);
        }
        if (missing.isEmpty()) return;
        OffsetFetchRequest request = request(missing);
        for (ReadPosition each : missing) each.asking = true;
        coordinator.find().whenComplete((at, unfound) -> {
            if (unfound != null) {
                context.inbox().add(() -> failed(missing, unfound));
                return;
            }
            BrokerRole role = coordinator.role(at);
            context.links().ask(role, request, OffsetCommitter.BY_NAME_MAX).whenComplete((answer, why) -> {
                if (why instanceof Unreachable) coordinator.forget(at);
                context.inbox().add(why != null ? () -> failed(missing, why)
                        : () -> answered(at, missing, (OffsetFetchResponse) answer));
            });
        });
    }

    /// Builds a request for stable offsets. A consumer that ignored a pending transactional commit would process that
    /// transaction's input again.
    private OffsetFetchRequest request(List<ReadPosition> missing) {
        var byTopic = new LinkedHashMap<String, List<Integer>>();
        for (ReadPosition each : missing) {
            byTopic.computeIfAbsent(each.partition.topic(), _ -> new ArrayList<>()).add(each.partition.partition());
        }
        var rows = new ArrayList<OffsetFetchRequest.GroupTopic>();
        byTopic.forEach((topic, partitions) -> rows.add(
                OffsetFetchRequest.GroupTopic.DEFAULT.withName(topic).withPartitionIndexes(partitions)));
        return OffsetFetchRequest.DEFAULT.withRequireStable(true).withGroups(List.of(
                OffsetFetchRequest.Group.DEFAULT.withGroupId(context.groupId()).withTopics(rows)));
    }

    private void answered(Endpoint at, List<ReadPosition> missing, OffsetFetchResponse answer) {
        var found = new HashMap<TopicPartition, OffsetFetchResponse.GroupPartition>();
        for (var group : answer.groups()) {
            if (group.errorCode() != Errors.NONE) {
                if (CoordinatorFinder.hasMoved(group.errorCode())) coordinator.forget(at);
                failed(missing, new Refused(group.errorCode(), "group " + context.groupId(), null));
                return;
            }
            for (var topic : group.topics()) {
                for (var row : topic.partitions()) {
                    found.put(new TopicPartition(topic.name(), row.partitionIndex()), row);
                }
            }
        }
        resume(missing, found);
    }

    private void resume(List<ReadPosition> missing, Map<TopicPartition, OffsetFetchResponse.GroupPartition> found) {
        Refused refusal = null;
        var resumed = new LinkedHashMap<TopicPartition, Long>();
        for (ReadPosition each : missing) {
            each.asking = false;
            if (!each.wantsCommitted) continue;
            var row = found.get(each.partition);
            short error = row == null ? Errors.NETWORK_EXCEPTION : row.errorCode();
            if (error != Errors.NONE) {
                holdBack(each);
                if (error == Errors.UNSTABLE_OFFSET_COMMIT) {
                    context.log().tell(ClientEvent.OFFSETS_PENDING, each.partition + " is not read, because its offset"
                            + " in group " + context.groupId() + " is still being committed");
                }
                if (!Errors.retriable(error)) refusal = new Refused(error, each.partition.toString(), null);
            } else if (row.committedOffset() >= 0) {
                each.seek(row.committedOffset(), row.committedLeaderEpoch());
                // The offset counts the records of this topic, and means nothing in a successor of the same name.
                each.fetched();
                resumed.put(each.partition, row.committedOffset());
            } else {
                // The group's other offsets say nothing about this partition: another member of a new group may just
                // have committed its first. The broker gives an offset where a partition is newer than the group.
                each.wantsCommitted = false;
            }
        }
        if (!resumed.isEmpty()) {
            context.log().tell(ClientEvent.POSITION_SET,
                    "Reading goes on at the offsets that group " + context.groupId() + " has committed: " + resumed);
        }
        if (refusal != null) throw refusal;
    }

    private void failed(List<ReadPosition> missing, Throwable why) {
        missing.forEach(this::holdBack);
        if (!CoordinatorFinder.passes(why)) throw CoordinatorFinder.unchecked(why);
        if (why instanceof Refused) {
            context.log().tell(ClientEvent.COORDINATOR_FAILED, "Committed offsets cannot be read: " + why.getMessage());
        }
    }

    private void holdBack(ReadPosition reading) {
        reading.asking = false;
        if (reading.wantsCommitted) reading.notBeforeMs = context.links().nowMs() + context.backoffMs();
    }
}
