package moldau.broker.tier;

import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import moldau.base.Loop;
import moldau.wire.Uuid;
import moldau.wire.record.RemoteRecord;

/// Connects the node's [CatalogReader] with the [CatalogTopic] of each event loop. Loops say what they need, and the
/// reader sends them what it has read, in order.
final class CatalogMailbox {
    /// The reader pauses while so many records wait for their loops.
    private static final int WAITING_RECORDS_MAX = 50_000;

    private final Receiver[] receivers;
    private final Set<Integer> wanted = new ConcurrentSkipListSet<>();
    private final AtomicBoolean isTopicWanted = new AtomicBoolean();
    private final AtomicBoolean isBeginningWanted = new AtomicBoolean();
    private final AtomicInteger waitingRecords = new AtomicInteger();

    /// A message from the reader about one partition of `__remote_log_metadata`.
    sealed interface News {}

    /// The reader starts at the beginning, and all that it has sent about this partition before is void.
    record Begun(int partition, Uuid topicId) implements News {}

    /// @param records those before `position` that concern the receiver, and that it has not had yet
    record Read(int partition, List<RemoteRecord> records, long position, boolean isCaughtUp) implements News {}

    /// The queue keeps the order, which a loop's mailbox does not when it is full.
    private record Receiver(Loop loop, Consumer<News> take, Queue<News> waiting) {}

    CatalogMailbox(int loops) {
        receivers = new Receiver[loops];
    }

    /// Called for each loop before any of them starts.
    void deliverTo(Loop loop, Consumer<News> take) {
        receivers[loop.index()] = new Receiver(loop, take, new ConcurrentLinkedQueue<>());
    }

    /// Asks the reader to follow this partition of the metadata topic.
    void want(int partition) {
        wanted.add(partition);
    }

    Set<Integer> wanted() {
        return wanted;
    }

    /// Asks the reader to create the metadata topic.
    void requestTopicCreation() {
        isTopicWanted.set(true);
    }

    /// Whether a loop has asked for the topic's creation since the previous call.
    boolean takeTopicCreationRequest() {
        return isTopicWanted.getAndSet(false);
    }

    /// Asks the reader to read all partitions from the beginning again.
    void requestReread() {
        isBeginningWanted.set(true);
    }

    boolean takeRereadRequest() {
        return isBeginningWanted.getAndSet(false);
    }

    void send(int loop, News news) {
        Receiver receiver = receivers[loop];
        waitingRecords.addAndGet(weight(news));
        receiver.waiting.add(news);
        receiver.loop.insist(() -> {
            News next = receiver.waiting.remove();
            waitingRecords.addAndGet(-weight(next));
            receiver.take.accept(next);
        });
    }

    private static int weight(News news) {
        return news instanceof Read read ? 1 + read.records.size() : 1;
    }

    boolean isBehind() {
        return waitingRecords.get() > WAITING_RECORDS_MAX;
    }
}
