package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import moldau.base.LogDir;
import moldau.base.settings.Settings;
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
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.BeforeAll;

/// A simulated controller and broker, for tests that script each request and fault.
abstract class OneBrokerFixture {
    static final LogDir META = new LogDir("/meta");
    static final LogDir DATA = new LogDir("/data");
    static final long SECOND = 1_000_000_000L;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    final Universe universe = new Universe(17, Weather.CALM);
    final SimHost host = universe.host("broker");
    Node broker;
    SimWorld clients;
    private Links links;

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    void startController() {
        start(universe.host("controller"), "process.roles", "controller", "node.id", "1", "log.dirs", "/meta",
                "listeners", "CONTROLLER://controller:9093");
    }

    void startBroker() {
        broker = start(host, "process.roles", "broker", "node.id", "2", "log.dirs", "/data",
                "metadata.log.dir", "/meta", "listeners", "PLAINTEXT://broker:9092",
                "metadata.log.max.record.bytes.between.snapshots", "1",
                "offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "1");
        await(broker.ready()::isDone);
    }

    private static Node start(SimHost on, String... settings) {
        var all = new TreeMap<>(Map.of(
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.quorum.voters", "1@controller:9093",
                "moldau.durability", "replicated",
                "broker.session.timeout.ms", "1000",
                "broker.heartbeat.interval.ms", "200"));
        for (int i = 0; i < settings.length; i += 2) all.put(settings[i], settings[i + 1]);
        NodeSettings read = ((NodeSettings.Read.Good) NodeSettings.read(all)).node();
        SimWorld world = on.boot(1);
        List<LogDir> dirs = all.containsKey("metadata.log.dir") ? List.of(META, DATA) : List.of(META);
        var directories = new Directories(world, dirs, META);
        if (directories.isUnformatted()) {
            new Format(world, new Format.Wish(Machine.CLUSTER, read.nodeId(), read.isController(),
                    Format.Quorum.None.FIXED, Bootstrap.atFormat(Features.METADATA_LATEST), true)).run(directories);
        }
        return Node.launch(world, read, "");
    }

    void openLinks() {
        clients = universe.host("clients").boot(1);
        var texts = Map.of("bootstrap.servers", "broker:9092");
        links = Links.of(clients, Settings.parse(AdminSettings.TABLE, texts).orThrow(), 60_000);
    }

    Response ask(Request request) {
        var answer = links.ask(links.bootstrap().getFirst(), request);
        await(answer::isDone);
        return answer.join();
    }

    void await(BooleanSupplier done) {
        assertTrue(universe.runUntil(done, PATIENCE_NANOS));
    }
}
