package moldau.client.engine.consumer;

import moldau.base.settings.Settings;
import moldau.client.config.ConsumerSettings;

/// The limits of memory that follow from the settings of a consumer or a share consumer.
public final class FetchLimits {

    /// A poll may decompress this much, however small the budget is.
    public static final int POLL_BYTES_MIN = 1 << 20;
    /// In a small heap, the budget is only this part of it.
    private static final int HEAP_DIVISOR = 4;

    private FetchLimits() {}

    /// Returns the budget of the whole consumer.
    public static int bytesMax(Settings settings) {
        long ofHeap = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR;
        return (int) Math.min(settings.get(ConsumerSettings.FETCH_MAX_BYTES), ofHeap);
    }

    /// Returns how much a broker is asked for, however many brokers share the budget.
    public static int responseBytesMin(Settings settings, int usefulBytes) {
        // Whole batches do not fill a response exactly, and a broker holds it back until it has fetch.min.bytes.
        long awaitedBytes = 2L * settings.get(ConsumerSettings.FETCH_MIN_BYTES);
        return (int) Math.min(settings.get(ConsumerSettings.FETCH_MAX_BYTES), Math.max(usefulBytes, awaitedBytes));
    }
}
