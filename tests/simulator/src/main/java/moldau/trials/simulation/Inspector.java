package moldau.trials.simulation;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.settings.Settings;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.state.cluster.ConfigResource;
import moldau.wire.message.ConsumerGroupDescribeRequest;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeGroupsRequest;
import moldau.wire.message.DescribeLogDirsRequest;
import moldau.wire.message.DescribeProducersRequest;
import moldau.wire.message.DescribeQuorumRequest;
import moldau.wire.message.DescribeTopicPartitionsRequest;
import moldau.wire.message.DescribeTransactionsRequest;
import moldau.wire.message.ListConfigResourcesRequest;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListPartitionReassignmentsRequest;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.Request;
import moldau.wire.message.ShareGroupDescribeRequest;

/// Asks all brokers in turn whatever can be asked without changing anything, as monitoring does. Any answer will do,
/// or none: what must not happen is that a broker trips over the question.
final class Inspector {
    private static final long ASK_NANOS = 400_000_000L;
    private static final String METADATA = "__cluster_metadata";

    private final Stage stage;
    private final SimHost host;
    private final Chance chance;
    private SimWorld world;
    private Links links;

    Inspector(Stage stage) {
        this.stage = stage;
        this.host = stage.universe().host("inspector");
        this.chance = new Chance(stage.plan().seed(), "inspector", 0);
    }

    void start() {
        world = host.boot(1);
        var texts = Map.of("bootstrap.servers", stage.bootstrap(),
                "request.timeout.ms", "" + stage.profile().load().requestTimeoutMs());
        links = Links.of(world, Settings.parse(AdminSettings.TABLE, texts).orThrow(), 60_000);
        world.loops().data(0).insist(this::turn);
    }

    private void turn() {
        List<Request> questions = questions(chance.below(2) == 0 ? Tended.NAME : Stage.topic(0), chance.below(2));
        if (stage.profile().shape().isEverything()) {
            questions = Stream.concat(questions.stream(), questionsOfEverything().stream()).toList();
        }
        Request question = questions.get(chance.below(questions.size()));
        links.ask(links.bootstrap().get(chance.below(links.bootstrap().size())), question)
                .whenComplete((answer, _) -> {
                    if (answer != null) stage.reached().saw("an inspector was answered");
                });
        world.loops().data(0).at(world.clock().nowNanos() + chance.tail(ASK_NANOS), this::turn);
    }

    private static List<Request> questionsOfEverything() {
        return List.of(
                new ShareGroupDescribeRequest(List.of(JobQueue.GROUP), false),
                new DescribeTransactionsRequest(List.of(Pipeline.GROUP + 1)),
                ListTransactionsRequest.DEFAULT,
                ListOffsetsRequest.DEFAULT.withReplicaId(-1).withTopics(List.of(new ListOffsetsRequest.Topic(
                        Pipeline.OUTPUT, List.of(ListOffsetsRequest.Partition.DEFAULT.withTimestamp(0))))));
    }

    private static List<Request> questions(String topic, int partition) {
        List<Integer> partitions = List.of(partition);
        return List.of(
                new DescribeConfigsRequest(List.of(
                        new DescribeConfigsRequest.Resource(ConfigResource.TOPIC, topic, null)), true, false),
                new DescribeLogDirsRequest(null),
                new DescribeProducersRequest(List.of(new DescribeProducersRequest.Topic(topic, partitions))),
                DescribeTopicPartitionsRequest.DEFAULT.withTopics(List.of(
                        new DescribeTopicPartitionsRequest.Topic(topic))),
                DescribeClusterRequest.DEFAULT,
                ListConfigResourcesRequest.DEFAULT,
                new OffsetForLeaderEpochRequest(-1, List.of(new OffsetForLeaderEpochRequest.Topic(topic, List.of(
                        new OffsetForLeaderEpochRequest.Partition(partition, -1, partition))))),
                ListPartitionReassignmentsRequest.DEFAULT,
                new DescribeQuorumRequest(List.of(new DescribeQuorumRequest.Topic(METADATA, List.of(
                        new DescribeQuorumRequest.Partition(0))))),
                DescribeClientQuotasRequest.DEFAULT,
                ListGroupsRequest.DEFAULT,
                new DescribeGroupsRequest(List.of("group"), false),
                new ConsumerGroupDescribeRequest(List.of("group"), false));
    }
}
