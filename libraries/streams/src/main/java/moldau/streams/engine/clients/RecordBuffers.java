package moldau.streams.engine.clients;

import java.util.Map;
import moldau.base.settings.Setting;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.ProducerSettings;
import moldau.streams.engine.store.InstanceMemory;
import moldau.streams.engine.store.MemoryShares;

/// Sizes the buffers of a thread's clients by its part of the memory. What the program has set stays.
record RecordBuffers(MemoryShares shares) {
    /// A task writes much and waits for nothing: fewer and larger requests cost both sides less.
    private static final long BATCH_BYTES = 128 << 10;
    private static final long BATCH_BYTES_MIN = 16 << 10;
    /// A producer keeps the arrays of so many batches for the next ones, each up to twice as large as its batch.
    private static final int BATCHES_KEPT = 2 * 64;
    /// What is fetched ahead has half of the share, and is two answers: one is read while the next comes.
    private static final int ANSWERS = 4;
    private static final int PARTITIONS_IN_ANSWER = 8;

    void limitProducer(Map<String, Object> settings) {
        long bytes = shares.output() / InstanceMemory.boundedThreads();
        settings.putIfAbsent(ProducerSettings.BATCH_SIZE.key(),
                String.valueOf(Math.clamp(bytes / BATCHES_KEPT, BATCH_BYTES_MIN, BATCH_BYTES)));
        // The largest record must fit.
        Object request = settings.get(ProducerSettings.MAX_REQUEST_SIZE.key());
        long requestBytes = request == null ? ProducerSettings.MAX_REQUEST_SIZE.preset()
                : Long.parseLong(request.toString().trim());
        lower(settings, ProducerSettings.BUFFER_MEMORY, Math.max(bytes, requestBytes));
    }

    /// A broker sends the first batch of an answer whatever its size, so no limit is too small.
    void limitConsumer(Map<String, Object> settings) {
        long bytes = Math.max(BATCH_BYTES, shares.input() / InstanceMemory.boundedThreads() / ANSWERS);
        lower(settings, ConsumerSettings.FETCH_MAX_BYTES, bytes);
        lower(settings, ConsumerSettings.MAX_PARTITION_FETCH_BYTES, bytes / PARTITIONS_IN_ANSWER);
    }

    private static void lower(Map<String, Object> settings, Setting<? extends Number> setting, long bytes) {
        if (bytes < setting.preset().longValue()) settings.putIfAbsent(setting.key(), String.valueOf(bytes));
    }
}
