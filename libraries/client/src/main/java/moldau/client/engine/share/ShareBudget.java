package moldau.client.engine.share;

import moldau.base.settings.Settings;
import moldau.client.config.ConsumerSettings;
import moldau.client.engine.consumer.FetchLimits;

/// Divides a share consumer's memory. It holds at most one response of each broker, and the records of one poll.
///
/// @param fetchedBytesMax the limit for the responses of all brokers together
/// @param pollBytesMax a poll ends when it has decompressed this many bytes
record ShareBudget(int fetchedBytesMax, int responseBytesMin, long pollBytesMax) {

    static ShareBudget of(Settings settings) {
        int halfBytes = FetchLimits.bytesMax(settings) / 2;
        return new ShareBudget(halfBytes, FetchLimits.responseBytesMin(settings, FetchLimits.POLL_BYTES_MIN),
                Math.max(halfBytes, FetchLimits.POLL_BYTES_MIN));
    }

    /// For a caller whose [DeliveryShape] limits the memory, and who must be given all that was acquired.
    static ShareBudget ofWholeResponses(Settings settings) {
        return new ShareBudget(settings.get(ConsumerSettings.FETCH_MAX_BYTES), 0, Long.MAX_VALUE);
    }

    /// Returns how much to ask one broker for. A request for no bytes would not even get one batch.
    int responseBytes(int brokers) {
        return Math.max(1, Math.max(responseBytesMin, fetchedBytesMax / brokers));
    }
}
