package moldau.backup;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import moldau.backup.ClusterState.Offset;
import moldau.base.Endpoint;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Commits the offsets of many groups. A request holds one group, so all are sent before any answer is awaited.
final class BulkCommits {
    /// The last version of OffsetCommit that names topics.
    private static final short BY_NAME = 9;
    /// How long a new cluster may take to create and load its coordinators.
    private static final long ARRIVAL_MS = 5_000;

    private final Links links;
    private final Map<String, Map<TopicPartition, Offset>> left = new TreeMap<>();
    private final Set<String> done = new HashSet<>();

    private BulkCommits(Links links) {
        this.links = links;
    }

    /// Returns the groups that have got all their offsets. The request for a single group tells why another has not.
    static Set<String> commit(Links links, Map<String, Map<TopicPartition, Offset>> offsets) {
        var commits = new BulkCommits(links);
        commits.left.putAll(offsets);
        Wait.on(links).upTo(ARRIVAL_MS).until(() -> {
            Portions.of(commits.left.keySet()).forEach(commits::send);
            return commits.left.isEmpty();
        });
        return commits.done;
    }

    private void send(List<String> groups) {
        var asked = new TreeMap<String, CompletableFuture<Response>>();
        var find = FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(groups);
        for (var each : links.askAny(find, FindCoordinatorResponse.class).coordinators()) {
            if (each.errorCode() != Errors.NONE) answered(each.key(), each.errorCode());
            else asked.put(each.key(), links.ask(new Endpoint(each.host(), each.port()), request(each.key()), BY_NAME));
        }
        asked.forEach((group, answer) -> {
            try {
                answered(group, ((OffsetCommitResponse) links.await(answer)).topics().stream()
                        .flatMap(each -> each.partitions().stream()).map(each -> each.errorCode())
                        .filter(each -> each != Errors.NONE).findFirst().orElse(Errors.NONE));
            } catch (Unreachable e) {
                if (e.isInterruption()) throw e;
            }
        });
    }

    private void answered(String group, short error) {
        if (error == Errors.NONE) done.add(group);
        if (error == Errors.NONE || !Errors.retriable(error)) left.remove(group);
    }

    private Request request(String group) {
        Map<TopicPartition, Offset> offsets = left.get(group);
        return OffsetCommitRequest.DEFAULT.withGroupId(group).withTopics(LeaderSnapshot.byTopic(offsets.keySet(),
                each -> OffsetCommitRequest.Partition.DEFAULT.withPartitionIndex(each.partition())
                        .withCommittedOffset(offsets.get(each).offset()).withCommittedLeaderEpoch(-1)
                        .withCommittedMetadata(offsets.get(each).metadata()),
                (topic, rows) -> OffsetCommitRequest.Topic.DEFAULT.withName(topic).withPartitions(rows)));
    }
}
