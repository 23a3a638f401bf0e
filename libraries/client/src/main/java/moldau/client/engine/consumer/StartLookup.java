package moldau.client.engine.consumer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.net.ClientEvent;
import moldau.wire.Errors;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.Response;

/// Resets positions by ListOffsets requests, to the earliest offset, the latest, or that of a timestamp. Only the
/// consumer's thread uses it.
final class StartLookup {
    /// One partition's lookup, with the ListOffsets timestamp and the current leader epoch.
    record LookUp(ReadPosition reading, Long beginAt, int currentEpoch) {}

    private final ConsumerContext context;
    private final RecordFetcher fetcher;

    StartLookup(ConsumerContext context, RecordFetcher fetcher) {
        this.context = context;
        this.fetcher = fetcher;
    }

    void ask(int broker, List<LookUp> missing) {
        var rows = new ArrayList<ListOffsetsRequest.Topic>();
        for (LookUp each : missing) {
            each.reading.asking = true;
            TopicPartition partition = each.reading.partition;
            rows.add(new ListOffsetsRequest.Topic(partition.topic(), List.of(
                    new ListOffsetsRequest.Partition(partition.partition(), each.currentEpoch, each.beginAt))));
        }
        var leader = context.leaders().leaderRole(broker, missing.stream().map(it -> it.reading.partition).toList());
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withIsolationLevel(fetcher.isolation())
                .withTopics(rows).withTimeoutMs((int) context.links().timeoutMs());
        context.links().ask(leader, request, Short.MAX_VALUE).whenComplete((answer, failure) ->
                context.inbox().add(() -> lookedUp(missing, answer, failure)));
    }

    private void logReset(ReadPosition reading, long offset) {
        String target = "offset " + offset + (reading.beginAt == AdminOffsets.EARLIEST ? ", the earliest"
                : reading.beginAt == AdminOffsets.LATEST ? ", the latest"
                : ", the first since " + Instant.ofEpochMilli(reading.beginAt));
        long lost = reading.outOfRange;
        if (lost == ReadPosition.NOWHERE) {
            context.log().tell(ClientEvent.POSITION_SET, "The position of " + reading.partition + " is reset to "
                    + target);
            return;
        }
        context.log().tell(ClientEvent.POSITION_LOST, "Offset " + lost + " of " + reading.partition
                + " is out of range, so auto.offset.reset moves the position to " + target + ". The consumer "
                + (offset >= lost ? "skips " : "goes back by ") + Math.abs(offset - lost) + " offsets");
    }

    /// A broker does not say on which side of its log a position is out of range, but the log's start shows it. Without
    /// a policy, the consumer goes to the nearer side.
    private boolean wasBeyondEnd(ReadPosition reading, long found) {
        return fetcher.hasDefaultReset() && reading.beginAt == AdminOffsets.EARLIEST && reading.outOfRange > found;
    }

    private void lookedUp(List<LookUp> missing, Response answer, Throwable failure) {
        var found = new HashMap<TopicPartition, ListOffsetsResponse.Partition>();
        if (failure == null) {
            for (var topic : ((ListOffsetsResponse) answer).topics()) {
                for (var row : topic.partitions()) {
                    found.put(new TopicPartition(topic.name(), row.partitionIndex()), row);
                }
            }
        }
        var again = new ArrayList<String>();
        for (LookUp each : missing) each.reading.asking = false;
        if (failure instanceof Refused refused) throw refused;
        for (LookUp asked : missing) {
            ReadPosition each = asked.reading;
            if (!asked.beginAt.equals(each.beginAt)) continue;
            var row = found.get(each.partition);
            if (row != null && row.errorCode() == Errors.NONE) {
                fetcher.recovered(each);
                // If no record is at or after the timestamp, the consumer starts at the end of the log.
                if (row.offset() < 0 || wasBeyondEnd(each, row.offset())) {
                    each.beginAt = AdminOffsets.LATEST;
                    continue;
                }
                logReset(each, row.offset());
                each.found(row.offset(), row.leaderEpoch(), asked.currentEpoch);
            } else if (row == null || Errors.retriable(row.errorCode())
                    || row.errorCode() == Errors.FENCED_LEADER_EPOCH) {
                fetcher.holdBack(each, row != null ? Errors.message(row.errorCode())
                        : failure == null ? "its leader did not answer for it" : failure.getMessage());
                if (!again.contains(each.partition.topic())) again.add(each.partition.topic());
            } else {
                throw new Refused(row.errorCode(), each.partition.toString(), null);
            }
        }
        if (!again.isEmpty()) fetcher.askPicture(again);
    }
}
