package moldau.trials.soak;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import moldau.trials.past.ClusterPast;
import moldau.trials.past.PastRecord;
import moldau.trials.past.PastTrait;
import moldau.trials.past.TopicPast;

/// Reads the topics that the cluster began with, again and again, while they are compacted, tiered and balanced.
final class PastLoad extends SoakLoad {
    private static final int PARTITIONS = 2;

    private final List<TopicPast> topics;
    private final AtomicLong reads = new AtomicLong();
    private final Routine reading;

    PastLoad(SoakCluster cluster, List<TopicPast> topics) {
        super("past", cluster);
        this.topics = topics;
        this.reading = repeat("the reader of old records", Duration.ofSeconds(5), this::read);
    }

    static List<TopicPast> addTo(ClusterPast past) {
        var traits = Set.of(
                PastTrait.COMPACTED, PastTrait.OLD_FORMATS, PastTrait.TRANSACTIONS, PastTrait.KEPT_FOR_YEARS);
        var compacted = Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0");
        var tiered = Map.of("remote.storage.enable", "true", "retention.ms", "-1", "local.retention.ms", "1000");
        return List.of(
                past.add("old-table", PARTITIONS, SoakCluster.NODES, compacted, traits, PastRecord.Author.UNIQUE),
                past.add("old-archive", PARTITIONS, SoakCluster.NODES, tiered,
                        Set.of(PastTrait.TRANSACTIONS, PastTrait.KEPT_FOR_YEARS), PastRecord.Author.UNIQUE));
    }

    private void read() throws InterruptedException {
        for (TopicPast each : topics) {
            List<String> found = new SoakTopic(cluster, each.name(), PARTITIONS).valueList(SoakTopic.COMMITTED);
            if (!found.stream().sorted().toList().equals(each.values())) {
                throw new AssertionError(each.name() + " has " + found + " instead of " + each.values());
            }
        }
        reads.incrementAndGet();
    }

    @Override
    Map<String, Long> progress() {
        return Map.of("reads", reads.get());
    }

    @Override
    void stopSending() {
        reading.stop();
    }

    @Override
    SoakOutcome verify() throws InterruptedException {
        reading.finish();
        read();
        return new SoakOutcome("the old records were read " + reads + " times", List.of());
    }
}
