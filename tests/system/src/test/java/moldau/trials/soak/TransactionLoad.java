package moldau.trials.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLongArray;
import moldau.trials.soak.InvoiceHistory.Fate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Reads the orders of [GroupLoad], and writes an invoice for each, exactly once. Some transactions are aborted after
/// their records are in the log. A consumer with `read_committed` follows the invoices.
final class TransactionLoad extends SoakLoad {
    private static final String ID = "billing";
    private static final int PARTITIONS = 3;
    private static final int ABORT_ONE_IN = 5;
    /// A transaction stays open for this long, so that most faults meet an open one.
    private static final Duration OPEN = Duration.ofMillis(800);

    private final SoakTopic orders;
    private final SoakTopic invoices;
    private final InvoiceHistory history = new InvoiceHistory();
    private final AtomicLongArray followed = new AtomicLongArray(PARTITIONS);
    private final Random random;
    private final Routine billing;
    private final Routine following;
    private KafkaProducer<String, String> producer;
    private KafkaConsumer<String, String> consumer;
    private int transactions;
    private int replaced;

    TransactionLoad(SoakCluster cluster, long seed) throws InterruptedException {
        super("transactions", cluster);
        random = new Random(seed);
        orders = new SoakTopic(cluster, GroupLoad.TOPIC, GroupLoad.PARTITIONS);
        invoices = new SoakTopic(cluster, "invoices", PARTITIONS).create(SoakCluster.NODES, Map.of());
        billing = repeat("the transactional producer", Duration.ofMillis(100), this::bill);
        KafkaConsumer<String, String> follower = invoices.consumer(SoakTopic.COMMITTED);
        following = repeat("the consumer of invoices", SoakTopic.POLL, () -> {
            for (ConsumerRecord<String, String> each : follower.poll(SoakTopic.POLL)) {
                history.followed(each.value());
                followed.incrementAndGet(each.partition());
            }
        });
    }

    /// After any failure, the application starts again under the same ids, as a restarted process would.
    private void bill() throws InterruptedException {
        try {
            if (producer == null) open();
            ConsumerRecords<String, String> some = consumer.poll(SoakTopic.POLL);
            if (!some.isEmpty()) transact(some);
        } catch (KafkaException e) {
            System.out.println("The transactional producer is replaced: " + e);
            replaced++;
            if (producer != null) producer.close(Duration.ZERO);
            if (consumer != null) consumer.close();
            producer = null;
            consumer = null;
        }
    }

    private void open() {
        producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(),
                "transactional.id", ID), new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(),
                "group.id", ID, "group.instance.id", ID, "enable.auto.commit", "false",
                "auto.offset.reset", "earliest", "isolation.level", SoakTopic.COMMITTED),
                new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(orders.name()));
    }

    private void transact(ConsumerRecords<String, String> some) throws InterruptedException {
        int transaction = transactions++;
        boolean commits = random.nextInt(ABORT_ONE_IN) > 0;
        history.note(transaction, Fate.ABORTED);
        producer.beginTransaction();
        for (ConsumerRecord<String, String> each : some) {
            producer.send(new ProducerRecord<>(invoices.name(), random.nextInt(PARTITIONS), null,
                    InvoiceHistory.invoice(transaction, each.value())));
        }
        producer.sendOffsetsToTransaction(some.nextOffsets(), consumer.groupMetadata());
        producer.flush();
        Thread.sleep(OPEN);
        if (commits) {
            history.note(transaction, Fate.UNKNOWN);
            producer.commitTransaction();
            history.note(transaction, Fate.COMMITTED);
        } else {
            producer.abortTransaction();
            for (TopicPartition each : some.nextOffsets().keySet()) {
                if (!some.records(each).isEmpty()) consumer.seek(each, some.records(each).getFirst().offset());
            }
        }
    }

    @Override
    Map<String, Long> progress() {
        var counters = new HashMap<>(Map.of("commits", history.count(Fate.COMMITTED)));
        for (int i = 0; i < PARTITIONS; i++) counters.put("read from " + invoices.partition(i), followed.get(i));
        return counters;
    }

    @Override
    void stopSending() {
        // This load ends when the orders end.
    }

    @Override
    SoakOutcome verify() throws InterruptedException {
        orders.awaitCommitted(ID, orders.ends());
        billing.finish();
        List<String> committed = invoices.valueList(SoakTopic.COMMITTED);
        int aborted = invoices.valueList(SoakTopic.UNCOMMITTED).size() - committed.size();
        Polling.until("the consumer of invoices", () -> {
            following.requireAlive();
            return history.followedCount() >= committed.size();
        });
        following.finish();
        var misses = new ArrayList<>(history.judge(orders.valueList(SoakTopic.UNCOMMITTED), committed));
        if (aborted <= 0) misses.add("the log has no aborted record, so isolation was not tested");
        return new SoakOutcome("%d committed with %d records, %d aborted with %d records, %d producers replaced"
                .formatted(history.count(Fate.COMMITTED), committed.size(), history.count(Fate.ABORTED), aborted,
                        replaced), misses);
    }
}
