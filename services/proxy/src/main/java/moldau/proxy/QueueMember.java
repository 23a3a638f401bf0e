package moldau.proxy;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.engine.share.ShareWorker;

/// A member of a share group, which holds the records of one take until they are acknowledged. For one thread at a
/// time.
final class QueueMember {
    private static final Duration ANSWER = Duration.ofSeconds(30);
    private static final Duration CLOSING = Duration.ofSeconds(5);
    private static final int USUAL_LOCK_MS = 30_000;

    /// A member serves only the takes that agree with it in all of this.
    record Purpose(String user, String address, String group, String topic, int recordsMax) {}

    record Place(int partition, long offset) {}

    final Purpose purpose;
    private final ReaderSlots.Slot slot;
    private final ShareWorker<PackedJob> worker;
    private final Set<Place> held = new HashSet<>();

    QueueMember(ProxyCall call, Purpose purpose, ReaderSlots slots, Runnable beforeWait) {
        this.purpose = purpose;
        Map<String, String> settings = call.consumerSettings(Map.of("group.id", purpose.group,
                "max.poll.records", "" + purpose.recordsMax, "share.acquire.mode", "record_limit"));
        // A share consumer warns of settings that it does not use.
        settings.keySet().removeAll(Set.of("enable.auto.commit", "max.partition.fetch.bytes"));
        slot = slots.take(purpose.user);
        try {
            worker = new ShareWorker<>(settings, new PackedJob.Packer(), beforeWait);
        } catch (RuntimeException e) {
            slot.close();
            throw e;
        }
        worker.subscribe(List.of(purpose.topic));
    }

    List<PackedJob> take(Duration timeout) {
        assert held.isEmpty() : held;
        List<PackedJob> jobs = worker.poll(timeout).values().stream().flatMap(List::stream).toList();
        for (PackedJob each : jobs) held.add(new Place(each.partition().partition(), each.offset()));
        return jobs;
    }

    /// The records that are not acknowledged yet.
    Set<Place> held() {
        return Set.copyOf(held);
    }

    int lockMs() {
        return worker.lockMs().orElse(USUAL_LOCK_MS);
    }

    /// Returns when the brokers have stored the acknowledgements.
    void acknowledge(Map<Place, AcknowledgeType> actions) {
        actions.forEach((place, action) -> {
            boolean isKnown = worker.acknowledge(new TopicPartition(purpose.topic, place.partition), place.offset,
                    true, action.id);
            assert isKnown : place;
            held.remove(place);
        });
        Refused failure = worker.commit(ANSWER).values().stream().filter(Objects::nonNull).findFirst().orElse(null);
        if (failure != null) throw failure;
        // The client hands renewed records out again.
        if (actions.containsValue(AcknowledgeType.RENEW)) take(Duration.ZERO);
    }

    /// Releases the records that it still holds.
    void close() {
        try (slot) {
            worker.close(CLOSING);
        }
    }
}
