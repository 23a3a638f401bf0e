package moldau.proxy;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import moldau.client.consumer.AcknowledgeType;
import moldau.http.HttpListener;
import moldau.http.RecordTooLarge;
import moldau.http.Refusal;
import moldau.proxy.JsonSlice.Members;
import moldau.proxy.QueueMember.Place;
import moldau.proxy.QueueMember.Purpose;
import moldau.records.format.JsonSpelling;
import moldau.records.json.PlainJson;

/// The routes that take and acknowledge a share group's records. Brokers lock records for one member, so each `take`
/// request borrows a member, and returns a receipt by which the acknowledgement finds that member. Only one request
/// uses a member at a time.
final class QueueRoutes implements AutoCloseable {
    private static final int RECORDS_MAX = 500;
    /// How long an idle member is kept. It is short, because the group assigns partitions to idle members too.
    private static final Duration IDLE = Duration.ofSeconds(10);

    /// @param isIdle whether the member holds no records
    private record Parked(QueueMember member, boolean isIdle, long untilNanos) {}

    private final ReaderSlots slots;
    /// The members that no request is using, by receipt and oldest first. An idle member's receipt is only a key, and
    /// acknowledges nothing.
    private final Map<String, Parked> parked = new LinkedHashMap<>();
    /// The receipts whose members a request has borrowed.
    private final Set<String> inUse = new HashSet<>();
    private volatile boolean isClosed;

    QueueRoutes(ReaderSlots slots) {
        this.slots = slots;
    }

    void addTo(ProxyRouter router) {
        router.add("POST", "/queues/{group}/take", this::take);
        for (AcknowledgeType each : AcknowledgeType.values()) {
            String action = each == AcknowledgeType.ACCEPT ? "acknowledge" : each.name().toLowerCase(Locale.ROOT);
            router.add("POST", "/queues/{group}/" + action, call -> acknowledge(call, each));
        }
    }

    private void take(ProxyCall call) throws IOException {
        call.bytes();
        String topic = call.http().query("topic", "");
        if (topic.isEmpty()) throw new ProxyError(ProxyError.BAD_REQUEST, "name the topic with ?topic=");
        var purpose = new Purpose(call.caller().owner(), call.address(), call.http().part("group"), topic,
                (int) call.http().number("limit", 1, 1, RECORDS_MAX));
        Duration timeout = call.timeout(10_000);
        EmbeddedFormat format = RecordJson.queriedFormat(call);
        QueueMember member = borrowIdle(purpose);
        if (member == null) {
            MetadataRoutes.topic(call, topic);
            member = new QueueMember(call, purpose, slots, this::checkOpen);
        }
        OutputStream out;
        List<PackedJob> jobs;
        try {
            jobs = member.take(call, timeout);
            out = new BufferedOutputStream(call.http().stream(ProxyCall.JSON), ProxyCall.READ_BYTES);
            int written = write(call, jobs, format, out);
            member.forgetContent();
            member.release(jobs.subList(written, jobs.size()));
        } catch (IOException | RuntimeException | Error e) {
            member.close();
            throw e;
        }
        String receipt = HttpListener.random();
        String end = jobs.isEmpty() ? "" : ",\"receipt\":\"" + receipt + "\",\"lock_ms\":" + member.lockMs();
        // The member is registered first, because the client's acknowledgement can arrive before the write returns.
        park(receipt, member);
        try (out) {
            out.write((end + "}\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            Parked unsent = remove(receipt);
            if (unsent != null) unsent.member.close();
            throw e;
        }
    }

    /// Writes the response up to its receipt, and decompresses one record at a time. It stops at a record for which no
    /// memory is free now, because a worker might acknowledge a record sent without content along with the rest.
    ///
    /// @return how many records were written
    private static int write(ProxyCall call, List<PackedJob> jobs, EmbeddedFormat format, OutputStream out)
            throws IOException {
        out.write("{\"records\":[".getBytes(StandardCharsets.UTF_8));
        int count = 0;
        try (var unpacker = new PackedJob.Unpacker(call.http().memory())) {
            var json = new RecordJson(call, format, JsonSpelling.PLAIN, unpacker::need);
            for (; count < jobs.size(); count++) {
                byte[] job = json(jobs.get(count), unpacker, json);
                if (count > 0) out.write(',');
                out.write(job);
            }
        } catch (Refusal busy) {
            if (count == 0) throw busy;
        }
        out.write(']');
        return count;
    }

    /// Returns a record's JSON. A record that is too large gets an error instead of its content, because failing the
    /// request would cost the other records a delivery attempt.
    private static byte[] json(PackedJob job, PackedJob.Unpacker unpacker, RecordJson json) {
        try {
            return json.ofJob(unpacker.record(job), job.deliveries());
        } catch (RecordTooLarge e) {
            return RecordJson.withoutContent(job.partition(), job.offset(), job.timestampMs(), job.deliveries(),
                    e.getMessage());
        }
    }

    private void checkOpen() {
        if (isClosed) throw new ProxyError(ProxyError.UNAVAILABLE, "the node is shutting down");
    }

    /// Borrows the member that has been idle longest, so that the partitions of all members are read in turn.
    private synchronized QueueMember borrowIdle(Purpose purpose) {
        for (var each : parked.entrySet()) {
            Parked found = each.getValue();
            if (found.isIdle && found.member.purpose.equals(purpose)) return remove(each.getKey()).member;
        }
        return null;
    }

    private void acknowledge(ProxyCall call, AcknowledgeType action) throws IOException, InterruptedException {
        Members body = call.members();
        String receipt = body.required("receipt").string();
        QueueMember member = borrow(call, receipt);
        int remaining;
        try {
            remaining = acknowledge(call, member, receipt, body, action);
        } finally {
            endUse(receipt);
        }
        call.reply(PlainJson.object("remaining", remaining));
    }

    /// @return how many records the receipt still holds
    private int acknowledge(ProxyCall call, QueueMember member, String receipt, Members body, AcknowledgeType action) {
        var actions = new HashMap<Place, AcknowledgeType>();
        try {
            for (Place each : places(body, member.held(), action)) actions.put(each, action);
        } catch (RuntimeException | Error e) {
            park(receipt, member);
            throw e;
        }
        try {
            member.acknowledge(call, actions);
        } catch (RuntimeException | Error e) {
            member.close();
            throw e;
        }
        int remaining = member.held().size();
        park(receipt, member);
        return remaining;
    }

    private static List<Place> places(Members body, Set<Place> held, AcknowledgeType action) {
        for (String name : body.all().keySet()) {
            // A misspelled field must not acknowledge more than the caller meant.
            if (name.equals("receipt") || name.equals("records") || name.equals("lock_ms")) continue;
            throw new ProxyError(ProxyError.INVALID, "the body may have the fields receipt and records, not " + name);
        }
        if (!body.has("records")) return List.copyOf(held);
        var places = new HashSet<Place>();
        body.get("records").eachItem(each -> {
            Members record = each.members();
            var place = new Place((int) record.requiredNumber("partition", Integer.MAX_VALUE),
                    record.requiredNumber("offset", Long.MAX_VALUE));
            if (!held.contains(place)) {
                throw new ProxyError(ProxyError.CONFLICT, "the receipt does not hold offset " + place.offset()
                        + " of partition " + place.partition());
            }
            places.add(place);
        });
        if (action == AcknowledgeType.RENEW && !places.equals(held)) {
            throw new ProxyError(ProxyError.INVALID, "a renewal applies to all records of the receipt");
        }
        return List.copyOf(places);
    }

    /// Waits while another request with the same receipt has the member.
    private synchronized QueueMember borrow(ProxyCall call, String receipt) throws InterruptedException {
        while (inUse.contains(receipt)) wait();
        Parked found = parked.get(receipt);
        Purpose purpose = found == null || found.isIdle ? null : found.member.purpose;
        if (purpose == null || !purpose.owner().equals(call.caller().owner()) || !call.mayActFor(purpose.address())
                || !purpose.group().equals(call.http().part("group"))) {
            throw new ProxyError(ProxyError.NOT_FOUND, "this node holds no records for that receipt: they were"
                    + " acknowledged, or their lock has expired and they will be delivered again");
        }
        inUse.add(receipt);
        return remove(receipt).member;
    }

    private synchronized void endUse(String receipt) {
        inUse.remove(receipt);
        notifyAll();
    }

    private synchronized Parked remove(String receipt) {
        return parked.remove(receipt);
    }

    private void park(String receipt, QueueMember member) {
        boolean isIdle = member.held().isEmpty();
        long untilNanos = System.nanoTime() + (isIdle ? IDLE : Duration.ofMillis(member.lockMs())).toNanos();
        synchronized (this) {
            if (!isClosed) {
                parked.put(receipt, new Parked(member, isIdle, untilNanos));
                return;
            }
        }
        member.close();
    }

    void closeIdle() {
        closeIf(each -> System.nanoTime() - each.untilNanos > 0 || !each.member.isValid.getAsBoolean());
    }

    private void closeIf(Predicate<Parked> isDue) {
        var due = new ArrayList<Parked>();
        synchronized (this) {
            parked.values().removeIf(each -> isDue.test(each) && due.add(each));
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Parked each : due) threads.execute(each.member::close);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        closeIf(_ -> true);
    }
}
