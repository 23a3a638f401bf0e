package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.LogTruncationException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.ConsumerContext;
import moldau.wire.Errors;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Validates positions with OffsetForLeaderEpoch requests (KIP-320). After an unclean election the log may have
/// different records before the position, which the consumer would otherwise skip. It runs on the consumer's thread.
final class TruncationCheck {
    private static final Logger LOG = LoggerFactory.getLogger(TruncationCheck.class);
    private static final int CONSUMER = -1;

    private final ConsumerContext context;
    private final RecordFetcher fetcher;
    private final boolean hasPolicy;
    /// The detected truncations that have yet to be thrown to the program.
    private final Map<Doubt, OffsetForLeaderEpochResponse.Partition> cuts = new LinkedHashMap<>();

    /// A pending validation with the leader of `currentEpoch`. Its response applies only while the [ReadPosition] still
    /// refers to this instance.
    record Doubt(ReadPosition reading, int currentEpoch) {}

    /// @param hasPolicy whether `auto.offset.reset` lets the consumer move by itself
    TruncationCheck(ConsumerContext context, RecordFetcher fetcher, boolean hasPolicy) {
        this.context = context;
        this.fetcher = fetcher;
        this.hasPolicy = hasPolicy;
    }

    void ask(int broker, List<Doubt> doubts) {
        var byTopic = new LinkedHashMap<String, List<OffsetForLeaderEpochRequest.Partition>>();
        for (Doubt each : doubts) {
            ReadPosition reading = each.reading();
            reading.doubt = each;
            byTopic.computeIfAbsent(reading.partition.topic(), _ -> new ArrayList<>()).add(
                    new OffsetForLeaderEpochRequest.Partition(
                            reading.partition.partition(), each.currentEpoch(), reading.epochToCheck()));
        }
        var topics = new ArrayList<OffsetForLeaderEpochRequest.Topic>();
        byTopic.forEach((topic, rows) -> topics.add(new OffsetForLeaderEpochRequest.Topic(topic, rows)));
        var leader = context.leaders().leaderRole(broker, doubts.stream().map(it -> it.reading().partition).toList());
        context.links().ask(leader, new OffsetForLeaderEpochRequest(CONSUMER, topics), Short.MAX_VALUE)
                .whenComplete((answer, failure) -> context.inbox().add(() -> {
                    List<Doubt> open = doubts.stream().filter(this::isOpen).toList();
                    if (failure == null) answered(open, (OffsetForLeaderEpochResponse) answer);
                    else failed(open, failure);
                }));
    }

    private boolean isOpen(Doubt doubt) {
        return doubt.reading().doubt == doubt && fetcher.reads(doubt.reading());
    }

    private void failed(List<Doubt> doubts, Throwable why) {
        if (why instanceof Refused refused && refused.code() == Errors.UNSUPPORTED_VERSION) {
            // If the broker does not support the request, the positions count as valid.
            for (Doubt each : doubts) each.reading().checked(each.currentEpoch());
            return;
        }
        for (Doubt each : doubts) holdBack(each, why.getMessage());
        refreshMetadata(doubts);
        if (!(why instanceof Unreachable)) throw RecordFetcher.unexpected(why);
    }

    private void answered(List<Doubt> doubts, OffsetForLeaderEpochResponse answer) {
        var found = new HashMap<TopicPartition, OffsetForLeaderEpochResponse.Partition>();
        for (var topic : answer.topics()) {
            for (var row : topic.partitions()) found.put(new TopicPartition(topic.topic(), row.partition()), row);
        }
        var again = new ArrayList<Doubt>();
        String forbidden = null;
        for (Doubt each : doubts) {
            var row = found.get(each.reading().partition);
            short error = row == null ? Errors.NETWORK_EXCEPTION : row.errorCode();
            if (error == Errors.NONE) {
                validatePosition(each, row);
                continue;
            }
            holdBack(each, Errors.message(error));
            if (error == Errors.TOPIC_AUTHORIZATION_FAILED) forbidden = each.reading().partition.topic();
            else again.add(each);
        }
        refreshMetadata(again);
        if (forbidden != null) throw TopicRefusal.of(Errors.TOPIC_AUTHORIZATION_FAILED, forbidden);
    }

    /// @param end where the epoch of the position ends in the leader's log
    private void validatePosition(Doubt doubt, OffsetForLeaderEpochResponse.Partition end) {
        ReadPosition reading = doubt.reading();
        fetcher.recovered(reading);
        if (isKnown(end) && end.endOffset() >= reading.position()) {
            reading.checked(doubt.currentEpoch());
        } else if (!hasPolicy) {
            cuts.put(doubt, end);
        } else if (isKnown(end)) {
            LOG.warn("The log of {} was truncated: the records read from offset {} up to {} no longer exist. The"
                    + " consumer goes back to the first of these offsets", reading.partition, end.endOffset(),
                    reading.position());
            reading.seek(end.endOffset(), end.leaderEpoch());
            reading.checked(doubt.currentEpoch());
        } else {
            LOG.warn("The leader of {} does not know epoch {}, in which offset {} was reached. The consumer resets its"
                    + " position by auto.offset.reset", reading.partition, reading.epochToCheck(), reading.position());
            fetcher.replacePosition(reading);
        }
    }

    private static boolean isKnown(OffsetForLeaderEpochResponse.Partition end) {
        return end.endOffset() >= 0 && end.leaderEpoch() >= 0;
    }

    private void holdBack(Doubt doubt, String why) {
        doubt.reading().doubt = null;
        fetcher.holdBack(doubt.reading(), why);
    }

    private void refreshMetadata(List<Doubt> doubts) {
        var topics = new LinkedHashSet<String>();
        for (Doubt each : doubts) topics.add(each.reading().partition.topic());
        if (!topics.isEmpty()) fetcher.askPicture(List.copyOf(topics));
    }

    /// Throws for all detected truncations. Unless the program seeks, they are detected and thrown again.
    ///
    /// @throws Refused with Kafka's `LogTruncationException` as its cause
    void tell() {
        if (cuts.isEmpty()) return;
        var positions = new LinkedHashMap<TopicPartition, Long>();
        var divergent = new HashMap<TopicPartition, OffsetAndMetadata>();
        cuts.forEach((doubt, end) -> {
            if (!isOpen(doubt)) return;
            ReadPosition reading = doubt.reading();
            reading.doubt = null;
            reading.notBeforeMs = context.links().nowMs() + context.backoffMs();
            positions.put(reading.partition, reading.position());
            if (!isKnown(end)) return;
            divergent.put(reading.partition,
                    new OffsetAndMetadata(end.endOffset(), Optional.of(end.leaderEpoch()), ""));
        });
        cuts.clear();
        if (positions.isEmpty()) return;
        var first = positions.firstEntry();
        throw RecordFetcher.noPosition(first.getKey(), "its log was truncated before offset " + first.getValue(),
                new LogTruncationException(positions, divergent));
    }
}
