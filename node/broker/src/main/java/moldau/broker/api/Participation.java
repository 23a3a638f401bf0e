package moldau.broker.api;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import moldau.base.Containment;
import moldau.base.Loop;
import moldau.base.metrics.Counter;
import moldau.base.metrics.Histogram;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.settings.Settings;
import moldau.broker.config.TransactionSettings;
import moldau.broker.connection.Requester;
import moldau.broker.coordinator.Brokers;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.state.Refusal;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.Response;

/// Checks with the transaction coordinator that a partition is part of a transaction before it is written to (KIP-890).
/// Otherwise a delayed batch could open a hanging transaction. Runs on the shard's event loop.
///
/// For newer producers, the leader adds the partition to the transaction. Older producers add it themselves, and the
/// leader only verifies that.
public final class Participation {
    private static final Metric FAILURES = Metric.meter("kafka.server", "AddPartitionsToTxnManager",
            "VerificationFailureRate", "Transactional writes whose partition could not be verified or added");
    private static final Metric TIMES = Metric.times("kafka.server", "AddPartitionsToTxnManager",
            "VerificationTimeMs", "Time for which the first write of a transaction waited for its coordinator");

    private static final long LOST_NANOS = 60_000_000_000L;
    private final Counter failures = new Counter();
    private final Histogram times = new Histogram();
    private final Shard shard;
    private final Shards shards;
    private final List<Local> locals;
    private final Brokers brokers;
    private final Patience patience;
    private final BooleanSupplier isInTouch;
    private final ArrayList<Verification> pending = new ArrayList<>();

    /// @param isVerifying whether older producers' partitions are verified
    /// @param pauseMsMax the longest backoff between retries after CONCURRENT_TRANSACTIONS
    /// @param wholeMsMax the time limit for all retries together
    public record Patience(BooleanSupplier isVerifying, int pauseMsMax, int wholeMsMax) {
        /// @param now supplies the current dynamic settings
        public static Patience of(Settings settings, Supplier<Settings> now) {
            return new Patience(
                    () -> now.get().get(TransactionSettings.TRANSACTION_PARTITION_VERIFICATION_ENABLE),
                    settings.get(TransactionSettings.ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MS),
                    settings.get(TransactionSettings.ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MAX_MS));
        }
    }

    /// A transactional producer that wants to write.
    ///
    /// @param add whether to add the partition to the transaction, rather than only verify it
    record Writer(String transactionalId, long producerId, short epoch, boolean add) {}

    interface Verdict {
        /// @param error [Errors#NONE] if the batch may be appended now
        void is(short error);
    }

    /// A pending request to the transaction coordinator. If a bug fails it, the waiting writes get a retriable error.
    private final class Verification implements Requester {
        final Partition partition;
        final Writer writer;
        /// The callbacks of the waiting writes. Later writes of the same producer queue here to keep their order.
        final ArrayDeque<Verdict> verdicts = new ArrayDeque<>(1);
        final long beganNanos;
        final long deadlineNanos;
        long pauseNanos = 1_000_000;
        /// The producer's transaction ended here while the coordinator was asked.
        boolean ended;

        Verification(Partition partition, Writer writer, long beganNanos, long deadlineNanos) {
            this.beganNanos = beganNanos;
            this.partition = partition;
            this.writer = writer;
            this.deadlineNanos = deadlineNanos;
        }

        @Override
        public Loop loop() {
            return shard.loop();
        }

        @Override
        public void failed(Throwable bug) {
            shard.containment().report(Containment.Part.REQUEST, "transactional write to " + partition, bug);
            loop().insist(() -> conclude(this, Errors.COORDINATOR_NOT_AVAILABLE));
        }
    }

    /// @param locals one for each shard; the list is complete before the first request
    /// @param isInTouch whether the controller has recently confirmed that this broker is not fenced
    public Participation(Shard shard, Shards shards, List<Local> locals, Brokers brokers, Patience patience,
            BooleanSupplier isInTouch) {
        this.shard = shard;
        this.shards = shards;
        this.locals = locals;
        this.brokers = brokers;
        this.patience = patience;
        this.isInTouch = isInTouch;
    }

    /// Whether the producer continues a transaction that is open in the partition, and need not wait for a verdict.
    ///
    /// A broker that may be fenced cannot tell. The topic may have been deleted and that transaction ended without a
    /// marker, and an older producer begins its next transaction with the same epoch.
    boolean continues(Partition partition, long producerId, short epoch) {
        if (!partition.log().producers().hasOpenTransaction(producerId, epoch)) return false;
        for (Verification each : pending) {
            if (each.partition == partition && each.writer.producerId() == producerId) return false;
        }
        return isInTouch.getAsBoolean();
    }

    /// Decides whether `writer` may write to a partition that this broker leads. The callback runs immediately, or at
    /// the end of an event loop iteration.
    void ask(Partition partition, Writer writer, Verdict verdict) {
        boolean known = continues(partition, writer.producerId(), writer.epoch());
        boolean isTrusted = !writer.add() && !patience.isVerifying().getAsBoolean() && !mayHaveMissedMarkers(partition);
        if (known || isTrusted) {
            verdict.is(Errors.NONE);
            return;
        }
        for (Verification each : pending) {
            // A request this old has lost its response, because a bug has stopped the coordinator.
            if (shard.clock().nowNanos() - each.deadlineNanos > LOST_NANOS) {
                shard.loop().atTurnEnd(each.task(() -> conclude(each, Errors.COORDINATOR_NOT_AVAILABLE)));
            }
            if (each.partition != partition || !each.writer.equals(writer)) continue;
            each.verdicts.add(verdict);
            return;
        }
        long now = shard.clock().nowNanos();
        var asked = new Verification(partition, writer, now, now + patience.wholeMsMax() * 1_000_000L);
        asked.verdicts.add(verdict);
        pending.add(asked);
        asked.run(() -> sendVerification(asked));
    }

    /// Without verification, only markers tell a partition that a producer is fenced, and a deleted topic takes none.
    /// A broker that may be fenced itself cannot tell whether the topic was deleted.
    private boolean mayHaveMissedMarkers(Partition partition) {
        return !isInTouch.getAsBoolean() || KeptTopics.hasOutcomes(shard.image(), partition.topicId());
    }

    /// Notes a producer's transaction marker, so that writes of that transaction which still wait here are rejected.
    ///
    /// @param epoch the marker's epoch, which since KIP-890 is that of the producer's next transaction
    void ended(Partition partition, long producerId, short epoch) {
        for (Verification each : pending) {
            Writer writer = each.writer;
            boolean late = writer.add() ? writer.epoch() < epoch : writer.epoch() <= epoch;
            if (late && each.partition == partition && writer.producerId() == producerId) each.ended = true;
        }
    }

    private void sendVerification(Verification asked) {
        TopicImage topic = shard.image().topic(CoordinatorTopics.TRANSACTIONS);
        if (topic == null) {
            handleResult(asked, Errors.COORDINATOR_NOT_AVAILABLE);
            return;
        }
        Writer writer = asked.writer;
        int index = CoordinatorTopics.partitionOf(writer.transactionalId(), topic.partitionCount());
        int leader = topic.partition(index).leader();
        var question = new AddPartitionsToTxnRequest.Transaction(
                writer.transactionalId(), writer.producerId(), writer.epoch(), !writer.add(),
                List.of(new AddPartitionsToTxnRequest.Topic(asked.partition.name().topic(),
                        List.of(asked.partition.name().partition()), asked.partition.topicId(),
                        asked.partition.knownEpoch())));
        if (brokers.isSelf(leader)) {
            Shard there = shards.of(topic.id(), index);
            there.run(asked.task(() -> locals.get(there.loop().index()).transactions().addPartitions(index, question,
                    true, Routing.backTo(asked, answer -> answered(asked, answer),
                            why -> handleResult(asked, TransactionErrors.code(why))))),
                    () -> handleResult(asked, TransactionErrors.code(Refusal.TIMED_OUT)));
        } else {
            brokers.ask(leader, AddPartitionsToTxnRequest.DEFAULT.withTransactions(List.of(question)),
                    asked.callback(answer -> answered(asked, answer)));
        }
    }

    private void answered(Verification asked, Response response) {
        if (!(response instanceof AddPartitionsToTxnResponse answer)) {
            handleResult(asked, Errors.COORDINATOR_NOT_AVAILABLE);
        } else if (answer.errorCode() != Errors.NONE || answer.resultsByTransaction().isEmpty()) {
            handleResult(asked, answer.errorCode());
        } else {
            answered(asked, answer.resultsByTransaction().getFirst());
        }
    }

    private void answered(Verification asked, AddPartitionsToTxnResponse.Transaction answer) {
        handleResult(asked, answer.topicResults().getFirst().resultsByPartition().getFirst().partitionErrorCode());
    }

    private void handleResult(Verification asked, short error) {
        long now = shard.clock().nowNanos();
        if (error == Errors.CONCURRENT_TRANSACTIONS && now + asked.pauseNanos < asked.deadlineNanos) {
            shard.loop().at(now + asked.pauseNanos, asked.task(() -> sendVerification(asked)));
            asked.pauseNanos = Math.min(2 * asked.pauseNanos, patience.pauseMsMax() * 1_000_000L);
            return;
        }
        // The result may arrive during an append. The waiting writes append too, so they are deferred.
        shard.loop().atTurnEnd(asked.task(() -> conclude(asked, error)));
    }

    private void conclude(Verification asked, short error) {
        pending.remove(asked);
        short verdict = error == Errors.NONE && asked.ended ? Errors.TRANSACTION_ABORTABLE : error;
        times.add(shard.clock().nowNanos() - asked.beganNanos);
        if (verdict != Errors.NONE) failures.one();
        while (asked.verdicts.poll() instanceof Verdict next) next.is(verdict);
    }

    /// On any thread.
    public void tell(Readings to) {
        to.count(FAILURES, failures.count());
        to.spread(TIMES, times);
    }
}
