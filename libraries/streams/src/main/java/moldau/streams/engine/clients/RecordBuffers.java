package moldau.streams.engine.clients;

import java.util.Map;
import moldau.base.settings.Setting;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.ProducerSettings;
import moldau.streams.engine.store.InstanceMemory;
import moldau.streams.engine.store.MemoryShares;

/// Sizes the buffers of a thread's clients from its share of the memory limit. The user's settings are never
/// overridden.
record RecordBuffers(MemoryShares shares) {
    /// The batch size is large because a task writes many records without waiting for responses, and fewer, larger
    /// requests are cheaper for both client and broker.
    private static final long BATCH_BYTES = 128 << 10;
    private static final long BATCH_BYTES_MIN = 16 << 10;
    /// The size of a producer's pool of reusable arrays, in batches. Each array can be twice as large as its batch.
    private static final int BATCHES_KEPT = 2 * 64;
    /// The main consumer and the restore consumer each get this part of a thread's input memory. The tasks' queues get
    /// the rest.
    private static final int CONSUMER_DIVISOR = 4;
    private static final int PARTITION_DIVISOR = 8;

    void limitProducer(Map<String, Object> settings) {
        long bytes = shares.output() / InstanceMemory.boundedThreads();
        settings.putIfAbsent(ProducerSettings.BATCH_SIZE.key(),
                String.valueOf(Math.clamp(bytes / BATCHES_KEPT, BATCH_BYTES_MIN, BATCH_BYTES)));
        // The producer's buffer must be able to hold the largest allowed record.
        Object request = settings.get(ProducerSettings.MAX_REQUEST_SIZE.key());
        long requestBytes = request == null ? ProducerSettings.MAX_REQUEST_SIZE.preset()
                : Long.parseLong(request.toString().trim());
        lower(settings, ProducerSettings.BUFFER_MEMORY, Math.max(bytes, requestBytes));
    }

    /// Lowers the fetch sizes. No limit can stall the consumer, because a broker returns the first batch of a fetch
    /// response whatever its size.
    void limitConsumer(Map<String, Object> settings) {
        long bytes = Math.max(BATCH_BYTES, shares.input() / InstanceMemory.boundedThreads() / CONSUMER_DIVISOR);
        lower(settings, ConsumerSettings.FETCH_MAX_BYTES, bytes);
        lower(settings, ConsumerSettings.MAX_PARTITION_FETCH_BYTES, bytes / PARTITION_DIVISOR);
    }

    private static void lower(Map<String, Object> settings, Setting<? extends Number> setting, long bytes) {
        if (bytes < setting.preset().longValue()) settings.putIfAbsent(setting.key(), String.valueOf(bytes));
    }
}
