package moldau.trials.soak;

import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import moldau.trials.soak.KeyHistory.Update;
import org.apache.kafka.clients.producer.ProducerRecord;

/// A compacted topic. A window of keys moves on, and a key is overwritten while it is in the window. Every second key
/// is then deleted, and the others must keep their last value until the end.
final class CompactionLoad extends OneProducerLoad {
    private static final int WRITES_PER_KEY = 10;
    private static final int WINDOW = 4;
    /// The newest records are in the active segment, which is not compacted.
    private static final int UNCOMPACTED_MAX = 60;

    private final SoakTopic topic;
    private final KeyHistory history = new KeyHistory();
    private int writes;

    CompactionLoad(SoakCluster cluster, long seed) throws InterruptedException {
        super("compaction", cluster, seed);
        // A replica that is away for longer than `delete.retention.ms` may miss a tombstone, as in Apache Kafka.
        topic = new SoakTopic(cluster, "profiles", 1).create(SoakCluster.NODES, Map.of("cleanup.policy", "compact",
                "segment.ms", "10000", "min.cleanable.dirty.ratio", "0.0001", "moldau.durability", "fsync",
                "delete.retention.ms", "" + Polling.PATIENCE.multipliedBy(2).toMillis()));
        startSending("the producer of keys", this::write);
    }

    private void write() throws InterruptedException {
        int oldest = writes / WRITES_PER_KEY;
        send(new Update("key" + (oldest + random.nextInt(WINDOW)), "value" + writes));
        if (++writes % WRITES_PER_KEY == 0 && oldest % 2 == 0) send(new Update("key" + oldest, null));
    }

    /// Repeats an update until it is acknowledged, so that the last value of each key is known.
    private void send(Update update) throws InterruptedException {
        Polling.until("the acknowledgement of " + update, () -> {
            OptionalLong offset = producer.send(new ProducerRecord<>(topic.name(), update.key(), update.value()));
            if (offset.isPresent()) history.acknowledged(offset.getAsLong(), update);
            else history.failed(update);
            return offset.isPresent();
        });
    }

    @Override
    Map<String, Long> progress() {
        return Map.of("acknowledged", producer.acknowledged());
    }

    @Override
    SoakOutcome verifySent() throws InterruptedException {
        var log = new TreeMap<Long, Update>();
        Polling.until("the compaction of " + topic.name(), () -> {
            log.clear();
            topic.records(SoakTopic.UNCOMMITTED).get(topic.partition(0))
                    .forEach((offset, record) -> log.put(offset, new Update(record.key(), record.value())));
            var keys = new HashSet<String>();
            return log.isEmpty() || log.headMap(log.lastKey() - UNCOMPACTED_MAX).values().stream()
                    .allMatch(each -> keys.add(each.key()));
        });
        return new SoakOutcome(producer.figures() + ", compacted to " + log.size(), history.judge(log));
    }
}
