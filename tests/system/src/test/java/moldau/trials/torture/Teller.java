package moldau.trials.torture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.stream.IntStream;
import moldau.trials.torture.Books.Entry;
import moldau.trials.torture.Books.Fate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;

/// Moves amounts between accounts with a transactional producer of Apache Kafka, some of them in vain, and
/// notes what it is told of each. A producer that cannot go on is replaced under the same transactional id.
final class Teller implements AutoCloseable {
    static final int ACCOUNTS = 50;
    private static final int ACCOUNTS_MAX = 4;
    private static final int ABORT_ONE_IN = 8;

    private final String name;
    private final String bootstrap;
    private final int partitions;
    private final Map<String, Fate> fates;
    private final ReadWriteLock open;
    private final Set<String> troubles = new ConcurrentSkipListSet<>();
    private final Random random;
    private final Thread thread;
    private volatile boolean stopped;
    private volatile long committedNanos;
    private volatile int replaced;

    /// @param fates gets one for each transfer
    /// @param open is held for reading while the bank is open: no transfer begins while it is held for writing
    Teller(String name, String bootstrap, int partitions, Map<String, Fate> fates, ReadWriteLock open) {
        this.name = name;
        this.bootstrap = bootstrap;
        this.partitions = partitions;
        this.fates = fates;
        this.open = open;
        this.random = new Random(name.hashCode());
        this.thread = Thread.ofPlatform().name("teller " + name).start(this::run);
    }

    private void run() {
        int number = 0;
        while (!stopped) {
            try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", bootstrap,
                    "transactional.id", name, "linger.ms", "0", "retry.backoff.ms", "20"),
                    new StringSerializer(), new StringSerializer())) {
                boolean goesOn = initialized(producer);
                while (!stopped && goesOn) {
                    open.readLock().lock();
                    try {
                        goesOn = transfer(producer, name + "-" + number++);
                    } finally {
                        open.readLock().unlock();
                    }
                }
                if (!goesOn) {
                    replaced++;
                    producer.close(Duration.ZERO);
                }
            }
        }
        finish();
    }

    private boolean initialized(KafkaProducer<String, String> producer) {
        try {
            producer.initTransactions();
            return true;
        } catch (KafkaException notNow) {
            troubles.add(notNow.toString());
            return false;
        }
    }

    /// What the last producer left open is to end now, not after its time-out.
    private void finish() {
        try (var last = new KafkaProducer<>(Map.<String, Object>of(
                "bootstrap.servers", bootstrap, "transactional.id", name),
                new StringSerializer(), new StringSerializer())) {
            last.initTransactions();
        }
    }

    /// @return whether the producer can go on
    private boolean transfer(KafkaProducer<String, String> producer, String transfer) {
        boolean commits = random.nextInt(ABORT_ONE_IN) > 0;
        fates.put(transfer, commits ? Fate.UNKNOWN : Fate.ABORTED);
        try {
            producer.beginTransaction();
            for (Entry each : entries(transfer)) {
                producer.send(new ProducerRecord<>(Cluster.TOPIC, each.account() % partitions,
                        "" + each.account(), each.value()));
            }
            if (commits) commit(producer);
            else producer.abortTransaction();
            if (commits) fates.put(transfer, Fate.COMMITTED);
            committedNanos = System.nanoTime();
            return true;
        } catch (KafkaException failure) {
            troubles.add(failure.toString());
            return false;
        }
    }

    /// Whoever does not hear how it ended may only ask again.
    private static void commit(KafkaProducer<String, String> producer) {
        while (true) {
            try {
                producer.commitTransaction();
                return;
            } catch (TimeoutException again) {
                // It is decided or not; the next answer tells.
            }
        }
    }

    private List<Entry> entries(String transfer) {
        var accounts = new ArrayList<>(IntStream.range(0, ACCOUNTS).boxed().toList());
        Collections.shuffle(accounts, random);
        int count = 2 + random.nextInt(ACCOUNTS_MAX - 1);
        var entries = new ArrayList<Entry>();
        long rest = 0;
        for (int i = 1; i < count; i++) {
            long amount = random.nextInt(2_000) - 1_000;
            rest -= amount;
            entries.add(new Entry(transfer, count, accounts.get(i), amount));
        }
        entries.add(new Entry(transfer, count, accounts.getFirst(), rest));
        return entries;
    }

    boolean isAliveSince(long nanos) {
        return committedNanos - nanos > 0;
    }

    /// Producers that could not go on.
    int replaced() {
        return replaced;
    }

    /// Why.
    Set<String> troubles() {
        return troubles;
    }

    void stop() {
        stopped = true;
    }

    @Override
    public void close() {
        stop();
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
