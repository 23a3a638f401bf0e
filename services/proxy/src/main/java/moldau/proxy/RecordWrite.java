package moldau.proxy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import moldau.base.failure.InputLimit;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Receipt;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.records.key.AmbiguousKey;
import moldau.records.key.KeyPartitioner;
import moldau.records.key.PlacedRecords;
import moldau.wire.batch.Header;

/// The records of one request on their way to a topic. All are collected before the first is sent, so that a request
/// with a mistake writes nothing.
final class RecordWrite {
    /// What became of one record.
    ///
    /// @param failure null if all in-sync replicas have the record
    record Result(int partition, long offset, long timestampMs, ProxyError failure) {
        static Result failed(ProxyError failure) {
            return new Result(-1, -1, -1, failure);
        }
    }

    private static final Result UNANSWERED = Result.failed(
            new ProxyError(ProxyError.UNAVAILABLE, "no broker answered in time; the record may still be written"));
    private static final Result UNSENT = Result.failed(
            new ProxyError(ProxyError.UNAVAILABLE, "the record was not sent, because earlier ones took too long"));
    private static final int CHARGE_STEP_BYTES = 16 << 10;
    /// About what a batch needs for a record besides its key and value.
    private static final int FRAME_BYTES = 8;

    private final ProxyCall call;
    private final String topic;
    private final Producer producer;
    /// Null if the request names none.
    private final KeyPartitioner partitioner;
    private int partitions;
    private final List<Event> events = new ArrayList<>();
    /// The size of the keys and values in `events`.
    private long bytes;
    /// Memory that is charged already for the next records, which saves taking the budget's lock for each.
    private long prepaidBytes;

    /// @param createsTopics whether brokers create a missing topic, so that it is worth waiting for
    RecordWrite(ProxyCall call, boolean createsTopics) {
        this.call = call;
        this.topic = call.topic();
        String name = call.http().query("partitioner", null);
        this.partitioner = name == null ? null : KeyPartitioner.named(name);
        if (name != null && partitioner == null) {
            throw new ProxyError(ProxyError.BAD_REQUEST,
                    "partitioner must be one of " + List.of(KeyPartitioner.values()));
        }
        this.producer = call.caller().producer(ProxyCaller.BATCH_BYTES);
        if (!createsTopics && !producer.knows(topic)) MetadataRoutes.topic(call);
        this.partitions = producer.partitions(topic);
    }

    /// How many records were added since the last [#send].
    int size() {
        return events.size();
    }

    void add(int partition, long timestampMs, byte[] key, byte[] value, List<Header> headers) {
        if (events.size() == InputLimit.PROXY_RECORDS.max()) {
            throw new ProxyError(ProxyError.TOO_LARGE, InputLimit.PROXY_RECORDS.refusal("the request"));
        }
        // The producer's count may be older than the topic's newest partitions.
        if (partition >= partitions) partitions = MetadataRoutes.partition(call, partition).partitionIndex() + 1;
        boolean mayOpenBatch = events.size() < Math.min(partitions, ProxyCaller.BUFFER_BYTES / ProxyCaller.BATCH_BYTES);
        int keyBytes = key == null ? 0 : key.length;
        charge(BodyLimits.BYTES_PER_RECORD + (mayOpenBatch ? ProxyCaller.BATCH_BYTES : 0) + keyBytes);
        bytes += keyBytes + (value == null ? 0 : value.length);
        events.add(new Event(topic, partition, timestampMs, key, value, headers));
    }

    private void charge(long needed) {
        if (needed > prepaidBytes) {
            long more = Math.max(needed - prepaidBytes, CHARGE_STEP_BYTES);
            call.charge().add(more);
            prepaidBytes += more;
        }
        prepaidBytes -= needed;
    }

    /// Reads headers whose values are Base64.
    ///
    /// @param nameField the field that holds a header's name
    List<Header> headers(JsonSlice array, String nameField) {
        if (array.isNull()) return List.of();
        var headers = new ArrayList<Header>();
        array.eachItem(each -> {
            charge(BodyLimits.BYTES_PER_RECORD);
            JsonSlice.Members header = each.members().only(nameField, "value");
            headers.add(Header.of(header.required(nameField).string(),
                    EmbeddedFormat.BINARY.bytes(header.get("value"))));
        });
        return headers;
    }

    /// Refuses the request if the topic would refuse one of its records after it has taken others.
    void check() {
        if (events.size() == 1 || call.caller().limits(topic, false).misfit(events) == null) return;
        // Somebody may just have raised the limit.
        if (call.caller().limits(topic, true).misfit(events) instanceof ProxyError misfit) throw misfit;
    }

    /// Sends the records in their order, and waits until each is written or has failed.
    List<Result> send() throws InterruptedException {
        List<Event> unplaced = List.copyOf(events);
        boolean isLarge = events.size() > 1 && bytes + (long) FRAME_BYTES * events.size() > ProxyCaller.BATCH_BYTES;
        events.clear();
        bytes = 0;
        // The owner of the charge may give it back now.
        prepaidBytes = 0;
        Producer sender;
        PlacedRecords placed;
        try {
            int partitionCount = producer.partitions(topic);
            sender = isLarge ? senderOfLarge(partitionCount) : producer;
            placed = PlacedRecords.of(unplaced, call.caller().placement(topic), partitioner, partitionCount,
                    copies -> call.charge().add((long) BodyLimits.BYTES_PER_RECORD * copies));
        } catch (AmbiguousKey e) {
            return Collections.nCopies(unplaced.size(), Result.failed(new ProxyError(ProxyError.INVALID,
                    e.getMessage() + "; add partitioner=java, librdkafka or sarama to the query")));
        } catch (Refused | Unreachable e) {
            ProxyError failure = Objects.requireNonNullElseGet(ProxyError.of(e), () -> new ProxyError(500, "" + e));
            return Collections.nCopies(unplaced.size(), Result.failed(failure.at("the record was not sent")));
        }
        if (placed.notice() != null) call.http().notice(placed.notice());
        var all = new ArrayList<Event>(unplaced.size());
        for (PlacedRecords.Placed each : placed.records()) {
            all.add(each.event());
            if (!each.copies().isEmpty()) all.addAll(each.copies());
        }
        Iterator<Result> results = send(sender, all).iterator();
        var ofRecords = new ArrayList<Result>(unplaced.size());
        for (PlacedRecords.Placed each : placed.records()) {
            Result result = results.next();
            for (int i = 0; i < each.copies().size(); i++) {
                Result ofCopy = results.next();
                if (result.failure == null && ofCopy.failure != null) result = ofCopy;
            }
            ofRecords.add(result);
        }
        return ofRecords;
    }

    /// Chooses the producer that makes one batch for each partition of a large request, if the topic takes them.
    ///
    /// @param partitionCount as the producer of small requests knows it
    private Producer senderOfLarge(int partitionCount) {
        if (!call.caller().limits(topic, false).takesBatchOf(ProxyCaller.LARGE_BATCH_BYTES)) return producer;
        Producer large = call.caller().producer(ProxyCaller.LARGE_BATCH_BYTES);
        // The two may learn of added partitions minutes apart, and a key must not go back and forth meanwhile.
        return large.partitions(topic) == partitionCount ? large : producer;
    }

    private static List<Result> send(Producer sender, List<Event> placed) throws InterruptedException {
        var results = new Result[placed.size()];
        var pending = new CountDownLatch(results.length);
        long endNanos = System.nanoTime() + ProxyCaller.DELIVERY.toNanos();
        for (int i = 0; i < results.length; i++) {
            var receipt = new ResultReceipt(results, i, pending);
            if (System.nanoTime() - endNanos > 0) receipt.end(UNSENT);
            else sender.send(placed.get(i), receipt);
        }
        sender.sendNow();
        pending.await(2 * ProxyCaller.DELIVERY.toSeconds(), TimeUnit.SECONDS);
        var all = new ArrayList<Result>(results.length);
        for (Result each : results) all.add(Objects.requireNonNullElse(each, UNANSWERED));
        return all;
    }

    private record ResultReceipt(Result[] results, int index, CountDownLatch pending) implements Receipt {
        @Override
        public void written(TopicPartition partition, long offset, long timestampMs) {
            end(new Result(partition.partition(), offset, timestampMs, null));
        }

        @Override
        public void refused(RuntimeException why) {
            ProxyError known = ProxyError.of(why);
            end(Result.failed(known != null ? known : new ProxyError(500, why.toString())));
        }

        void end(Result result) {
            results[index] = result;
            pending.countDown();
        }
    }
}
