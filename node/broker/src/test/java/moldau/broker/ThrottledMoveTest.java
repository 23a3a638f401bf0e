package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.broker.remote.Peers;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Broker 2 gets replicas of two partitions of broker 1 under a replication throttle. The time is virtual.
class ThrottledMoveTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long MS = 1_000_000L;
    private static final int CONTROLLER = 3;
    private static final int BYTES_PER_SECOND = 100_000;
    private static final LogDir DIR = new LogDir("/data");

    private final Universe universe = new Universe(1, Weather.CALM);
    private final World client = universe.host("client").boot(1);
    private final Link link = new Peers(new Link.Way(client.network(), client.loops().data(0), client.clock(),
            "client", 30_000)).at(new Endpoint("n1", 9092));
    private final List<Node> nodes;
    private final Node leader;

    ThrottledMoveTest() {
        nodes = List.of(launch(1), launch(2), launch(CONTROLLER));
        assertTrue(universe.runUntil(() -> nodes.stream().allMatch(each -> each.ready().isDone()), 30 * SECOND));
        leader = nodes.getFirst();
        var onLeader = List.of(
                new CreateTopicsRequest.Assignment(0, List.of(1)), new CreateTopicsRequest.Assignment(1, List.of(1)));
        var throttled = List.of(new CreateTopicsRequest.Config("leader.replication.throttled.replicas", "*"),
                new CreateTopicsRequest.Config("follower.replication.throttled.replicas", "*"));
        ask(CreateTopicsRequest.DEFAULT.withTimeoutMs(10_000).withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT
                .withName("t").withNumPartitions(-1).withReplicationFactor((short) -1).withAssignments(onLeader)
                .withConfigs(throttled))));
        universe.run(SECOND);
    }

    private Node launch(int id) {
        var settings = new TreeMap<>(Map.of("node.id", "" + id, "log.dirs", DIR.path(),
                "process.roles", id == CONTROLLER ? "controller" : "broker",
                "listeners", (id == CONTROLLER ? "CONTROLLER" : "PLAINTEXT") + "://n" + id + ":9092",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "3@n3:9092"));
        World world = universe.host("n" + id).boot(1);
        new Format(world, new Format.Wish(new Uuid(1, 1).toString(), id, id == CONTROLLER,
                Format.Quorum.None.FIXED, List.of(), true)).run(new Directories(world, List.of(DIR), DIR));
        return Node.launch(world, ((NodeSettings.Read.Good) NodeSettings.read(settings)).node(), "");
    }

    private Response ask(Request request) {
        var responses = new ArrayList<Response>();
        client.loops().data(0).post(() -> link.ask(request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                responses.add(response);
            }

            @Override
            public void unanswered(Silence why) {
                throw new AssertionError(why.why());
            }
        }));
        assertTrue(universe.runUntil(() -> !responses.isEmpty(), 30 * SECOND));
        return responses.getFirst();
    }

    /// Writes batches of one record each, with `acks=all`.
    private void write(int partition, int batches, int bytes) {
        for (int i = 0; i < batches; i++) {
            var builder = new BatchBuilder();
            builder.begin().append(client.clock().wallMs(), null, new byte[bytes]);
            var topic = new ProduceRequest.Topic("t", leader.image().topic("t").id(),
                    List.of(new ProduceRequest.Partition(partition, builder.build(Head.DEFAULT))));
            var response = (ProduceResponse) ask(new ProduceRequest(null, (short) -1, 10_000, List.of(topic)));
            assertEquals(Errors.NONE, response.responses().getFirst().partitionResponses().getFirst().errorCode());
        }
    }

    /// @param side `leader` or `follower`, as in the names of the settings
    private void startMoves(String side) {
        var rate = new IncrementalAlterConfigsRequest.Config(
                side + ".replication.throttled.rate", (byte) 0, "" + BYTES_PER_SECOND);
        ask(IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.BROKER, "", List.of(rate)))));
        ask(AlterPartitionReassignmentsRequest.DEFAULT.withTopics(List.of(new AlterPartitionReassignmentsRequest.Topic(
                "t", List.of(new AlterPartitionReassignmentsRequest.Partition(0, List.of(1, 2)),
                        new AlterPartitionReassignmentsRequest.Partition(1, List.of(1, 2)))))));
    }

    private boolean isInSync(int partition) {
        return leader.image().topic("t").partition(partition).isr().has(2);
    }

    @Test
    void aPartitionWithLargeBatchesDoesNotWaitForOneWithSmallBatches() {
        write(0, 500, 800);
        write(1, 4, 20_000);

        startMoves("follower");

        assertTrue(universe.runUntil(() -> isInSync(1), 30 * SECOND));
        assertFalse(isInSync(0));
        assertTrue(universe.runUntil(() -> isInSync(0), 30 * SECOND));
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower"})
    void writesDoNotWaitForTheThrottleWhileTheControllerIsAskedToAddAReplicaToTheIsr(String side) {
        write(0, 100, 20_000);
        write(1, 4, 20_000);
        startMoves(side);
        // The controller must stop after the brokers know of the moves, and before a replica has caught up.
        assertTrue(universe.runUntil(() -> nodes.stream()
                .allMatch(each -> each.image().topic("t").partition(1).replicas().has(2)), 30 * SECOND));

        universe.host("n" + CONTROLLER).pause(5 * SECOND);
        long slowestNanos = 0;
        for (int i = 0; i < 100; i++) {
            universe.run(37 * MS);
            long beganNanos = universe.nowNanos();
            write(1, 1, 100);
            slowestNanos = Math.max(slowestNanos, universe.nowNanos() - beganNanos);
        }

        assertFalse(isInSync(1));
        assertTrue(slowestNanos < 20 * MS, slowestNanos / MS + " ms");
    }
}
