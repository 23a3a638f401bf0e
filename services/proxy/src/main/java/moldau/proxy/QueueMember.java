package moldau.proxy;

import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.engine.share.ShareWorker;
import moldau.http.Logins;
import moldau.http.RecordReader;
import moldau.http.ServiceMemory;
import moldau.http.ServiceMemory.Charge;

/// A share consumer that holds the records of one `take` request until they are acknowledged. Only one thread may use
/// it at a time.
final class QueueMember {
    private static final Duration ANSWER = Duration.ofSeconds(30);
    /// The time that a `take` request may use to join the group and fetch from each broker once, even if its timeout is
    /// shorter.
    private static final Duration JOINING = Duration.ofSeconds(10);
    private static final Duration CLOSING = Duration.ofSeconds(5);
    private static final int USUAL_LOCK_MS = 30_000;

    /// The properties that a `take` request must match to reuse a member.
    record Purpose(Logins.Owner owner, String address, String group, String topic, int recordsMax) {}

    record Place(int partition, long offset) {
        static Place of(PackedJob job) {
            return new Place(job.partition().partition(), job.offset());
        }
    }

    final Purpose purpose;
    /// Of the password with which the member has logged in.
    final BooleanSupplier isValid;
    private final ReaderSlots.Slot slot;
    private final Charge own;
    private final PackedJob.Packer packer;
    private final ShareWorker<PackedJob> worker;
    private final Set<Place> held = new HashSet<>();
    /// The `take` request that is waiting for records, or null.
    private ProxyCall taking;

    QueueMember(ProxyCall call, Purpose purpose, ReaderSlots slots, Runnable beforeWait) {
        this.purpose = purpose;
        this.isValid = call.caller().isValid();
        Map<String, String> settings = call.consumerSettings(Map.of("group.id", purpose.group,
                "max.poll.records", "" + purpose.recordsMax, "share.acquire.mode", "record_limit",
                "fetch.max.bytes", "1048576", "allow.auto.create.topics", "false"));
        slot = slots.take(purpose.owner.user());
        own = call.http().memory().open(ServiceMemory.Use.CONSUMERS);
        packer = new PackedJob.Packer(call.http().memory());
        try {
            if (!own.tryAdd(RecordReader.CONSUMER_BYTES)) throw ServiceMemory.busy();
            worker = new ShareWorker<>(settings, packer, () -> {
                beforeWait.run();
                packer.checkAdmitted();
                if (taking != null) taking.checkCallerWaits();
            });
        } catch (RuntimeException | Error e) {
            own.close();
            slot.close();
            throw e;
        }
        worker.subscribe(List.of(purpose.topic));
    }

    /// Acquires records, which can be decompressed until [#forgetContent] is called. It throws if the HTTP client has
    /// disconnected, because each acquired record would waste a delivery attempt.
    List<PackedJob> take(ProxyCall call, Duration timeout) {
        assert held.isEmpty() : held;
        packer.checkRoom();
        call.checkCallerWaits();
        taking = call;
        try {
            return hold(call.http().withPresentToken(() -> worker.pollOnce(timeout, JOINING)));
        } finally {
            taking = null;
        }
    }

    private List<PackedJob> hold(Map<TopicPartition, List<PackedJob>> polled) {
        List<PackedJob> jobs = polled.values().stream().flatMap(List::stream).toList();
        for (PackedJob each : jobs) held.add(Place.of(each));
        return jobs;
    }

    void forgetContent() {
        packer.release();
    }

    /// Gives back jobs that the caller has not been sent.
    void release(List<PackedJob> jobs) {
        if (!jobs.isEmpty()) commit(jobs.stream().collect(toMap(Place::of, _ -> AcknowledgeType.RELEASE)));
    }

    /// The records that are not acknowledged yet.
    Set<Place> held() {
        return Set.copyOf(held);
    }

    int lockMs() {
        return worker.lockMs().orElse(USUAL_LOCK_MS);
    }

    /// Returns when the brokers have stored the acknowledgements.
    void acknowledge(ProxyCall call, Map<Place, AcknowledgeType> actions) {
        commit(actions);
        // The share consumer returns renewed records from its next poll, after which they can be acknowledged again.
        if (actions.containsValue(AcknowledgeType.RENEW)) {
            hold(call.http().withPresentToken(() -> worker.poll(Duration.ZERO)));
        }
    }

    private void commit(Map<Place, AcknowledgeType> actions) {
        actions.forEach((place, action) -> {
            boolean isKnown = worker.acknowledge(new TopicPartition(purpose.topic, place.partition), place.offset,
                    true, action.id);
            assert isKnown : place;
            held.remove(place);
        });
        Refused failure = worker.commit(ANSWER).values().stream().filter(Objects::nonNull).findFirst().orElse(null);
        if (failure != null) throw failure;
    }

    /// Releases the records that it still holds.
    void close() {
        try (slot; own; packer) {
            worker.close(CLOSING);
        }
    }
}
