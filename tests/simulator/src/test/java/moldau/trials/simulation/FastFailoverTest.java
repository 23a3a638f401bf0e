package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import moldau.base.LogDir;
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
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.wire.message.BrokerHeartbeatResponse.Failover;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Three combined nodes with default settings: who is fenced, how soon, and on what evidence.
class FastFailoverTest {
    private static final long MS = 1_000_000;
    private static final LogDir DATA = new LogDir("/data");

    private final Universe universe = new Universe(1, Weather.CALM);
    private final List<Node> nodes = new ArrayList<>();
    private int controller;
    private int broker;
    private int bystander;

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    @Test
    void aKilledBrokerIsFencedAtOnceAndEveryBrokerHearsWhy() {
        start(Map.of());
        host(broker).kill();

        within(100, () -> isFenced(broker));
        within(600, () -> !failovers().isEmpty());
        assertEquals(List.of("dead"), failovers().stream().map(Failover::kind).toList());
        assertEquals(broker, failovers().getFirst().nodeId());
    }

    @Test
    void aNewControllerGrantsItsDeadPredecessorNoSession() {
        start(Map.of());
        host(controller).kill();
        within(400, () -> isFenced(controller));
        within(600, () -> failovers().size() == 2);
        assertEquals(List.of("election", "dead"), failovers().stream().map(Failover::kind).toList());
    }

    @Test
    void aPausedBrokerIsFencedAndComesBackWithoutAccusingAnybody() {
        start(Map.of());
        host(broker).pause(5_000 * MS);

        within(1_400, () -> isFenced(broker));
        within(7_000, () -> !isFenced(broker));
        universe.run(5_000 * MS);
        assertEquals(List.of("silent"), failovers().stream().map(Failover::kind).toList());
        assertTrue(failovers().getFirst().waitedMs() >= 1_000);
    }

    @Test
    void aPausedControllerIsReplacedAndFenced() {
        start(Map.of());
        host(controller).pause(5_000 * MS);
        within(1_800, () -> isFenced(controller));
    }

    @Test
    void aBrokerWhosePacketsAreDroppedOneWayIsFenced() {
        start(Map.of());
        universe.fabric().cut(host(controller), host(broker));
        universe.fabric().cut(host(bystander), host(broker));
        within(1_400, () -> isFenced(broker));
    }

    @Test
    void aBrokerThatOnlyTheControllersNodeCannotReachIsFenced() {
        start(Map.of());
        universe.fabric().cutBothWays(host(controller), host(broker));
        within(2_200, () -> isFenced(broker));
    }

    @Test
    void closedConnectionsAndAPauseOfAllNodesChangeNothing() {
        start(Map.of());
        int epoch = node(controller).leadsQuorumIn();

        universe.fabric().reset(host(controller), host(broker));
        universe.fabric().reset(host(bystander), host(broker));
        universe.run(2_000 * MS);
        for (int id = 1; id <= 3; id++) host(id).pause((1_400 + 20 * id) * MS);
        universe.run(5_000 * MS);

        assertEquals(List.of(), failovers());
        assertEquals(epoch, node(controller).leadsQuorumIn());
    }

    @Test
    void pausesAndSlowDisksOnAllNodesFenceNobody() {
        start(Map.of());
        for (int pauseMs = 1_000; pauseMs <= 2_000; pauseMs += 250) {
            for (int id = 1; id <= 3; id++) host(id).pause((pauseMs + 20 * id) * MS);
            nobodyIsFencedFor(8_000);
        }
        for (int id = 1; id <= 3; id++) host(id).lagDisks(1_200 * MS);
        nobodyIsFencedFor(20_000);
        for (int id = 1; id <= 3; id++) host(id).lagDisks(0);
        nobodyIsFencedFor(10_000);
    }

    private void nobodyIsFencedFor(long ms) {
        BooleanSupplier isOneFenced = () -> isFenced(1) || isFenced(2) || isFenced(3);
        universe.runUntil(isOneFenced, ms * MS);
        assertFalse(isOneFenced.getAsBoolean(), "at " + universe.nowNanos() / MS + " ms");
    }

    @Test
    void theSwitchAndASessionThatTheUserHasSetKeepKafkasPace() {
        for (var settings : List.of(Map.of("moldau.fast.failover", "false"),
                Map.of("broker.session.timeout.ms", "9000"))) {
            var cluster = new FastFailoverTest();
            cluster.start(settings);
            cluster.host(cluster.broker).kill();

            cluster.universe.run(6_900 * MS);
            assertFalse(cluster.isFenced(cluster.broker));
            cluster.within(2_200, () -> cluster.isFenced(cluster.broker));
        }
    }

    private void start(Map<String, String> more) {
        for (int id = 1; id <= 3; id++) {
            var all = new TreeMap<>(more);
            all.putAll(Map.of("process.roles", "broker,controller", "node.id", "" + id, "log.dirs", DATA.path(),
                    "listeners", "PLAINTEXT://node" + id + ":9092,CONTROLLER://node" + id + ":9093",
                    "controller.listener.names", "CONTROLLER",
                    "controller.quorum.voters", "1@node1:9093,2@node2:9093,3@node3:9093"));
            SimWorld world = host(id).boot(1);
            new Format(world, new Format.Wish(Machine.CLUSTER, id, true, Format.Quorum.None.FIXED,
                    Bootstrap.atFormat(Features.METADATA_LATEST), true))
                    .run(new Directories(world, List.of(DATA), DATA));
            nodes.add(Node.launch(world, ((NodeSettings.Read.Good) NodeSettings.read(all)).node(), ""));
        }
        within(30_000, () -> nodes.stream().allMatch(each -> each.ready().isDone()));
        universe.run(12_000 * MS);
        for (int id = 1; id <= 3; id++) if (node(id).leadsQuorumIn() >= 0) controller = id;
        broker = controller % 3 + 1;
        bystander = broker % 3 + 1;
    }

    private SimHost host(int id) {
        return universe.host("node" + id);
    }

    private Node node(int id) {
        return nodes.get(id - 1);
    }

    private boolean isFenced(int id) {
        return node(bystander).image().broker(id).fenced();
    }

    private List<Failover> failovers() {
        return node(bystander).failovers().after(0);
    }

    private void within(long ms, BooleanSupplier condition) {
        long begunNanos = universe.nowNanos();
        universe.runUntil(condition, 60_000 * MS);
        long tookMs = (universe.nowNanos() - begunNanos) / MS;
        assertTrue(condition.getAsBoolean() && tookMs <= ms, "it took " + tookMs + " ms");
    }
}
