package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Does to the [Tended] topic what operators do to topics: deletes records, changes how it is kept, adds
/// partitions, adds and takes away replicas. What it asked for may be refused, lost, or done.
final class Steward {
    private static final int PARTITIONS_MAX = 4;
    private static final long EARLIEST = -2;
    /// Ten times as often start offsets are noted.
    private static final long NOTED_NANOS = 10_000_000_000L;
    private static final long ASK_NANOS = 500_000_000L;

    private final Stage stage;
    private final Cluster cluster;
    private final Tended tended;
    private final SimHost host;
    private final Chance chance;
    private SimWorld world;
    private Links links;

    Steward(Stage stage, Cluster cluster, Tended tended) {
        this.stage = stage;
        this.cluster = cluster;
        this.tended = tended;
        this.host = stage.universe().host("steward");
        this.chance = new Chance(stage.plan().seed(), "steward", 0);
    }

    void start() {
        world = host.boot(1);
        links = stage.links(world);
        tended.renew();
        world.loops().data(0).insist(this::again);
    }

    private void again() {
        world.loops().data(0).at(world.clock().nowNanos() + chance.tail(ASK_NANOS), () -> {
            askStart();
            again();
        });
    }

    /// @return false if there is nothing to do it to
    boolean happen(Fault fault) {
        if (fault.kind() == FaultKind.RENEW) return tended.renew();
        ClusterImage image = cluster.image();
        TopicImage topic = image == null ? null : tended.topic(image);
        if (topic == null) return false;
        int index = fault.victim() % topic.partitionCount();
        switch (fault.kind()) {
            case DELETE_RECORDS -> {
                return deleteRecords(fault, topic, index);
            }
            case TUNE -> tune(fault);
            case ADJUST -> adjust(fault);
            case GROW -> {
                return grow(topic.partitionCount() + 1);
            }
            case REPLICATE -> replicate(fault, index);
            case ELECT -> elect(index);
            default -> throw new AssertionError(fault.kind());
        }
        return true;
    }

    /// Up to anywhere: mostly into the middle of a batch.
    private boolean deleteRecords(Fault fault, TopicImage topic, int index) {
        PartitionImage partition = topic.partition(index);
        if (!partition.hasLeader() || index >= tended.partitions()) return false;
        TopicPartition name = tended.name(index);
        long end = stage.ledger().acknowledgedEnd(name);
        long before = tended.remains().deletedTo(name);
        if (end <= before) return false;
        long offset = end - fault.other() % (end - before);
        stage.says("operator deletes " + name + " before offset " + offset);
        tended.remains().deleting(name, offset);
        stage.starts().requested(new TopicPartition(Tended.NAME, index), offset);
        Endpoint leader = cluster.endpoint(cluster.machine(partition.leader()));
        links.ask(leader, DeleteRecordsRequest.DEFAULT
                .withTopics(List.of(new DeleteRecordsRequest.Topic(Tended.NAME,
                        List.of(new DeleteRecordsRequest.Partition(index, offset)))))
                .withTimeoutMs(stage.profile().load().requestTimeoutMs()))
                .whenComplete((answer, failure) -> {
                    heard(answer, failure);
                    if (answer != null) deleted((DeleteRecordsResponse) answer, name, topic);
                });
        return true;
    }

    private void deleted(DeleteRecordsResponse answer, TopicPartition name, TopicImage before) {
        DeleteRecordsResponse.Partition it = answer.topics().getFirst().partitions().getFirst();
        stage.reached().saw(it.errorCode() == Errors.NONE ? "records were deleted"
                : "a deletion of records was refused");
        if (it.errorCode() != Errors.NONE) return;
        RecordDeletion.answered(stage, cluster, new LogId(before.id(), name.partition()),
                before.partition(name.partition()), it.lowWatermark());
        // Until it is noted a broker that ends may forget it, as Apache Kafka's do.
        int lives = cluster.lives();
        stage.universe().after(NOTED_NANOS, () -> {
            if (cluster.lives() == lives && cluster.isSound()) tended.remains().deleted(name, it.lowWatermark());
        });
    }

    /// Asks its leader where a partition begins: one that has been replaced must refuse.
    private void askStart() {
        ClusterImage image = cluster.image();
        TopicImage topic = image == null ? null : tended.topic(image);
        if (topic == null) return;
        int index = chance.below(topic.partitionCount());
        PartitionImage partition = topic.partition(index);
        if (!partition.hasLeader() || index >= tended.partitions()) return;
        TopicPartition name = tended.name(index);
        long floor = tended.remains().answeredStart(name);
        links.ask(cluster.endpoint(cluster.machine(partition.leader())), ListOffsetsRequest.DEFAULT
                .withReplicaId(-1).withTopics(List.of(new ListOffsetsRequest.Topic(Tended.NAME, List.of(
                        new ListOffsetsRequest.Partition(index, partition.leaderEpoch(), EARLIEST))))))
                .whenComplete((answer, _) -> {
                    if (!(answer instanceof ListOffsetsResponse it)) return;
                    var found = it.topics().getFirst().partitions().getFirst();
                    if (found.errorCode() != Errors.NONE) return;
                    tended.remains().begins(name, found.offset(), floor, host.name());
                });
    }

    private void tune(Fault fault) {
        List<Tuning> all = changed(TopicTunings.all(stage.profile().storage()), TopicTunings.ofTier());
        // How it is cleaned up matters most.
        int drawn = (fault.victim() >> 4) % (2 * all.size());
        set(ConfigResource.TOPIC, Tended.NAME, drawn < all.size() ? all.get(drawn) : all.get(drawn % 3), fault);
    }

    private void adjust(Fault fault) {
        List<Tuning> all = changed(BrokerTunings.all(stage.profile().storage()), BrokerTunings.ofTier());
        set(ConfigResource.BROKER, "", all.get((fault.victim() >> 4) % all.size()), fault);
    }

    private List<Tuning> changed(List<Tuning> all, List<Tuning> ofTier) {
        Stream<Tuning> more = stage.profile().shape().isEverything() ? ofTier.stream() : Stream.empty();
        return Stream.concat(all.stream(), more).filter(each -> !each.values().isEmpty()).toList();
    }

    private void set(byte type, String name, Tuning tuning, Fault fault) {
        String value = tuning.value(fault.other());
        stage.says("operator sets " + tuning.setting() + " of " + (name.isEmpty() ? "all brokers" : name)
                + " to " + value);
        ask(IncrementalAlterConfigsRequest.DEFAULT.withResources(List.of(new IncrementalAlterConfigsRequest.Resource(
                type, name, List.of(
                        new IncrementalAlterConfigsRequest.Config(tuning.setting(), (byte) 0, value))))));
    }

    private boolean grow(int count) {
        if (count > PARTITIONS_MAX) return false;
        stage.says("operator wants " + count + " partitions of " + Tended.NAME);
        ask(CreatePartitionsRequest.DEFAULT.withTimeoutMs(stage.profile().load().requestTimeoutMs())
                .withTopics(List.of(new CreatePartitionsRequest.Topic(Tended.NAME, count, null))));
        return true;
    }

    /// As many replicas as promises need, or more.
    private void replicate(Fault fault, int index) {
        var rest = new ArrayList<Integer>();
        for (Machine each : cluster.brokers()) rest.add(each.id());
        int least = stage.profile().storage().replicas();
        int count = least + (fault.other() >> 8) % (rest.size() - least + 1);
        var picked = new ArrayList<Integer>();
        for (int left = fault.other(); picked.size() < count; left /= 3) picked.add(rest.remove(left % rest.size()));
        stage.says("operator gives " + Tended.NAME + "-" + index + " the replicas " + picked);
        ask(AlterPartitionReassignmentsRequest.DEFAULT.withTopics(List.of(
                new AlterPartitionReassignmentsRequest.Topic(Tended.NAME, List.of(
                        new AlterPartitionReassignmentsRequest.Partition(index, picked))))));
    }

    private void elect(int index) {
        stage.says("operator lets the first replica of " + Tended.NAME + "-" + index + " lead");
        ask(ElectLeadersRequest.DEFAULT.withTopicPartitions(List.of(
                new ElectLeadersRequest.TopicPartitions(Tended.NAME, List.of(index)))));
    }

    private void ask(Request request) {
        links.ask(links.bootstrap().get(chance.below(links.bootstrap().size())), request).whenComplete(this::heard);
    }

    private void heard(Response answer, Throwable failure) {
        stage.says("operator heard " + (failure == null ? answer : failure));
    }
}
