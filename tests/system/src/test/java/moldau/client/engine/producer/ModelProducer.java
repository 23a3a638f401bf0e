package moldau.client.engine.producer;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.engine.producer.ModelCluster.Entry;
import moldau.client.engine.producer.TransactionEffect.AddGroup;
import moldau.client.engine.producer.TransactionEffect.AddPartitions;
import moldau.client.engine.producer.TransactionEffect.Ask;
import moldau.client.engine.producer.TransactionEffect.Call;
import moldau.client.engine.producer.TransactionEffect.CommitOffsets;
import moldau.client.engine.producer.TransactionEffect.DropRecords;
import moldau.client.engine.producer.TransactionEffect.End;
import moldau.client.engine.producer.TransactionEffect.NextEpoch;
import moldau.client.engine.producer.TransactionEffect.Renumber;
import moldau.client.engine.producer.TransactionEffect.Return;
import moldau.client.engine.producer.TransactionEffect.TakeOver;
import moldau.wire.Errors;

/// What stands around a [TransactionMachine] in a producer, without threads and bytes: a queue for each partition, with
/// one record under way, and requests that go through the faults of a [ProducerSimulation].
final class ModelProducer {
    private static final ConsumerGroupMetadata GROUP = new ConsumerGroupMetadata("g", -1, "", Optional.empty());

    final TransactionMachine machine;
    final Map<Call, Return> returned = new HashMap<>();
    /// Whether something has happened that may end a producer for good.
    boolean mayDie;

    private final ProducerSimulation world;
    private final ModelCluster cluster;
    private final List<Lane> lanes = ModelCluster.PARTITIONS.stream().map(_ -> new Lane()).toList();
    private final Map<Call, Entry> offsets = new HashMap<>();
    private short epoch;

    private record Queued(Entry entry, long turn) {}

    private static final class Lane {
        final ArrayDeque<Queued> waiting = new ArrayDeque<>();
        boolean isUnderWay;
        int nextSequence;
    }

    ModelProducer(ProducerSimulation world, ModelCluster cluster, boolean beginsItself) {
        this.world = world;
        this.cluster = cluster;
        this.machine = new TransactionMachine(ModelCluster.ID, beginsItself);
    }

    void append(Entry entry, long turn) {
        machine.checkWanted(turn);
        lanes.get(entry.partition.partition()).waiting.add(new Queued(entry, turn));
    }

    Call sendOffsets(Entry entry) {
        Call call = machine.sendOffsets(Map.of(), GROUP);
        offsets.put(call, entry);
        return call;
    }

    /// One turn of the loop.
    void turn() {
        advance();
        for (TopicPartition each : ModelCluster.PARTITIONS) {
            Lane lane = lanes.get(each.partition());
            if (!lane.isUnderWay && !lane.waiting.isEmpty() && machine.mayWrite(each)) send(lane);
        }
        advance();
    }

    private void advance() {
        for (TransactionEffect effect : machine.advance()) {
            switch (effect) {
                case DropRecords _ -> lanes.forEach(each -> each.waiting.clear());
                case Renumber next -> {
                    epoch = next.producerEpoch();
                    lanes.forEach(each -> each.nextSequence = 0);
                }
                case Ask ask -> world.exchange(() -> answer(ask), ModelProducer::failed, answer -> {
                    // Without epochs a request that comes late begins a transaction that nobody means.
                    mayDie |= answer.isSilence() && (!ask.hasOwnEpoch() || ask.question() instanceof TakeOver);
                    machine.answered(answer);
                });
                case Return done -> ProducerSimulation.check(returned.put(done.call(), done) == null,
                        "a call returns twice");
            }
        }
    }

    private void send(Lane lane) {
        Queued first = lane.waiting.getFirst();
        Entry entry = first.entry;
        if (entry.sequence < 0) entry.sequence = lane.nextSequence++;
        lane.isUnderWay = true;
        short itsEpoch = epoch;
        boolean hasOwnEpoch = machine.hasOwnEpoch();
        boolean isRefused = world.happens(40);
        world.exchange(() -> isRefused ? Errors.INVALID_RECORD
                : cluster.write(entry, itsEpoch, entry.sequence, hasOwnEpoch), error -> error, error -> {
                    lane.isUnderWay = false;
                    if (lane.waiting.peekFirst() == first) settle(lane, error);
                });
    }

    private void settle(Lane lane, short error) {
        ProducerSimulation.check(error != Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, "a sequence number was left out");
        boolean isLate = world.happens(12);
        if (Errors.retriable(error) && !isLate) return;
        Queued over = lane.waiting.removeFirst();
        if (error == Errors.NONE) machine.written(over.turn, 1);
        else machine.failed(over.turn, new Refused(error, "", null));
    }

    private CoordinatorAnswer answer(Ask ask) {
        short itsEpoch = ask.producerEpoch();
        return switch (ask.question()) {
            case TakeOver _ -> {
                world.takesOver(this);
                var answer = cluster.init(-1, (short) -1);
                yield of(answer.errorCode(), answer.producerId(), answer.producerEpoch());
            }
            case NextEpoch _ -> {
                var answer = cluster.init(ask.producerId(), itsEpoch);
                yield of(answer.errorCode(), answer.producerId(), answer.producerEpoch());
            }
            case AddPartitions added -> of(cluster.add(itsEpoch, added.partitions()), -1, -1);
            case AddGroup _ -> of(cluster.add(itsEpoch, List.of(ModelCluster.OFFSETS)), -1, -1);
            case CommitOffsets commit -> {
                short error = world.happens(20) ? Errors.ILLEGAL_GENERATION
                        : cluster.write(offsets.get(commit.call()), itsEpoch, -1, ask.hasOwnEpoch());
                mayDie |= error == Errors.INVALID_PRODUCER_EPOCH;
                yield of(error, -1, -1);
            }
            case End end -> {
                var answer = cluster.end(itsEpoch, end.isCommit(), ask.hasOwnEpoch());
                yield of(answer.errorCode(), answer.producerId(), answer.producerEpoch());
            }
        };
    }

    private CoordinatorAnswer of(short error, long producerId, int itsEpoch) {
        return error != Errors.NONE ? failed(error)
                : new CoordinatorAnswer(null, producerId, (short) itsEpoch, world.offersEpochs());
    }

    private static CoordinatorAnswer failed(short error) {
        return CoordinatorAnswer.failed(
                error == Errors.NETWORK_EXCEPTION ? new Unreachable("silence") : new Refused(error, "", null));
    }
}
