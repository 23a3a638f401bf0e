package moldau.client.engine.consumer;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.settings.Settings;
import moldau.client.config.ConsumerSettings;
import moldau.client.net.SpareArrays;

/// Keeps all fetch responses that a consumer holds within `fetch.max.bytes`. Only the consumer's thread uses it.
///
/// Half of the budget is for reading ahead. Each broker has an equal share of it, so that a long poll at an idle broker
/// takes nothing from a busy one. The other half keeps what was fetched for partitions that are paused now. A broker
/// from which nothing is left to hand out is always fetched from, so a batch of any size gets through.
///
/// The responses of distant brokers grow into whatever part of the budget is free.
final class FetchBudget {

    /// A broker's share is sized for a response that is being read, one that waits, one that arrives, and their slack.
    private static final int RESPONSES_IN_SHARE = 4;
    /// With fewer brokers the responses do not grow, because larger ones are no faster nearby.
    private static final int SHARES_MIN = 2;
    /// A partition that is paused for a moment keeps what it has, however small the budget is.
    private static final int PAUSED_RESPONSES_MIN = 2;
    private static final int CROWDED_PARTITION_BYTES_MIN = 64 << 10;
    private static final long CROWDED_MS = 60_000;

    private final int bytesMax;
    private final int partitionBytesMax;
    private final int responseBytesMin;
    private long pollBytesMax;
    private long polledBytes;
    /// Until then the partitions get smaller portions, because records of paused ones have had to be dropped.
    private long crowdedUntilMs = Long.MIN_VALUE;

    FetchBudget(Settings settings) {
        bytesMax = FetchLimits.bytesMax(settings);
        partitionBytesMax = settings.get(ConsumerSettings.MAX_PARTITION_FETCH_BYTES);
        responseBytesMin = FetchLimits.responseBytesMin(settings, partitionBytesMax);
        pollBytesMax = Math.max(bytesMax, FetchLimits.POLL_BYTES_MIN);
    }

    /// A poll ends when it has decompressed this many bytes.
    long pollBytesMax() {
        return pollBytesMax;
    }

    void limitPolls(long bytes) {
        pollBytesMax = Math.clamp(bytes, 1, pollBytesMax);
    }

    /// Notes the size of the records that a poll has returned.
    void polled(long bytes) {
        // A poll that has reached its limit would gain nothing from larger responses.
        polledBytes = bytes < pollBytesMax ? bytes : 0;
    }

    /// Returns how much to ask one broker for. A program that takes whole responses in one poll gets larger ones,
    /// because it may have a cost for each poll, such as a commit in a database.
    ///
    /// @param readings include all partitions that have records
    int responseBytes(BrokerDistance distance, int brokers, List<ReadPosition> readings) {
        long forPoll = Math.min(2 * polledBytes, bytesMax / 2) / brokers;
        long nearBytes = Math.max(usualResponseBytes(brokers), forPoll);
        if (distance.responseBytes() <= nearBytes) return (int) nearBytes;
        // One response is read while the next arrives, so each may take half.
        long roomBytes = SpareArrays.fitting(Math.min(bytesMax / 2, freeBytes(readings)) / brokers);
        return (int) Math.max(nearBytes, Math.min(distance.responseBytes(), roomBytes));
    }

    private long freeBytes(List<ReadPosition> readings) {
        Set<AnswerArray> held = new HashSet<>();
        for (ReadPosition each : readings) each.addArraysTo(held);
        return bytesMax - held.stream().mapToLong(AnswerArray::bytes).sum();
    }

    private long usualResponseBytes(int brokers) {
        return Math.max(responseBytesMin, bytesMax / 2 / Math.max(brokers, SHARES_MIN) / RESPONSES_IN_SHARE);
    }

    /// Returns how much to ask for of one partition.
    int partitionBytes(int partitions, long nowMs) {
        if (nowMs >= crowdedUntilMs) return partitionBytesMax;
        return Math.min(partitionBytesMax, Math.max(CROWDED_PARTITION_BYTES_MIN, bytesMax / 4 / partitions));
    }

    /// Whether another response of this broker fits. If it does, paused partitions give up what exceeds their half.
    ///
    /// @param readings include all partitions that have records
    boolean makeRoom(int broker, int brokers, List<ReadPosition> readings, long responseBytes, long nowMs) {
        Set<AnswerArray> readable = new HashSet<>();
        for (ReadPosition each : readings) if (each.isReadable()) each.addArraysTo(readable);
        long heldBytes = 0;
        for (AnswerArray each : readable) if (each.broker == broker) heldBytes += each.bytes();
        // Of responses that have grown, the share holds only two and their slack.
        long shareBytes = Math.min(bytesMax / brokers,
                Math.max(RESPONSES_IN_SHARE * usualResponseBytes(brokers), responseBytes * 5 / 2));
        if (heldBytes > 0 && heldBytes + responseBytes > shareBytes) return false;
        trimPaused(readings, readable, nowMs);
        return true;
    }

    /// Drops the oldest responses that only paused partitions hold. Those fetch them again when they are resumed.
    private void trimPaused(List<ReadPosition> readings, Set<AnswerArray> readable, long nowMs) {
        while (true) {
            var paused = new TreeSet<AnswerArray>(Comparator.comparingLong(each -> each.number));
            for (ReadPosition each : readings) if (!each.isReadable()) each.addArraysTo(paused);
            paused.removeAll(readable);
            if (paused.size() <= PAUSED_RESPONSES_MIN) return;
            if (paused.stream().mapToLong(AnswerArray::bytes).sum() <= bytesMax / 2) return;
            for (ReadPosition each : readings) if (each.holds(paused.first())) each.discard();
            crowdedUntilMs = nowMs + CROWDED_MS;
        }
    }
}
