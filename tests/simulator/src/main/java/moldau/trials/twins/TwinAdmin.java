package moldau.trials.twins;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.settings.Settings;
import moldau.base.sim.Universe;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;
import moldau.wire.batch.Rules;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Sets a run up, operates it, and reads its topics at the end. Each method lets the simulation run until it is
/// done.
final class TwinAdmin {
    static final long MILLISECOND = 1_000_000L;
    static final long SECOND = 1000 * MILLISECOND;

    /// Longer than a suspect is kept out after the few relapses that a story has.
    private static final long PATIENCE_NANOS = 60 * SECOND;
    private static final short FETCH_BY_NAME = 12;
    private static final short FIND_ONE = 3;
    private static final int FETCH_BYTES = 8 << 20;

    private final Universe universe;
    private final TwinCluster cluster;
    private final TwinStory story;
    private final Links links;

    TwinAdmin(Universe universe, TwinCluster cluster, TwinStory story) {
        this.universe = universe;
        this.cluster = cluster;
        this.story = story;
        var settings = Settings.parse(AdminSettings.TABLE, Map.of("bootstrap.servers", cluster.bootstrap()));
        this.links = Links.of(universe.host("admin").boot(1), settings.orThrow(), 60_000);
    }

    /// @return whether the condition came true in time
    boolean comesTrue(BooleanSupplier condition) {
        for (long endNanos = universe.nowNanos() + PATIENCE_NANOS; !condition.getAsBoolean(); ) {
            if (universe.nowNanos() >= endNanos) return false;
            universe.run(100 * MILLISECOND);
        }
        return true;
    }

    void await(String what, BooleanSupplier condition) {
        if (!comesTrue(condition)) throw new AssertionError("waited in vain until " + what);
    }

    private Response ask(Endpoint at, Request request, short versionMax) {
        CompletableFuture<Response> answer = links.ask(at, request, versionMax);
        if (!universe.runUntil(answer::isDone, PATIENCE_NANOS)) throw new AssertionError("no response to " + request);
        return answer.join();
    }

    /// Partition `i` is led by broker `i + 1`.
    void create(String topic, int replicas) {
        int brokers = story.brokers();
        var assignments = IntStream.range(0, brokers).mapToObj(index -> new CreateTopicsRequest.Assignment(index,
                IntStream.range(index, index + replicas).mapToObj(each -> 1 + each % brokers).toList())).toList();
        var configs = Stream.of("leader", "follower").filter(_ -> story.isThrottled())
                .map(side -> new CreateTopicsRequest.Config(side + ".replication.throttled.replicas", "*")).toList();
        var wish = CreateTopicsRequest.Topic.DEFAULT.withName(topic).withNumPartitions(-1)
                .withReplicationFactor((short) -1).withAssignments(assignments).withConfigs(configs);
        ask(cluster.endpoint(1), CreateTopicsRequest.DEFAULT.withTopics(List.of(wish)), Short.MAX_VALUE);
        await(topic + " exists", () -> cluster.image().topic(topic) != null);
    }

    void throttle() {
        var rates = Stream.of("leader", "follower").map(side ->
                new IncrementalAlterConfigsRequest.Config(side + ".replication.throttled.rate", (byte) 0, "1"));
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.BROKER, "", rates.toList())));
        var answer = (IncrementalAlterConfigsResponse) ask(cluster.endpoint(1), request, Short.MAX_VALUE);
        if (answer.responses().getFirst().errorCode() != Errors.NONE) throw new AssertionError(answer);
    }

    void electPreferred(int through) {
        var answer = (ElectLeadersResponse) ask(
                cluster.endpoint(through), ElectLeadersRequest.DEFAULT.withTopicPartitions(null), Short.MAX_VALUE);
        if (answer.errorCode() != Errors.NONE) throw new AssertionError(answer);
    }

    /// @param target gives the new replicas of each partition
    void reassign(int through, String topic, Function<PartitionImage, List<Integer>> target) {
        TopicImage now = cluster.image().topic(topic);
        var rows = IntStream.range(0, now.partitionCount()).mapToObj(index ->
                new AlterPartitionReassignmentsRequest.Partition(index, target.apply(now.partition(index)))).toList();
        var request = AlterPartitionReassignmentsRequest.DEFAULT
                .withTopics(List.of(new AlterPartitionReassignmentsRequest.Topic(topic, rows)));
        var answer = (AlterPartitionReassignmentsResponse) ask(cluster.endpoint(through), request, Short.MAX_VALUE);
        if (answer.responses().getFirst().partitions().stream().anyMatch(each -> each.errorCode() != Errors.NONE)) {
            throw new AssertionError(answer);
        }
    }

    void findCoordinator(String group) {
        var request = FindCoordinatorRequest.DEFAULT.withKey(group);
        await(group + " has a coordinator", () ->
                ((FindCoordinatorResponse) ask(cluster.endpoint(1), request, FIND_ONE)).errorCode() == Errors.NONE);
    }

    /// Reads a partition, which fits into one response.
    ///
    /// @param numbers is given the number at the start of each value
    void read(String topic, int index, IntConsumer numbers) {
        var row = FetchRequest.Partition.DEFAULT.withPartition(index).withPartitionMaxBytes(FETCH_BYTES);
        var request = FetchRequest.DEFAULT.withMaxBytes(FETCH_BYTES)
                .withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic(topic).withPartitions(List.of(row))));
        var answer = (FetchResponse) ask(cluster.leader(topic, index), request, FETCH_BY_NAME);
        FetchResponse.Partition found = answer.responses().getFirst().partitions().getFirst();
        if (found.errorCode() != Errors.NONE) throw new AssertionError(found);
        Records records = Records.withinHeap();
        for (Batches batches = new Batches().over(found.records()); batches.next(); ) {
            records.over(batches.batch(), Rules.UNPACKED_BYTES_MAX);
            while (records.next()) numbers.accept(records.value().getInt());
        }
        records.release();
    }
}
