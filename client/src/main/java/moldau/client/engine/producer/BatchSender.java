package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import moldau.base.Loop;
import moldau.base.settings.Settings;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ProducerSettings;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.net.Backoff;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Response;

/// The sending of what a producer has [Accumulator].
///
/// Callers add under the lock; the loop takes whole batches out under it, compresses and sends
/// them. With idempotence (KIP-98) each partition's batches are numbered when they first leave, and
/// one that must be sent again goes alone and before all others of its partition, so the order
/// holds. Where a number was lost for good, a new producer id is asked for once nothing is under
/// way, and what still waits is numbered anew.
public final class BatchSender {
    private static final short WITHOUT_IDS_MAX = 12;
    /// Brokers answer sooner, unless something is wrong.
    private static final long USUAL_NANOS = 2_000_000_000L;

    private final Links links;
    private final Leaders leaders;
    private final SendLimits limits;
    private final Backoff backoff;
    private final TopicsInUse inUse;

    private final Object lock = new Object();
    private final Accumulator gathered;
    private final ProducerIdentity identity = new ProducerIdentity();
    /// Null for a producer without a `transactional.id`.
    private final TransactionRequests transactions;
    /// Requests that are not answered, by broker.
    private final Map<Integer, Integer> underWay = new HashMap<>();
    private int flushing;
    /// Whether nobody gains if batches wait to be filled.
    private boolean isHurried;
    private boolean wakePosted;
    private RuntimeException broken;

    private boolean pictureAsked;
    private int pictureFailures;
    private int idFailures;
    private Loop.Timer timer;
    private long timerNanos;

    public BatchSender(Links links, Leaders leaders, Settings settings) {
        this.links = links;
        this.leaders = leaders;
        this.limits = SendLimits.of(settings);
        this.transactions = settings.find(ProducerSettings.TRANSACTIONAL_ID).isPresent()
                ? new TransactionRequests(links, settings) : null;
        this.backoff = links.patience().retry();
        this.inUse = new TopicsInUse(links, leaders, settings);
        this.gathered = new Accumulator(limits,
                new Partitioning(settings, links.random(), this::nowNanos), this::nowNanos);
        if (transactions == null) return;
        if (!limits.idempotent()) {
            throw new IllegalArgumentException("transactional.id needs acks=all, retries above 0, and"
                    + " max.in.flight.requests.per.connection of at most 5");
        }
        broken = new IllegalStateException("initTransactions() comes first");
    }

    /// What is known of a topic; blocks until something is.
    public Leaders.Topic topic(String name) {
        Leaders.Topic known = leaders.topic(name);
        if (known != null && known.error() == Errors.NONE) return known;
        long deadlineMs = links.nowMs() + limits.blockMs();
        for (int tries = 1; ; tries++) {
            links.await(leaders.refresh(List.of(name)), deadlineMs);
            known = leaders.topic(name);
            if (known != null && known.error() == Errors.NONE && known.partitions() > 0) {
                inUse.use(name);
                return known;
            }
            short error = known == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : known.error();
            boolean again = error == Errors.NONE || Errors.retriable(error);
            long pauseMs = backoff.ms(tries, links.random());
            if (!again || links.nowMs() + pauseMs >= deadlineMs) {
                throw new Refused(error, "topic " + name, null);
            }
            pause(pauseMs);
        }
    }

    /// Partitions may have been added just now.
    private Leaders.Topic lookAgain(Leaders.Topic known) {
        links.await(leaders.look(List.of(known.name())), links.nowMs() + limits.blockMs());
        return topic(known.name());
    }

    private static void pause(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            throw Unreachable.interrupted();
        }
    }

    public CompletableFuture<Sent> send(Event event) {
        var awaited = new FutureReceipt();
        send(event, awaited);
        return awaited.sent();
    }

    public void send(Event event, Receipt receipt) {
        long size = BatchBuilder.sizeMaxOf(event.key(), event.value(), event.headers());
        Leaders.Topic topic;
        try {
            if (size > limits.requestBytes()) throw tooLarge(event.topic(), size);
            topic = topic(event.topic());
            if (event.partition() >= topic.partitions()) topic = lookAgain(topic);
            if (event.partition() >= topic.partitions()) {
                throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        event.topic() + "-" + event.partition(), "the topic has "
                        + topic.partitions() + " partitions");
            }
        } catch (Refused | Unreachable e) {
            receipt.refused(e);
            return;
        }
        long timestampMs = event.timestampMs() == Event.NOW ? links.wallMs() : event.timestampMs();
        RuntimeException refusal;
        synchronized (lock) {
            refusal = isRoomFor(size) ? null : roomFor(size);
            if (refusal == null) {
                var added = gathered.add(event, topic, timestampMs, (int) size, receipt);
                if (added != Accumulator.Added.JOINS) {
                    inUse.use(event.topic());
                    if (added == Accumulator.Added.FILLS || !looksInTime()) wake();
                }
            }
        }
        if (refusal != null) receipt.refused(refusal);
    }

    /// Whether the loop looks again anyway before a batch that begins now has waited for `linger.ms`.
    private boolean looksInTime() {
        long nowNanos = nowNanos();
        return timer != null && timerNanos - nowNanos > 0
                && timerNanos - nowNanos <= limits.lingerNanos() && flushing == 0;
    }

    private boolean isRoomFor(long size) {
        return broken == null && !gathered.isFullFor(size);
    }

    private Refused tooLarge(String topic, long size) {
        return new Refused(Errors.RECORD_LIST_TOO_LARGE, "topic " + topic, "a record of " + size
                + " bytes is larger than max.request.size, " + limits.requestBytes());
    }

    /// Waits while too much is held. @return why there will be no room, or null
    private RuntimeException roomFor(long size) {
        long deadlineMs = links.nowMs() + limits.blockMs();
        while (broken == null && !isRoomFor(size)) {
            long leftMs = deadlineMs - links.nowMs();
            if (leftMs <= 0) {
                return new Unreachable("no room for a record within " + limits.blockMs()
                        + " ms: buffer.memory of " + limits.bufferBytes() + " bytes is full");
            }
            wake();
            try {
                lock.wait(leftMs);
            } catch (InterruptedException e) {
                return Unreachable.interrupted();
            }
        }
        return broken;
    }

    private long nowNanos() {
        return links.nowNanos();
    }

    /// Has the loop look for batches to send. Under the lock.
    private void wake() {
        if (wakePosted) return;
        wakePosted = true;
        links.loop().insist(this::turn);
    }

    private void turn() {
        List<Leaving> leaving = new ArrayList<>();
        List<ProducerBatch> late = new ArrayList<>();
        synchronized (lock) {
            wakePosted = false;
            take(leaving, late);
        }
        for (ProducerBatch each : late) {
            String why = reason(each);
            each.fail(new Refused(Errors.REQUEST_TIMED_OUT, each.lane.toString(), each.count()
                    + " records were not sent within delivery.timeout.ms" + (why.isEmpty() ? "" : ": " + why)));
        }
        if (transactions != null && !late.isEmpty()) {
            breakDown(new Refused(Errors.REQUEST_TIMED_OUT, "transactional id " + transactions.id(),
                    "records were not sent within delivery.timeout.ms"));
        }
        for (Leaving each : leaving) post(each);
    }

    /// Why the records that have waited longest are not written yet; empty if none wait.
    public String waitingFor() {
        synchronized (lock) {
            return gathered.isEmpty() ? "" : reason(gathered.alive().getFirst());
        }
    }

    /// Empty while nothing is wrong.
    private String reason(ProducerBatch batch) {
        if (batch.failure != null) return batch.failure.getMessage();
        Leaders.Topic topic = leaders.topic(batch.lane.topic());
        if (topic == null) return "nothing is known of topic " + batch.lane.topic();
        int leader = topic.leader(batch.lane.partition());
        if (leader == Leaders.NOBODY) return batch.lane + " has no leader";
        // Whoever sends much always has something under way.
        if (nowNanos() - batch.bornNanos < USUAL_NANOS) return "";
        return batch.lane + " waits for broker " + leader + " at " + leaders.endpoint(leader);
    }

    /// A request's worth of batches for one broker.
    private record Leaving(int broker, List<ProducerBatch> batches) {}

    /// Takes out what may leave now, and sets the timer for what may leave later.
    private void take(List<Leaving> leaving, List<ProducerBatch> late) {
        long nowNanos = nowNanos();
        long nextNanos = Long.MAX_VALUE;
        boolean known = !limits.idempotent() || haveId();
        var byBroker = new LinkedHashMap<Integer, List<ProducerBatch>>();
        var sizes = new HashMap<Integer, Long>();
        List<String> unknown = new ArrayList<>();
        List<TopicPartition> joining = new ArrayList<>();
        boolean pressed = flushing > 0 || isHurried || gathered.isPressed();
        isHurried = false;
        for (var ofTopic : gathered.lanes()) {
            Leaders.Topic topic = leaders.topic(ofTopic.getKey());
            for (BatchQueue lane : ofTopic.getValue().values()) {
                if (lane.isIdle()) continue;
                nextNanos = Math.min(nextNanos, lane.tend(
                        nowNanos, pressed ? 0 : limits.lingerNanos(), limits.deliveryNanos(), late));
                ProducerBatch first = lane.ready.peekFirst();
                if (first == null) continue;
                nextNanos = Math.min(nextNanos, first.bornNanos + limits.deliveryNanos() - nowNanos);
                if (!lane.mayLeave(nowNanos)) {
                    long waitNanos = first.notBeforeNanos - nowNanos;
                    if (waitNanos > 0) nextNanos = Math.min(nextNanos, waitNanos);
                    continue;
                }
                if (transactions != null && !transactions.admits(lane.at())) {
                    joining.add(lane.at());
                    continue;
                }
                int leader = topic == null ? Leaders.NOBODY : topic.leader(lane.partition());
                if (leader == Leaders.NOBODY || leaders.endpoint(leader) == null) {
                    if (!unknown.contains(lane.topic())) unknown.add(lane.topic());
                } else if ((known || first.isUncertain && identity.isLost())
                        && underWay.getOrDefault(leader, 0) < limits.underWayMax()) {
                    long size = sizes.getOrDefault(leader, 0L);
                    long more = first.isBuilt() ? first.bytes().remaining() : first.plainSize();
                    if (size > 0 && size + more > limits.requestBytes()) continue;
                    sizes.put(leader, size + more);
                    byBroker.computeIfAbsent(leader, _ -> new ArrayList<>()).add(first);
                    depart(lane, first);
                }
            }
        }
        if (!joining.isEmpty()) join(joining);
        for (ProducerBatch each : late) {
            if (each.hasSequence()) identity.lose();
            forget(each);
        }
        byBroker.forEach((broker, batches) -> {
            underWay.merge(broker, 1, Integer::sum);
            leaving.add(new Leaving(broker, batches));
        });
        // What did not fit the request goes with the next one, at once.
        if (!leaving.isEmpty()) wake();
        if (!unknown.isEmpty()) askPicture(unknown);
        setTimer(nextNanos, nowNanos);
    }

    /// Has partitions take part in the transaction. Their batches leave then.
    private void join(List<TopicPartition> partitions) {
        CompletableFuture<Void> answer = transactions.add(partitions);
        if (answer == null) return;
        int turn = transactions.turn();
        answer.whenComplete((_, thrown) -> {
            Throwable why = thrown instanceof CompletionException wrapped ? wrapped.getCause() : thrown;
            long againMs = why == null ? 0 : transactions.againMs(why);
            if (why == null) joined(partitions, turn);
            else if (againMs < 0) breakDown(why instanceof RuntimeException e ? e : new IllegalStateException(why));
            else links.loop().at(nowNanos() + againMs * 1_000_000, () -> joined(List.of(), turn));
        });
    }

    private void joined(List<TopicPartition> partitions, int turn) {
        synchronized (lock) {
            transactions.answered(partitions, turn);
            wake();
        }
    }

    private void forget(ProducerBatch batch) {
        gathered.forget(batch);
        lock.notifyAll();
    }

    private void depart(BatchQueue lane, ProducerBatch batch) {
        lane.ready.pollFirst();
        lane.underWay++;
        if (transactions != null) transactions.include(lane.at());
        if (limits.idempotent()) identity.number(lane, batch);
        batch.isUncertain = batch.hasSequence();
        batch.tries++;
    }

    private void setTimer(long inNanos, long nowNanos) {
        if (inNanos == Long.MAX_VALUE) return;
        long atNanos = nowNanos + Math.max(inNanos, 100_000);
        if (timer != null) {
            if (timerNanos - nowNanos > 0 && timerNanos - atNanos <= 0) return;
            timer.cancel();
        }
        timerNanos = atNanos;
        timer = links.loop().at(atNanos, this::turn);
    }

    /// Whether batches can be numbered; asks for what is missing.
    private boolean haveId() {
        // A number that was lost cannot be made good within a transaction: it is aborted.
        if (transactions != null) return !identity.isLost();
        if (identity.isKnown(gathered)) return true;
        if (!gathered.isEmpty() && identity.wantsAsking()) {
            var request = InitProducerIdRequest.DEFAULT.withTransactionTimeoutMs(Integer.MAX_VALUE);
            links.askSomebody(request, leaders.endpoints()).whenComplete(this::idCame);
        }
        return false;
    }

    private void idCame(Response response, Throwable failure) {
        if (failure == null) {
            var answer = (InitProducerIdResponse) response;
            if (answer.errorCode() == Errors.NONE) {
                idFailures = 0;
                synchronized (lock) {
                    identity.become(answer.producerId(), answer.producerEpoch());
                    wake();
                }
                return;
            }
            if (!Errors.retriable(answer.errorCode())) {
                breakDown(new Refused(answer.errorCode(), "producer id", null));
                return;
            }
        } else if (!(failure instanceof Unreachable)) {
            breakDown(failure instanceof RuntimeException e ? e : new IllegalStateException(failure));
            return;
        }
        links.loop().at(nowNanos() + backoff.nanos(++idFailures, links.random()), this::askIdAgain);
    }

    private void askIdAgain() {
        synchronized (lock) {
            identity.askAgain();
            wake();
        }
    }

    /// Nothing can be sent any more.
    private void breakDown(RuntimeException why) {
        List<ProducerBatch> all;
        synchronized (lock) {
            broken = why;
            all = gathered.clear();
            lock.notifyAll();
        }
        for (ProducerBatch each : all) each.fail(why);
    }

    /// Asks who leads, at most once per backoff.
    private void askPicture(List<String> topics) {
        if (pictureAsked) return;
        pictureAsked = true;
        leaders.refresh(topics).whenComplete((_, failure) -> {
            pictureFailures = failure == null ? 1 : pictureFailures + 1;
            links.loop().at(nowNanos() + backoff.nanos(pictureFailures, links.random()), () -> {
                synchronized (lock) {
                    pictureAsked = false;
                    wake();
                }
            });
        });
    }

    /// Builds and sends. On the loop, without the lock: nobody else touches a batch that left.
    private void post(Leaving leaving) {
        var topics = new LinkedHashMap<String, List<ProduceRequest.Partition>>();
        for (ProducerBatch batch : leaving.batches) {
            if (!batch.isBuilt()) free(batch.build(head(batch)));
            topics.computeIfAbsent(batch.lane.topic(), _ -> new ArrayList<>())
                    .add(new ProduceRequest.Partition(batch.lane.partition(), batch.bytes()));
        }
        boolean haveIds = true;
        var rows = new ArrayList<ProduceRequest.Topic>();
        for (var each : topics.entrySet()) {
            Leaders.Topic topic = leaders.topic(each.getKey());
            haveIds &= !topic.id().isZero();
            rows.add(new ProduceRequest.Topic(topic.name(), topic.id(), each.getValue()));
        }
        short versionMax = haveIds ? Short.MAX_VALUE : WITHOUT_IDS_MAX;
        if (transactions != null) versionMax = (short) Math.min(versionMax, transactions.produceMax());
        var request = ProduceRequest.DEFAULT.withTransactionalId(transactions == null ? null : transactions.id())
                .withAcks(limits.acks()).withTimeoutMs(limits.requestTimeoutMs()).withTopicData(rows);
        links.ask(leaders.endpoint(leaving.broker), request, versionMax)
                .whenComplete((response, failure) -> answered(leaving, response, failure));
    }

    private Head head(ProducerBatch batch) {
        Head head = Head.DEFAULT.withCompression(limits.compression())
                .withTransactional(transactions != null);
        return limits.idempotent() ? identity.head(head, batch) : head;
    }

    private void free(BatchBuilder builder) {
        synchronized (lock) {
            if (gathered.keep(builder)) return;
        }
        builder.close();
    }

    private void answered(Leaving leaving, Response response, Throwable failure) {
        var outcomes = new ArrayList<BatchOutcome>();
        var answer = (ProduceResponse) response;
        for (ProducerBatch batch : leaving.batches) {
            outcomes.add(failure != null ? BatchOutcome.failed(batch, failure)
                    : BatchOutcome.of(batch, answer, leaders::nameOf));
        }
        var finished = new ArrayList<BatchOutcome>();
        synchronized (lock) {
            underWay.merge(leaving.broker, -1, Integer::sum);
            boolean moved = false;
            for (BatchOutcome each : outcomes) {
                each.batch().lane.underWay--;
                if (gathered.isAlive(each.batch())) {
                    if (settle(each)) finished.add(each);
                    else moved = true;
                }
            }
            if (moved) askPicture(topicsOf(leaving));
            wake();
        }
        for (BatchOutcome each : finished) {
            each.tell();
            // The others of the transaction must not be read without it.
            if (transactions != null && each.failure() != null) breakDown(each.failure());
        }
    }

    private static List<String> topicsOf(Leaving leaving) {
        var topics = new ArrayList<String>();
        for (ProducerBatch each : leaving.batches) {
            if (!topics.contains(each.lane.topic())) topics.add(each.lane.topic());
        }
        return topics;
    }

    /// @return whether it is over; else the batch waits to be sent again
    private boolean settle(BatchOutcome outcome) {
        ProducerBatch batch = outcome.batch();
        if (outcome.failure() == null) {
            batch.lane.isBegun |= batch.hasSequence();
            forget(batch);
            return true;
        }
        if (isTooLarge(outcome.error()) && batch.count() > 1) {
            gathered.split(batch);
            return false;
        }
        boolean again = Errors.retriable(outcome.error());
        if (outcome.error() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
                || outcome.error() == Errors.UNKNOWN_PRODUCER_ID) {
            // Behind another that failed, it only has to wait for that one. Else a number is lost.
            boolean first = batch.lane.ready.isEmpty() || batch.lane.ready.peekFirst().tries == 0;
            boolean loses = first && batch.lane.underWay == 0;
            // An earlier try may have written it: a broker that started anew knows a producer's last batch
            // alone, and takes older ones for out of order. With a new number it would be there twice.
            boolean mayBeThere = batch.tries > 1 && outcome.error() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            if (!mayBeThere) batch.isUncertain = false;
            if (loses && !mayBeThere) identity.lose();
            again = limits.idempotent() && !(loses && mayBeThere)
                    && (transactions == null || !identity.isLost());
        }
        batch.failure = outcome.failure();
        boolean late = batch.bornNanos + limits.deliveryNanos() - nowNanos() <= 0;
        if (again && !late && batch.tries <= limits.retries()) {
            batch.notBeforeNanos = nowNanos() + backoff.nanos(batch.tries, links.random());
            batch.lane.again(batch);
            return false;
        }
        if (batch.hasSequence()) identity.lose();
        forget(batch);
        return true;
    }

    /// The topic or its segments take less than `batch.size`: nothing of the batch was written.
    private static boolean isTooLarge(short error) {
        return error == Errors.MESSAGE_TOO_LARGE || error == Errors.RECORD_LIST_TOO_LARGE;
    }

    private TransactionRequests transactions() {
        if (transactions != null) return transactions;
        throw new IllegalStateException("a producer has transactions if transactional.id is set");
    }

    /// Begins anew with transactions: what was not committed is gone, here and in the log.
    public void initTransactions() {
        breakDown(new IllegalStateException("the transaction was given up"));
        transactions().init();
        begin();
    }

    private void begin() {
        synchronized (lock) {
            transactions.begin();
            renew();
            broken = null;
        }
    }

    /// Batches are numbered from 0 again, in the epoch that the coordinator has given. Under the lock.
    private void renew() {
        gathered.forgetNumbers();
        identity.begin(transactions.producerId(), transactions.producerEpoch());
    }

    /// Gives the transaction up, if anything is in it.
    public void abortTransaction() {
        transactions();
        synchronized (lock) {
            if (broken == null && gathered.isEmpty() && transactions.isEmpty()) return;
        }
        // Without an epoch for each transaction, what is still under way could join the next one.
        if (!transactions.hasEpoch()) {
            initTransactions();
            return;
        }
        breakDown(new IllegalStateException("the transaction was given up"));
        transactions.end(false);
        begin();
    }

    /// @throws RuntimeException why not: then the transaction can only be given up
    public void sendOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
        transactions();
        synchronized (lock) {
            if (broken != null) throw broken;
        }
        try {
            transactions.sendOffsets(offsets, group);
        } catch (Refused | Unreachable e) {
            // The records must not be committed without them.
            breakDown(e);
            throw e;
        }
    }

    /// @throws RuntimeException why a record was not written: then the transaction can only be given up
    public void commitTransaction() {
        transactions();
        flush();
        synchronized (lock) {
            if (broken != null) throw broken;
            transactions.ending();
        }
        boolean hadEpoch = transactions.hasEpoch();
        try {
            transactions.end(true);
        } catch (Refused | Unreachable e) {
            synchronized (lock) {
                transactions.goesOn();
            }
            throw e;
        }
        synchronized (lock) {
            if (hadEpoch && !transactions.isEmpty()) renew();
            transactions.forget();
            wake();
        }
    }

    public void flush() {
        flush(Long.MAX_VALUE);
    }

    public void sendNow() {
        synchronized (lock) {
            if (gathered.isEmpty()) return;
            isHurried = true;
            wake();
        }
    }

    /// @return whether all was written, or failed, in time
    private boolean flush(long timeoutMs) {
        List<ProducerBatch> waitFor;
        synchronized (lock) {
            if (gathered.isEmpty()) return true;
            flushing++;
            waitFor = gathered.alive();
            wake();
        }
        try {
            CompletableFuture<?> all = CompletableFuture.allOf(
                    waitFor.stream().map(each -> each.done).toArray(CompletableFuture[]::new));
            if (timeoutMs == Long.MAX_VALUE) all.join();
            else all.get(Math.max(0, timeoutMs), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        } finally {
            synchronized (lock) {
                flushing--;
            }
        }
    }

    /// @param timeoutMs what takes longer is given up
    public void close(long timeoutMs) {
        if (!flush(timeoutMs)) breakDown(new Unreachable("the producer was closed before this was written"));
        inUse.close();
        synchronized (lock) {
            if (broken == null) broken = new Unreachable("the producer is closed");
            gathered.closeBuilders();
        }
    }
}
