package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.broker.quorum.VoterMessages;
import moldau.log.Log;
import moldau.log.LogName;
import moldau.log.LogSettings;
import moldau.log.Origin;
import moldau.log.TopicPartition;
import moldau.log.Workbench;
import moldau.replication.raft.ReplicaKey;
import moldau.replication.raft.Voter;
import moldau.replication.raft.VoterSet;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.Request;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Broker 4 comes back to a dynamic quorum of three combined nodes. Its settings name only controller 1.
class ReturningBrokerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final LogDir DATA = new LogDir("/data");
    private static final int BROKER = 4;
    private static final int NEW_PORT = 9094;
    private static final byte UNCLEAN = 1;
    private static final VoterSet VOTERS = new VoterSet(IntStream.rangeClosed(1, 3)
            .mapToObj(id -> VoterMessages.own(new ReplicaKey(id, new Uuid(7, id)),
                    List.of(new Voter.Listener("CONTROLLER", new Endpoint("node" + id, 9093)))))
            .toList());

    private final Universe universe = new Universe(1, Weather.CALM);
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<Integer, Integer> ports = new TreeMap<>();

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    @BeforeEach
    void start() {
        for (int id = 1; id <= BROKER; id++) boot(id);
        await(() -> nodes.values().stream().allMatch(each -> each.ready().isDone()));
    }

    @Test
    void itFindsTheQuorumThroughTheVotersWhenItsBootstrapServerIsGone() {
        host(1).kill();
        host(BROKER).kill();
        await(() -> isFenced(1) && isFenced(BROKER));

        host(2).pause(5 * SECOND);
        host(3).pause(5 * SECOND);
        boot(BROKER);

        await(() -> !isFenced(BROKER));
    }

    @Test
    void itFindsAnActiveControllerThatHasMovedToAnotherAddress() {
        host(BROKER).kill();
        await(() -> isFenced(BROKER));
        int first = active();
        int moved = first == 1 ? 2 : 1;
        move(moved, first);
        for (int i = 0; i < 20 && active() != moved; i++) restartActive();
        assertEquals(moved, active());

        boot(BROKER);

        await(() -> knowsOfMove(BROKER, moved) && !isFenced(BROKER));
    }

    @Test
    void aVoterFollowsALeaderThatHasMovedWhileItWasAway() {
        int first = active();
        int moved = first % 3 + 1;
        int away = moved % 3 + 1;
        host(away).kill();
        move(moved, first);
        host(first).kill();

        boot(away);

        await(() -> knowsOfMove(away, moved));
    }

    @Test
    void itsEmptyDiskDoesNotReplaceTheRecordsOfAReplicaThatWasOutOfSync() {
        loseDiskOfLastLeader(new SimDisk(DATA), () -> { });
    }

    @Test
    void neitherDoesTheCopyOfAnUnfinishedMoveFromItsLostDisk() {
        var left = new SimDisk(DATA);
        loseDiskOfLastLeader(left, () -> {
            left.createDirectory(Path.ROOT);
            Log copy = writeRecord(left);
            copy.rename(LogName.future(copy.partition(), new Uuid(9, 9)));
        });
    }

    private Log writeRecord(SimDisk disk) {
        Uuid topic = nodes.get(2).image().topic("two").id();
        Log log = Log.create(disk, new TopicPartition("two", 0), topic, LogSettings.DEFAULT, 0);
        log.use(new Workbench(disk, 16));
        var builder = new BatchBuilder();
        builder.append(1_000, null, new byte[10]);
        log.appendAsLeader(builder.build(Head.DEFAULT), 0, Origin.CLIENT, 1_000);
        log.write();
        return log;
    }

    private void loseDiskOfLastLeader(SimDisk next, Runnable fill) {
        ask(CreateTopicsRequest.DEFAULT.withTopics(List.of(topic("two", BROKER, 3), topic("one", BROKER))));
        await(() -> nodes.get(2).image().topic("two") != null);
        host(3).kill();
        await(() -> isFenced(3));
        host(BROKER).kill();
        await(() -> isFenced(BROKER));

        // Among replicas that are all empty, the controller would elect without an operator.
        writeRecord(host(3).disk(DATA)).abandon();
        fill.run();
        host(BROKER).replace(next);
        boot(BROKER);
        await(() -> partition("one").leader() == BROKER);
        boot(3);
        await(() -> !isFenced(3));
        universe.run(2 * SECOND);
        assertEquals(PartitionImage.NO_LEADER, partition("two").leader());

        ask(ElectLeadersRequest.DEFAULT.withElectionType(UNCLEAN).withTopicPartitions(null));
        await(() -> partition("two").isr().size() == 2);
        assertEquals(3, partition("two").leader());
    }

    private static CreateTopicsRequest.Topic topic(String name, Integer... replicas) {
        return CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(-1).withReplicationFactor((short) -1)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(replicas))));
    }

    /// Restarts a controller at another port, and waits until it and `witness` have that in their logs.
    private void move(int id, int witness) {
        host(id).kill();
        ports.put(id, NEW_PORT);
        boot(id);
        await(() -> knowsOfMove(witness, id) && knowsOfMove(id, id));
    }

    private boolean knowsOfMove(int id, int moved) {
        return nodes.get(id).voters().byId(moved) instanceof Voter it
                && it.listeners().getFirst().endpoint().port() == NEW_PORT;
    }

    private int active() {
        IntPredicate leads = id -> nodes.get(id).leadsQuorumIn() >= 0;
        await(() -> IntStream.rangeClosed(1, 3).filter(leads).count() == 1);
        return IntStream.rangeClosed(1, 3).filter(leads).findFirst().orElseThrow();
    }

    private void restartActive() {
        int id = active();
        host(id).kill();
        universe.run(5 * SECOND);
        boot(id);
        universe.run(5 * SECOND);
    }

    private void boot(int id) {
        boolean votes = id != BROKER;
        String controller = votes ? ",CONTROLLER://node" + id + ":" + ports.getOrDefault(id, 9093) : "";
        var settings = Map.of("process.roles", votes ? "broker,controller" : "broker", "node.id", "" + id,
                "listeners", "PLAINTEXT://node" + id + ":9092" + controller,
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.listener.names", "CONTROLLER", "controller.quorum.bootstrap.servers", "node1:9093",
                "log.dirs", DATA.path());
        SimWorld world = host(id).boot(1);
        new Format(world, new Format.Wish(Machine.CLUSTER, id, votes, new Format.Quorum.Initial(VOTERS),
                Bootstrap.atFormat(Features.METADATA_LATEST), true))
                .run(new Directories(world, List.of(DATA), DATA));
        nodes.put(id, Node.launch(world, ((NodeSettings.Read.Good) NodeSettings.read(settings)).node(), ""));
    }

    private void ask(Request request) {
        var loop = host(2).life().loops().controller();
        loop.insist(() -> nodes.get(2).activeController().ask(request, request.api().versionMax(), loop, _ -> { }));
    }

    private SimHost host(int id) {
        return universe.host("node" + id);
    }

    private boolean isFenced(int id) {
        return nodes.get(2).image().broker(id).fenced();
    }

    private PartitionImage partition(String topic) {
        return nodes.get(2).image().topic(topic).partition(0);
    }

    private void await(BooleanSupplier condition) {
        universe.runUntil(condition, 50 * SECOND);
        assertTrue(condition.getAsBoolean());
    }
}
