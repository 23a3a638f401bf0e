import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/// One of two consumers in a group, with default settings. The race kills the other.
final class GroupMember implements Load {
    private static final Duration POLL = Duration.ofMillis(20);

    private final KafkaConsumer<String, String> consumer;
    private final int partitions;
    private final FutureTask<Void> polling = new FutureTask<>(this::poll, null);
    private Set<TopicPartition> assigned = Set.of();
    /// What was assigned when the other member was killed. Null before that.
    private Set<TopicPartition> own;
    private long beganNanos;
    private double waitedSeconds = Double.NaN;
    private volatile boolean isOver;

    GroupMember(LoadSetup setup) {
        consumer = new KafkaConsumer<>(setup.settings("group.id", "readers-" + setup.text("name")),
                new StringDeserializer(), new StringDeserializer());
        partitions = consumer.partitionsFor(setup.text("topic")).size();
        consumer.subscribe(List.of(setup.text("topic")));
        Thread.ofPlatform().start(polling);
    }

    private void poll() {
        try (consumer) {
            while (!isOver) note(consumer.poll(POLL));
        }
    }

    private synchronized void note(ConsumerRecords<String, String> records) {
        assigned = new HashSet<>(consumer.assignment());
        if (own != null && Double.isNaN(waitedSeconds) && assigned.size() == partitions
                && !own.containsAll(records.partitions())) {
            waitedSeconds = (System.nanoTime() - beganNanos) / 1e9;
        }
    }

    @Override
    public synchronized String answer(String question) throws Exception {
        if (polling.isDone()) polling.get();
        boolean shares = !assigned.isEmpty() && assigned.size() < partitions;
        return String.valueOf(switch (question) {
            case "shares" -> shares;
            case "begin" -> {
                if (!shares) throw new IllegalStateException("The group rebalances before its member is killed");
                own = assigned;
                beganNanos = System.nanoTime();
                yield "";
            }
            case "took-over" -> !Double.isNaN(waitedSeconds);
            case "waited" -> waitedSeconds;
            default -> throw new IllegalArgumentException("There is no question " + question);
        });
    }

    @Override
    public void close() throws Exception {
        isOver = true;
        polling.get();
    }
}
