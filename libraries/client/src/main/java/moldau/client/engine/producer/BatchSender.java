package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.producer.ProduceRequests.Leaving;
import moldau.client.net.BrokerRole;
import moldau.client.net.ClientEvent;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.client.net.SearchPace;
import moldau.wire.Errors;

/// The loop's side of a producer: which batches leave when, and who hears what became of them.
///
/// Callers add to the [Accumulator] under its monitor; the loop takes whole batches out under it, and compresses and
/// sends them without. With idempotence (KIP-98) each partition's batches are numbered when they first leave, and
/// one that must be sent again goes alone and before all others of its partition, so the order
/// holds. Where a number was lost for good, a new producer id is asked for once nothing is under
/// way, and what still waits is numbered anew.
final class BatchSender {
    /// Brokers answer sooner, unless something is wrong.
    private static final long USUAL_NANOS = 2_000_000_000L;

    final SenderAlarm alarm;
    /// Null for a producer without a `transactional.id`.
    final TransactionDriver transactions;
    private final Links links;
    private final Leaders leaders;
    private final SendLimits limits;
    private final Accumulator gathered;
    private final SendObserver observer;
    private final ProducerIdentity identity = new ProducerIdentity();
    private final ProducerIdRequests ids;
    private final ProduceRequests requests;
    private final BatchSettlement settlement;
    /// Requests that are not answered, by broker.
    private final Map<Integer, List<Leaving>> underWay = new HashMap<>();
    private final SearchPace pace;
    private boolean pictureAsked;
    private int pictureFailures;

    /// @param machine null for a producer without a `transactional.id`
    BatchSender(Links links, Leaders leaders, SendLimits limits, Accumulator gathered, TransactionMachine machine,
            SendObserver observer) {
        this.links = links;
        this.leaders = leaders;
        this.limits = limits;
        this.gathered = gathered;
        this.observer = observer;
        this.pace = new SearchPace(links);
        this.alarm = new SenderAlarm(links.loop(), this::turn);
        this.ids = new ProducerIdRequests(links, leaders, gathered, identity, alarm);
        this.requests = new ProduceRequests(links, leaders, limits, identity, observer);
        this.settlement = new BatchSettlement(links, limits, gathered, identity, observer);
        identity.transactionalId = limits.transactionalId();
        this.transactions = machine == null ? null : new TransactionDriver(machine, links,
                new TransactionRequests(links, leaders, identity, limits.transactionTimeoutMs()),
                gathered, identity, alarm, limits.blockMs());
    }

    private void turn() {
        List<Runnable> afterwards = new ArrayList<>();
        List<Leaving> leaving;
        List<BatchOutcome> finished;
        synchronized (gathered) {
            if (links.failure().hasHappened()) return;
            alarm.awake();
            // Before: what is to be dropped must not leave. After: what has to wait for the coordinator is known.
            if (transactions != null) transactions.advance(afterwards);
            leaving = take();
            if (transactions != null) transactions.advance(afterwards);
            finished = gathered.takeFinished();
        }
        for (Leaving each : leaving) {
            requests.send(each, role(each)).thenAccept(outcomes -> answered(each, outcomes))
                    .exceptionally(alarm::raise);
        }
        tell(finished);
        afterwards.forEach(Runnable::run);
    }

    /// A leader that has been replaced may have stored and replicated a batch before it fell silent. Only an idempotent
    /// producer can send that batch again without a duplicate, so any other waits for the answer or the timeout.
    private BrokerRole role(Leaving leaving) {
        BrokerRole role = leaders.role(leaving.at(), _ -> hasMoved(leaving));
        return limits.idempotent() ? role : role.unrepeatable();
    }

    /// Without sequences, a request that is given up alone would fall behind the later ones.
    private boolean hasMoved(Leaving leaving) {
        Predicate<ProducerBatch> isElsewhere = each -> !leaders.isLedAt(each.lane.at(), leaving.at());
        synchronized (gathered) {
            alarm.wake();
            return limits.idempotent() ? leaving.batches().stream().anyMatch(isElsewhere)
                    : underWayTo(leaving.broker()).stream().allMatch(it -> it.batches().stream().allMatch(isElsewhere));
        }
    }

    /// Without the lock: what follows is the program's.
    void tell(List<BatchOutcome> finished) {
        for (BatchOutcome each : finished) {
            if (each.failure() != null) observer.failed(each.batch().lane.topic(), each.batch().count());
            if (each.failure() instanceof Refused || each.failure() instanceof Unreachable) {
                log(ClientEvent.SEND_FAILED, each, "has failed for good");
            }
            each.tell(links.failure());
        }
    }

    /// Without the lock, because the program's logger may send its lines through a producer.
    private void log(ClientEvent event, BatchOutcome outcome, String fate) {
        BatchQueue lane = outcome.batch().lane;
        links.log().tell(event, List.of(lane.topic(), outcome.error()),
                "A batch for " + lane + " " + fate + ": " + outcome.failure().getMessage());
    }

    /// Takes out what may leave now, and sets the timer for what may leave later.
    private List<Leaving> take() {
        long nowNanos = links.nowNanos();
        boolean mayNumber = !limits.idempotent() || transactions != null || ids.haveId();
        boolean isCommitting = transactions != null && transactions.machine.isCommitting();
        long lingerNanos = gathered.takeHurry() || isCommitting ? 0 : limits.lingerNanos();
        var departures = new Departures(nowNanos);
        List<ProducerBatch> late = new ArrayList<>();
        long nextNanos = tendHeld(nowNanos, late);
        for (var ofTopic : gathered.busyLanes()) {
            Leaders.Topic topic = leaders.topic(ofTopic.getKey());
            for (BatchQueue lane : ofTopic.getValue().values()) {
                lane.sealIfFull(limits);
                nextNanos = Math.min(nextNanos, lane.tend(nowNanos, lingerNanos, limits.deliveryNanos(), late));
                ProducerBatch first = lane.ready.peekFirst();
                if (first == null) continue;
                nextNanos = Math.min(nextNanos, first.bornNanos + limits.deliveryNanos() - nowNanos);
                if (first.notBeforeNanos - nowNanos > 0) departures.searchDuringBackoff(first);
                if (!lane.mayLeave(nowNanos)) {
                    long waitNanos = first.notBeforeNanos - nowNanos;
                    if (waitNanos > 0) nextNanos = Math.min(nextNanos, waitNanos);
                } else if (transactions == null || transactions.machine.mayWrite(lane.at())) {
                    departures.offer(first, topic, mayNumber || first.isUncertain && identity.isLost());
                }
            }
        }
        for (ProducerBatch each : late) finish(late(each));
        // What did not fit the request goes with the next one, at once.
        if (!departures.byBroker.isEmpty()) alarm.wake();
        if (!departures.leaderless.isEmpty()) askPicture(departures.leaderless);
        alarm.set(nextNanos, nowNanos);
        for (Leaving each : departures.byBroker.values()) underWayTo(each.broker()).add(each);
        return List.copyOf(departures.byBroker.values());
    }

    private List<Leaving> underWayTo(int broker) {
        return underWay.computeIfAbsent(broker, _ -> new ArrayList<>());
    }

    /// While a broker has us wait its requests do not time out, so their batches are held to `delivery.timeout.ms`
    /// here. Such a batch may still be written, as any that was not answered.
    ///
    /// @return in how long the next of them is late, or a wait is over; `Long.MAX_VALUE` if never
    private long tendHeld(long nowNanos, List<ProducerBatch> late) {
        long nextNanos = Long.MAX_VALUE;
        for (var ofBroker : underWay.entrySet()) {
            long heldNanos = requests.heldNanos(ofBroker.getKey(), nowNanos);
            if (heldNanos == 0) continue;
            nextNanos = Math.min(nextNanos, heldNanos);
            for (Leaving request : ofBroker.getValue()) {
                for (ProducerBatch each : request.batches()) {
                    long leftNanos = each.bornNanos + limits.deliveryNanos() - nowNanos;
                    if (leftNanos > 0) nextNanos = Math.min(nextNanos, leftNanos);
                    else if (gathered.isAlive(each)) late.add(each);
                }
            }
        }
        return nextNanos;
    }

    /// The requests of one turn, while they are filled.
    private final class Departures {
        final Map<Integer, Leaving> byBroker = new LinkedHashMap<>();
        final Set<String> leaderless = new LinkedHashSet<>();
        private final Map<Integer, Long> sizes = new HashMap<>();
        private final long nowNanos;

        Departures(long nowNanos) {
            this.nowNanos = nowNanos;
        }

        /// A backoff spares the broker that has failed, so it ends when the partition has another leader.
        void searchDuringBackoff(ProducerBatch batch) {
            if (!links.searchesEagerly() || !batch.seeksLeader) return;
            int leader = leaders.leader(batch.lane.at());
            if (leader != Leaders.NOBODY && leader != batch.broker) batch.notBeforeNanos = nowNanos;
            else if (pace.searchesDuringBackoff(batch.tries)) leaderless.add(batch.lane.topic());
        }

        /// @param batch the first of its partition
        void offer(ProducerBatch batch, Leaders.Topic topic, boolean isNumberable) {
            BatchQueue lane = batch.lane;
            int leader = topic == null ? Leaders.NOBODY : topic.leader(lane.partition());
            Endpoint at = leader == Leaders.NOBODY ? null : leaders.endpoint(leader);
            if (at == null) {
                leaderless.add(lane.topic());
                return;
            }
            if (!isNumberable || underWayTo(leader).size() >= limits.underWayMax()) return;
            if (limits.keepsOrder() && lane.wouldOvertake(leader)) return;
            // A batch that waits for a silent leader would be retried behind all that the new leader got meanwhile.
            if (limits.mayRetry() && lane.underWay > 0 && !lane.wentLastTo(leader)) return;
            // Here it can still grow, go to another leader, or time out without being written.
            if (requests.heldNanos(leader, nowNanos) > 0) return;
            long size = sizes.getOrDefault(leader, 0L);
            long more = batch.isBuilt() ? batch.bytes().remaining() : batch.plainSize();
            if (size > 0 && size + more > limits.requestBytes()) return;
            sizes.put(leader, size + more);
            boolean sharesEpoch = transactions != null && !transactions.machine.hasOwnEpoch();
            byBroker.computeIfAbsent(leader, _ -> new Leaving(leader, at, new ArrayList<>(), sharesEpoch))
                    .batches().add(batch);
            lane.leaveFor(leader);
            if (limits.idempotent()) identity.number(lane, batch);
            batch.isUncertain = batch.hasSequence();
            batch.tries++;
            batch.broker = leader;
            batch.isUnderWay = true;
        }
    }

    private BatchOutcome late(ProducerBatch batch) {
        String why = reason(batch);
        return BatchOutcome.failed(batch, new Refused(Errors.REQUEST_TIMED_OUT, batch.lane.toString(),
                (batch.count() == 1 ? "1 record was" : batch.count() + " records were")
                + (batch.isUnderWay ? " not acknowledged" : " not sent")
                + " within delivery.timeout.ms" + (why.isEmpty() ? "" : ": " + why)));
    }

    /// The one way out for a batch. Its transaction is told here, under the lock; the program only afterwards.
    private void finish(BatchOutcome outcome) {
        ProducerBatch batch = outcome.batch();
        if (outcome.failure() != null && batch.hasSequence()) identity.lose();
        gathered.finish(outcome);
        if (transactions == null) return;
        if (outcome.failure() == null) transactions.machine.written(batch.turn, batch.count());
        else transactions.machine.failed(batch.turn, outcome.failure());
    }

    private void answered(Leaving leaving, List<BatchOutcome> outcomes) {
        List<BatchOutcome> retried = new ArrayList<>();
        List<BatchOutcome> finished;
        synchronized (gathered) {
            underWayTo(leaving.broker()).removeIf(each -> each == leaving);
            Set<String> moved = new LinkedHashSet<>();
            for (BatchOutcome each : outcomes) {
                BatchQueue lane = each.batch().lane;
                assert lane.underWay > 0 : lane + " has an answer too many";
                lane.underWay--;
                each.batch().isUnderWay = false;
                if (!gathered.isAlive(each.batch())) continue;
                if (settlement.settle(each)) finish(each);
                else retried.add(each);
                // Also where it is not tried again: the next batch should find the leader.
                if (Errors.retriable(each.error())) moved.add(lane.topic());
                if (each.error() == Errors.NOT_LEADER_OR_FOLLOWER && leaders.leader(lane.at()) == leaving.broker()) {
                    leaders.refusedBy(leaving.broker());
                }
            }
            if (!moved.isEmpty()) askPicture(moved);
            alarm.wake();
            finished = gathered.takeFinished();
        }
        tell(finished);
        for (BatchOutcome each : retried) {
            if (BatchSettlement.isTooLarge(each.error())) log(ClientEvent.BATCH_SPLIT, each, "is split in two");
            else log(ClientEvent.SEND_RETRIED, each, "will be sent again");
        }
    }
    /// Asks who leads, at most once per backoff.
    private void askPicture(Set<String> topics) {
        if (pictureAsked) return;
        pictureAsked = true;
        leaders.refresh(List.copyOf(topics)).whenComplete((_, failure) -> {
            pictureFailures = failure == null ? 1 : pictureFailures + 1;
            long backoffMs = links.patience().retry().ms(pictureFailures, links.random());
            if (failure == null && links.searchesEagerly()) wake();
            links.loop().at(links.nanosIn(failure == null ? pace.pauseMs(backoffMs) : backoffMs), () -> {
                synchronized (gathered) {
                    pictureAsked = false;
                    alarm.wake();
                }
            });
        });
    }

    private void wake() {
        synchronized (gathered) {
            alarm.wake();
        }
    }

    /// Why a batch is not written yet; empty while nothing is wrong. Under the lock.
    String reason(ProducerBatch batch) {
        if (batch.failure != null) return batch.failure.getMessage();
        Leaders.Topic topic = leaders.topic(batch.lane.topic());
        if (topic == null) return "there is no metadata for topic " + batch.lane.topic();
        int leader = topic.leader(batch.lane.partition());
        if (leader == Leaders.NOBODY) return batch.lane + " has no leader";
        // Whoever sends much always has something under way.
        if (links.nowNanos() - batch.bornNanos < USUAL_NANOS) return "";
        return batch.lane + " waits for broker " + leader + " at " + leaders.endpoint(leader)
                + (requests.heldNanos(leader, links.nowNanos()) > 0 ? ", where this client is over its quota" : "");
    }

    /// Frees what lies outside the heap, once nothing more is sent.
    void close() {
        requests.close();
    }

    /// Under the lock.
    int requestsUnderWay() {
        return underWay.values().stream().mapToInt(List::size).sum();
    }
}
