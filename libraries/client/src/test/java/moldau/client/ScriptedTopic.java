package moldau.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.sim.Universe;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The topic `t` of a pretended cluster: broker 1 leads all of it, broker 2 may be asked to be read from.
final class ScriptedTopic {
    private static final Uuid ID = new Uuid(1, 2);

    final ScriptedBroker leader;
    final ScriptedBroker near;
    /// What was written, by partition.
    final Map<Integer, List<String>> written = new TreeMap<>();
    /// Of all batches that came, also those that were refused.
    final List<Integer> batchSizes = new ArrayList<>();
    int partitions = 1;
    int leaderId = 1;
    int leaderEpoch;
    int batchBytesMax = Integer.MAX_VALUE;
    /// What is said to whoever writes.
    short refusal = Errors.NONE;
    /// How long whoever writes is told to wait.
    int throttleMs;
    /// So many more writers are answered.
    int answersLeft = Integer.MAX_VALUE;
    /// What the leader says is nearer; -1 for nobody.
    int nearest = -1;
    /// What both have in partition 0.
    ByteBuffer batch = ByteBuffer.allocate(0);
    private long producerId;
    private int nextSequence;

    ScriptedTopic(Universe universe) {
        leader = new ScriptedBroker(universe, "leader", request -> answer(1, request));
        near = new ScriptedBroker(universe, "near", request -> answer(2, request));
    }

    /// Loses all records, as when an empty replica wins an unclean election.
    void loseEverything() {
        written.clear();
        nextSequence = 0;
    }

    private Response answer(int broker, Request request) {
        return switch (request) {
            case MetadataRequest _ -> metadata();
            case InitProducerIdRequest _ -> newProducer();
            case ProduceRequest produce -> produced(produce);
            case FetchRequest fetch -> fetched(broker, fetch);
            case FindCoordinatorRequest _ -> FindCoordinatorResponse.DEFAULT.withCoordinators(List.of(
                    FindCoordinatorResponse.Coordinator.DEFAULT.withHost(leader.endpoint().host()).withPort(9092)));
            case AddPartitionsToTxnRequest _ -> AddPartitionsToTxnResponse.DEFAULT;
            case EndTxnRequest _ -> EndTxnResponse.DEFAULT;
            default -> throw new AssertionError("nobody answers " + request);
        };
    }

    private InitProducerIdResponse newProducer() {
        nextSequence = 0;
        return InitProducerIdResponse.DEFAULT.withProducerId(++producerId).withProducerEpoch((short) 0);
    }

    private MetadataResponse metadata() {
        var rows = new ArrayList<MetadataResponse.Partition>();
        for (int i = 0; i < partitions; i++) {
            rows.add(MetadataResponse.Partition.DEFAULT.withPartitionIndex(i).withLeaderId(leaderId)
                    .withLeaderEpoch(leaderEpoch));
        }
        return MetadataResponse.DEFAULT
                .withBrokers(List.of(new MetadataResponse.Broker(1, leader.endpoint().host(), 9092, null),
                        new MetadataResponse.Broker(2, near.endpoint().host(), 9092, null)))
                .withTopics(List.of(MetadataResponse.Topic.DEFAULT.withName("t").withTopicId(ID).withPartitions(rows)));
    }

    private ProduceResponse produced(ProduceRequest request) {
        var rows = new ArrayList<ProduceResponse.Partition>();
        for (var each : request.topicData().getFirst().partitionData()) {
            rows.add(ProduceResponse.Partition.DEFAULT.withIndex(each.index()).withErrorCode(write(each)));
        }
        if (request.acks() == 0 || answersLeft-- <= 0) return null;
        return ProduceResponse.DEFAULT.withThrottleTimeMs(throttleMs).withResponses(List.of(
                ProduceResponse.Topic.DEFAULT.withName("t").withTopicId(ID).withPartitionResponses(rows)));
    }

    private short write(ProduceRequest.Partition row) {
        batchSizes.add(row.records().remaining());
        if (refusal != Errors.NONE) return refusal;
        if (row.records().remaining() > batchBytesMax) return Errors.MESSAGE_TOO_LARGE;
        Batch sent = new Batch().wrap(row.records());
        if (partitions == 1 && sent.baseSequence() != nextSequence) return Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
        try (var records = new Records()) {
            records.over(sent);
            while (records.next()) {
                written.computeIfAbsent(row.index(), _ -> new ArrayList<>())
                        .add(UTF_8.decode(records.value()).toString().strip());
                nextSequence++;
            }
        }
        return Errors.NONE;
    }

    private FetchResponse fetched(int broker, FetchRequest request) {
        if (request.topics().isEmpty()) return FetchResponse.DEFAULT;
        var asked = request.topics().getFirst().partitions().getFirst();
        var row = FetchResponse.Partition.DEFAULT.withPartitionIndex(asked.partition()).withHighWatermark(1);
        if (broker == 1 && nearest > 0) row = row.withPreferredReadReplica(nearest);
        else if (asked.fetchOffset() == 0) row = row.withRecords(batch);
        else if (asked.fetchOffset() > 1) row = row.withErrorCode(Errors.OFFSET_OUT_OF_RANGE);
        return FetchResponse.DEFAULT.withResponses(List.of(
                FetchResponse.Topic.DEFAULT.withTopic("t").withTopicId(ID).withPartitions(List.of(row))));
    }
}
