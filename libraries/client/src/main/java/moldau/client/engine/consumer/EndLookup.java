package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.net.Leaders;
import moldau.wire.Errors;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;

/// Looks up the end offsets that no fetch response has reported, such as those of paused partitions. Only the
/// consumer's thread uses it, and it never blocks.
final class EndLookup {
    private final ConsumerContext context;
    private final RecordFetcher fetcher;
    private final Set<ReadPosition> wanted = new LinkedHashSet<>();
    private final Set<ReadPosition> inFlight = new HashSet<>();
    private long notBeforeMs = Long.MIN_VALUE;

    EndLookup(ConsumerContext context, RecordFetcher fetcher) {
        this.context = context;
        this.fetcher = fetcher;
    }

    void want(ReadPosition reading) {
        if (reading.endOffset == ReadPosition.NOWHERE) wanted.add(reading);
    }

    /// Sends ListOffsets requests for the wanted partitions, unless a backoff is in effect.
    void ask() {
        if (wanted.isEmpty() || context.links().nowMs() < notBeforeMs) return;
        wanted.removeIf(each -> each.endOffset != ReadPosition.NOWHERE || !fetcher.reads(each));
        var byLeader = new LinkedHashMap<Integer, List<ReadPosition>>();
        var leaderless = new ArrayList<ReadPosition>();
        for (ReadPosition each : wanted) {
            int leader = context.leaders().leader(each.partition);
            if (leader == Leaders.NOBODY || context.leaders().endpoint(leader) == null) leaderless.add(each);
            else if (inFlight.add(each)) byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).add(each);
        }
        findLeaders(leaderless);
        byLeader.forEach(this::sendListOffsets);
    }

    private void sendListOffsets(int broker, List<ReadPosition> readings) {
        List<TopicPartition> partitions = readings.stream().map(each -> each.partition).toList();
        var topics = partitions.stream().map(each -> new ListOffsetsRequest.Topic(each.topic(), List.of(
                new ListOffsetsRequest.Partition(each.partition(), ReadPosition.NO_EPOCH, AdminOffsets.LATEST))))
                .toList();
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withIsolationLevel(fetcher.isolation())
                .withTopics(topics).withTimeoutMs((int) context.links().timeoutMs());
        context.links().ask(context.leaders().leaderRole(broker, partitions), request, Short.MAX_VALUE).whenComplete(
                (answer, _) -> context.inbox().add(() -> answered(readings, (ListOffsetsResponse) answer)));
    }

    /// @param answer null if the request has failed
    private void answered(List<ReadPosition> readings, ListOffsetsResponse answer) {
        Map<TopicPartition, Long> ends = answer == null ? Map.of() : ends(answer);
        var failed = new ArrayList<ReadPosition>();
        for (ReadPosition each : readings) {
            inFlight.remove(each);
            // A failed lookup is repeated only when the program asks for the lag again.
            wanted.remove(each);
            if (!ends.containsKey(each.partition)) failed.add(each);
            else if (each.endOffset == ReadPosition.NOWHERE) each.endOffset = ends.get(each.partition);
        }
        if (!failed.isEmpty()) notBeforeMs = context.links().nowMs() + context.backoffMs();
        findLeaders(failed);
    }

    private static Map<TopicPartition, Long> ends(ListOffsetsResponse answer) {
        var ends = new HashMap<TopicPartition, Long>();
        for (var topic : answer.topics()) {
            for (var row : topic.partitions()) {
                if (row.errorCode() != Errors.NONE) continue;
                ends.put(new TopicPartition(topic.name(), row.partitionIndex()), row.offset());
            }
        }
        return ends;
    }

    private void findLeaders(List<ReadPosition> readings) {
        if (readings.isEmpty()) return;
        fetcher.askPicture(readings.stream().map(each -> each.partition.topic()).distinct().toList());
    }
}
