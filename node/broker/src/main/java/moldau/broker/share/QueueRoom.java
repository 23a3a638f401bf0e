package moldau.broker.share;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.settings.Settings;
import moldau.broker.config.ShareGroupSettings;
import moldau.state.share.QueueLimit;
import moldau.state.share.QueueMemory;
import moldau.state.share.SharePartition;
import moldau.state.share.SharePartitionKey;

/// The room that all queues of a node have for waiting records, and which share partitions have run out of it. It is
/// used from every event loop.
public final class QueueRoom {
    private static final String DOMAIN = "moldau.server";
    private static final String TYPE = "Queues";
    private static final Metric USED = Metric.gauge(DOMAIN, TYPE, "MemoryUsedBytes",
            "Heap that share groups use to keep track of waiting records");
    private static final Metric ALLOWED = Metric.gauge(DOMAIN, TYPE, "MemoryLimitBytes",
            "Heap that share groups may use to keep track of waiting records");
    private static final Metric AT_LIMIT = Metric.gauge(DOMAIN, TYPE, "PartitionsAtLimit",
            "Share partitions that hold back due records because of a limit");
    private static final Metric REACHED = Metric.meter(DOMAIN, TYPE, "LimitsReachedPerSec",
            "Times that a share partition began to hold back due records because of a limit");
    private static final Metric READ = Metric.meter(DOMAIN, TYPE, "BytesReadPerSec",
            "Bytes that share groups have read from logs, including waiting records that were read again");

    private final QueueMemory memory;
    private final QueueMemory lagMemory;
    private final LongAdder readBytes = new LongAdder();
    private final Map<SharePartitionKey, Shortage> shortages = new ConcurrentHashMap<>();
    private final AtomicLongArray reached = new AtomicLongArray(QueueLimit.values().length);

    /// A share partition that holds back records.
    ///
    /// @param partition as people write it: `jobs-3`
    public record Shortage(String group, String partition, QueueLimit limit) {
        /// What has happened and what helps, in full sentences.
        public String advice() {
            return switch (limit) {
                case MEMORY -> "The node's memory for waiting records is used up. Raise the heap or "
                        + ShareGroupSettings.MOLDAU_SHARE_MEMORY_BYTES.key() + ".";
                case STATE_SIZE -> "So many finished records lie between waiting ones that the share coordinator"
                        + " cannot store more. Use more partitions, or put long delays into a topic of their own.";
                case RETRIES -> "More than " + SharePartition.RETRIES_MAX + " records wait for another delivery or for"
                        + " their dead letters. Find out why they fail, or shorten moldau.share.retry.backoff.ms.";
            };
        }
    }

    /// @param defaultBytes the memory for queues unless a setting gives it
    public QueueRoom(Settings settings, long defaultBytes) {
        this.memory = new QueueMemory(settings.find(ShareGroupSettings.MOLDAU_SHARE_MEMORY_BYTES).orElse(defaultBytes));
        this.lagMemory = new QueueMemory(memory.limitBytes() / 2);
    }

    public QueueMemory memory() {
        return memory;
    }

    /// [QueueLags] uses up to half of this. It is kept apart, so that watching a queue never slows its deliveries.
    QueueMemory lagMemory() {
        return lagMemory;
    }

    void countRead(long bytes) {
        readBytes.add(bytes);
    }

    void began(SharePartitionKey key, Shortage shortage) {
        shortages.put(key, shortage);
        reached.incrementAndGet(shortage.limit().ordinal());
    }

    void ended(SharePartitionKey key) {
        shortages.remove(key);
    }

    public List<Shortage> shortages() {
        return List.copyOf(shortages.values());
    }

    public void tell(Readings to) {
        to.value(USED, memory.usedBytes());
        to.value(ALLOWED, memory.limitBytes());
        to.count(READ, readBytes.sum());
        List<Shortage> now = shortages();
        for (QueueLimit limit : QueueLimit.values()) {
            String name = limit.name().toLowerCase(Locale.ROOT).replace('_', '-');
            to.value(AT_LIMIT, now.stream().filter(each -> each.limit() == limit).count(), "limit", name);
            to.count(REACHED, reached.get(limit.ordinal()), "limit", name);
        }
    }
}
