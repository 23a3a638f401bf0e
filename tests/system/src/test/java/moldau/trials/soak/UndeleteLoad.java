package moldau.trials.soak;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.torture.History;
import moldau.wire.Uuid;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Writes to a topic, deletes it and undeletes it, again and again. Only Moldau's client can undelete.
final class UndeleteLoad extends SoakLoad {
    private static final int PARTITIONS = 2;
    private static final int RECORDS_PER_CYCLE = 6;
    private static final Duration PAUSE = Duration.ofSeconds(4);

    private final SoakTopic topic;
    private final History history = new History();
    private final BlockingProducer producer;
    private final ClusterAdmin admin;
    private final Uuid id;
    private final AtomicLong undeletes = new AtomicLong();
    private final Routine cycling;
    private int records;

    UndeleteLoad(SoakCluster cluster) throws InterruptedException {
        super("undelete", cluster);
        // By default, a disk that a fault fills would purge the deleted topic.
        cluster.configure(SoakCluster.ALL_BROKERS,
                Map.of("moldau.topic.undelete.hours", "24", "moldau.topic.undelete.min.free.percent", "0"));
        topic = new SoakTopic(cluster, "undeleted", PARTITIONS).create(SoakCluster.NODES, Map.of());
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", cluster.bootstrap()));
        id = admin.topics().find(topic.name()).topicId();
        producer = new BlockingProducer(cluster.bootstrap());
        cycling = repeat("the operator who deletes", PAUSE, this::cycle);
    }

    private void cycle() throws InterruptedException {
        for (int i = 0; i < RECORDS_PER_CYCLE; i++) {
            TopicPartition to = topic.partition(records % PARTITIONS);
            String value = "u-" + records++;
            history.sent(value, to);
            producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, value))
                    .ifPresent(offset -> history.acknowledged(value, to, offset));
        }
        Polling.until("the deletion of " + topic.name(), this::delete);
        Thread.sleep(PAUSE);
        Polling.until("the undelete of " + topic.name(), this::undelete);
        undeletes.incrementAndGet();
    }

    /// An earlier attempt may have succeeded without a response.
    private boolean delete() throws Exception {
        try {
            cluster.admin().deleteTopics(List.of(topic.name())).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) throw e;
        }
        return true;
    }

    private boolean undelete() {
        admin.trash().undelete(topic.name(), id);
        return true;
    }

    @Override
    Map<String, Long> progress() {
        return Map.of("acknowledged", producer.acknowledged(), "undeletes", undeletes.get());
    }

    @Override
    void stopSending() {
        cycling.stop();
    }

    @Override
    SoakOutcome verify() throws InterruptedException {
        cycling.finish();
        return new SoakOutcome(producer.figures() + ", " + undeletes + " undeletes", history.judge(topic.values()));
    }
}
