import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Writes, commits offsets and commits transactions at fixed rates with default settings, while the race makes a node
/// fail. That node is the coordinator of the group and of the transactions, which is the worst case.
final class Outage implements Load {
    private static final long WRITES_NANOS_APART = 2_000_000;
    private static final long COMMITS_MS_APART = 50;
    private static final String PADDING = "v".repeat(1000);
    private static final long READ_BACK_NANOS = 120_000_000_000L;

    private final LoadSetup setup;
    private final String topic;
    private final String name;
    private final int node;
    private final KafkaProducer<String, String> producer;
    private final int partitions;
    private final Waits led = new Waits();
    private final Waits followed = new Waits();
    private final Waits commits = new Waits();
    private final Waits transactions = new Waits();
    private final BitSet acknowledged = new BitSet();
    private final List<FutureTask<Void>> workers = new ArrayList<>();
    /// The partitions that the node led when it failed.
    private volatile BitSet ledPartitions = new BitSet();
    private volatile boolean isOver;

    Outage(LoadSetup setup) throws Exception {
        this.setup = setup;
        topic = setup.text("topic");
        name = setup.text("name");
        node = setup.number("node");
        producer = setup.producer();
        partitions = producer.partitionsFor(topic).size();
        setup.begin(producer, topic, partitions);
        // The first use of a coordinator creates its topic.
        try (var consumer = consumer(name); var transactional = setup.producer("transactional.id", name)) {
            commit(consumer);
            transactional.initTransactions();
        }
        KafkaConsumer<String, String> consumer = consumer(coordinatedByNode("__consumer_offsets"));
        var transactional = setup.producer("transactional.id", coordinatedByNode("__transaction_state"));
        transactional.initTransactions();
        start(this::write);
        start(() -> repeat(commits, () -> commit(consumer)));
        start(() -> repeat(transactions, () -> transact(transactional)));
    }

    private KafkaConsumer<String, String> consumer(String group) {
        return new KafkaConsumer<>(setup.settings("group.id", group), new StringDeserializer(),
                new StringDeserializer());
    }

    /// Returns an id whose hash leads to a partition of the coordinators' topic that the node leads.
    private String coordinatedByNode(String internalTopic) {
        int count = producer.partitionsFor(internalTopic).size();
        BitSet ofNode = ledByNode(internalTopic);
        return Stream.iterate(0, i -> i + 1).map(i -> name + "-" + i)
                .filter(id -> ofNode.get(Math.abs(id.hashCode() % count))).findFirst().orElseThrow();
    }

    private BitSet ledByNode(String ofTopic) {
        var found = new BitSet();
        try (var fresh = setup.producer()) {
            for (PartitionInfo each : fresh.partitionsFor(ofTopic)) {
                if (each.leader() != null && each.leader().id() == node) found.set(each.partition());
            }
        }
        if (found.isEmpty()) throw new IllegalStateException("Node " + node + " leads nothing of " + ofTopic);
        return found;
    }

    private void start(Callable<Void> work) {
        workers.add(new FutureTask<>(work));
        Thread.ofPlatform().start(workers.getLast());
    }

    private Void write() {
        long beganNanos = System.nanoTime();
        for (int i = 0; !isOver; i++) {
            int number = i;
            long dueNanos = beganNanos + i * WRITES_NANOS_APART;
            while (dueNanos - System.nanoTime() > 0) LockSupport.parkNanos(dueNanos - System.nanoTime());
            Waits waits = ledPartitions.get(i % partitions) ? led : followed;
            waits.started(dueNanos);
            producer.send(new ProducerRecord<>(topic, i % partitions, name + " " + i, PADDING), (where, why) -> {
                setup.checked.onCompletion(where, why);
                waits.ended(dueNanos);
                synchronized (acknowledged) {
                    acknowledged.set(number, why == null);
                }
            });
        }
        return null;
    }

    private Void repeat(Waits waits, Runnable call) throws InterruptedException {
        for (; !isOver; Thread.sleep(COMMITS_MS_APART)) {
            long dueNanos = System.nanoTime();
            waits.started(dueNanos);
            call.run();
            waits.ended(dueNanos);
        }
        return null;
    }

    private void commit(KafkaConsumer<String, String> consumer) {
        patiently(() -> consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0))));
    }

    /// Retries a call that times out, as happens when the client sends two requests to an unresponsive node.
    private static void patiently(Runnable call) {
        while (true) {
            try {
                call.run();
                return;
            } catch (TimeoutException e) {
                e.printStackTrace();
            }
        }
    }

    /// A transaction that the cluster aborts is repeated, as an application would, and its wait goes on meanwhile.
    private void transact(KafkaProducer<String, String> transactional) {
        while (true) {
            transactional.beginTransaction();
            try {
                transactional.send(new ProducerRecord<>(topic, Math.max(0, ledPartitions.nextSetBit(0)), null, ""));
                patiently(transactional::commitTransaction);
                return;
            } catch (KafkaException e) {
                e.printStackTrace();
                patiently(transactional::abortTransaction);
            }
        }
    }

    @Override
    public String answer(String question) throws Exception {
        for (FutureTask<Void> each : workers) {
            if (each.isDone()) each.get();
        }
        List<Waits> all = List.of(led, followed, commits, transactions);
        return String.valueOf(switch (question) {
            case "begin" -> {
                ledPartitions = ledByNode(topic);
                all.forEach(Waits::begin);
                yield "";
            }
            case "recovered" -> all.stream().allMatch(Waits::hasRecovered);
            case "led" -> led.longestSeconds();
            case "followed" -> followed.longestSeconds();
            case "commits" -> commits.longestSeconds();
            case "transactions" -> transactions.longestSeconds();
            case "slow" -> Math.max(led.slowSeconds(), followed.slowSeconds());
            default -> throw new IllegalArgumentException("There is no question " + question);
        });
    }

    /// Fails unless each acknowledged record is in the topic exactly once.
    @Override
    public void close() throws Exception {
        isOver = true;
        for (FutureTask<Void> each : workers) each.get();
        setup.flush(producer);
        var read = new BitSet();
        try (KafkaConsumer<String, String> consumer = setup.consumer(topic, partitions)) {
            consumer.seekToBeginning(consumer.assignment());
            for (long began = System.nanoTime(); !read.equals(acknowledged);) {
                if (System.nanoTime() - began > READ_BACK_NANOS) {
                    throw new IllegalStateException(read.cardinality() + " records were read back, of "
                            + acknowledged.cardinality() + " that were acknowledged");
                }
                for (ConsumerRecord<String, String> each : consumer.poll(LoadSetup.POLL)) note(each.key(), read);
            }
        }
    }

    private void note(String key, BitSet read) {
        if (key == null || !key.startsWith(name + " ")) return;
        int number = Integer.parseInt(key.substring(name.length() + 1));
        if (read.get(number)) throw new IllegalStateException("The record '" + key + "' is in the topic twice");
        read.set(number);
    }
}
