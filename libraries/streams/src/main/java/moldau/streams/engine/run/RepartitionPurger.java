package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.topology.SubTopology;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the records of repartition topics up to the committed offsets, because no other consumer reads them.
final class RepartitionPurger {
    private static final Logger LOG = LoggerFactory.getLogger(RepartitionPurger.class);

    private final Application application;
    private final long everyMs;
    private final Set<String> topics = new HashSet<>();
    private final Map<TopicPartition, Long> done = new HashMap<>();
    private final AtomicBoolean isUnderWay = new AtomicBoolean();
    private long nextAtMs;
    /// Why the last purge has failed, or null. A missing permission would otherwise be logged at every purge.
    private volatile String lastFailure;

    RepartitionPurger(Application application) {
        this.application = application;
        this.everyMs = Math.min(TaskLoop.NEVER_MS,
                application.settings().get(StreamsSettings.REPARTITION_PURGE_INTERVAL_MS));
        this.nextAtMs = application.world().clock().nowMs() + everyMs;
        for (SubTopology each : application.lastPlan().subTopologies()) {
            topics.addAll(each.repartitionTopics().keySet());
        }
    }

    void committed(Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((partition, next) -> {
            if (topics.contains(partition.topic())) done.put(partition, next.offset());
        });
    }

    /// Starts a deletion in the background if the purge interval has passed.
    void purge() {
        long nowMs = application.world().clock().nowMs();
        if (nowMs < nextAtMs || done.isEmpty() || !isUnderWay.compareAndSet(false, true)) return;
        nextAtMs = nowMs + everyMs;
        Map<TopicPartition, Long> before = new TreeMap<>(done);
        done.clear();
        application.helpers().start("purge-" + application.id(), () -> delete(before));
    }

    private void delete(Map<TopicPartition, Long> before) {
        try {
            application.admin().offsets().deleteRecords(before).await().all();
            lastFailure = null;
        } catch (Refused | Unreachable failure) {
            String why = failure instanceof Refused refused ? refused.words() : failure.getMessage();
            if (!why.equals(lastFailure)) {
                LOG.warn("Consumed records of repartition topics could not be deleted; the next purge will retry: {}",
                        failure.getMessage());
            }
            lastFailure = why;
        } finally {
            isUnderWay.set(false);
        }
    }
}
