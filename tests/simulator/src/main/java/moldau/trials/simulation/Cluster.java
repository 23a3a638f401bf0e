package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Endpoint;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.replication.raft.ReplicaKey;
import moldau.replication.raft.Voter;
import moldau.replication.raft.VoterSet;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Uuid;
import moldau.wire.inventory.SafeReplication;

/// The machines of a run, numbered from 1 as their nodes are.
final class Cluster {
    private static final int CLIENT_PORT = 9092;
    /// Where logs rot they are read all the time.
    private static final String SCRUB_MS = "2000";
    private static final String SCRUB_BYTES_PER_SECOND = "4194304";
    /// Where topics are tended, what brokers do by the clock they do soon.
    private static final Map<String, String> UPKEEP = Map.of(
            "log.initial.task.delay.ms", "500",
            "log.retention.check.interval.ms", "1000",
            "log.cleaner.backoff.ms", "500",
            "log.segment.delete.delay.ms", "2000",
            "log.flush.start.offset.checkpoint.interval.ms", "1000");
    /// The replication factors stay, because no balancer runs here that would let a topic grow.
    private static final List<String> MINIMUMS = List.of("min.insync.replicas", "transaction.state.log.min.isr");
    private static final int OTHER_CLIENT_PORT = 9192;
    private static final int CONTROLLER_PORT = 9093;
    private static final int MOVES_ONE_IN = 4;

    private final List<Machine> machines = new ArrayList<>();
    /// Of committed metadata that some node has known.
    private long knownEnd;

    Cluster(Stage stage) {
        Profile.Shape shape = stage.profile().shape();
        var chance = new Chance(stage.plan().seed(), "cluster", 0);
        boolean hasManyLoops = shape.isEverything() || shape.focus().isWild();
        for (int id = 1; id <= shape.machines(); id++) {
            SimHost host = stage.universe().host(name(id));
            int loops = hasManyLoops ? 2 + chance.below(3) : 1 + chance.below(2);
            machines.add(new Machine(stage, host, addresses(id, stage), shape.disks(),
                    SharedConnections.arrange(stage.plan().seed(), host, loops)));
        }
    }

    /// What a machine's lives are given in turn: in some seeds the last broker, which clients need not find
    /// at first, is at another address in each other life.
    private static List<Map<String, String>> addresses(int id, Stage stage) {
        Profile profile = stage.profile();
        long seed = stage.plan().seed();
        Map<String, String> settings = settings(id, stage.plan(), CLIENT_PORT);
        boolean moves = profile.shape().brokers() > 1 && id == lastBroker(profile.shape())
                && new Chance(seed, "addresses", 0).below(MOVES_ONE_IN) == 0;
        return moves ? List.of(settings, settings(id, stage.plan(), OTHER_CLIENT_PORT)) : List.of(settings);
    }

    private static int lastBroker(Profile.Shape shape) {
        return shape.combined() ? shape.brokers() : shape.machines();
    }

    private static String name(int id) {
        return "n" + id;
    }

    /// Where clients begin.
    static String bootstrap(Profile.Shape shape) {
        String prefix = shape.focus().hasMovingHosts() ? MovingHosts.SERVICE : "";
        var all = new ArrayList<String>();
        for (int id = 1; id <= shape.machines(); id++) {
            if (isBroker(id, shape)) all.add(prefix + name(id) + ':' + CLIENT_PORT);
        }
        return String.join(",", all);
    }

    private static boolean isController(int id, Profile.Shape shape) {
        return id <= shape.controllers();
    }

    private static boolean isBroker(int id, Profile.Shape shape) {
        return shape.combined() ? id <= shape.brokers() : id > shape.controllers();
    }

    private static Map<String, String> settings(int id, Plan plan, int clientPort) {
        Profile profile = plan.profile();
        long seed = plan.seed();
        Profile.Shape shape = profile.shape();
        Profile.Storage storage = profile.storage();
        boolean broker = isBroker(id, shape);
        boolean controller = isController(id, shape);
        var roles = new ArrayList<String>();
        var listeners = new ArrayList<String>();
        if (broker) {
            roles.add("broker");
            listeners.add("PLAINTEXT://" + name(id) + ':' + clientPort);
        }
        if (controller) {
            roles.add("controller");
            listeners.add("CONTROLLER://" + name(id) + ':' + CONTROLLER_PORT);
        }
        var addresses = new ArrayList<String>();
        for (int each = 1; each <= shape.controllers(); each++) {
            String address = name(each) + ':' + CONTROLLER_PORT;
            addresses.add(shape.isVoting() ? address : each + "@" + address);
        }
        var settings = new TreeMap<String, String>();
        settings.put("node.id", "" + id);
        settings.put("process.roles", String.join(",", roles));
        settings.put("listeners", String.join(",", listeners));
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        String quorum = shape.isVoting() ? "controller.quorum.bootstrap.servers" : "controller.quorum.voters";
        settings.put(quorum, String.join(",", addresses));
        boolean joins = shape.isVoting() && new Chance(seed, "joins", 0).below(2) == 0;
        settings.put("controller.quorum.auto.join.enable", "" + joins);
        settings.put("log.dirs", Machine.paths(shape.disks()));
        settings.put("moldau.durability", storage.fsync() && !storage.isByTopic() ? "fsync" : "replicated");
        settings.put("auto.create.topics.enable", "false");
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("offsets.topic.replication.factor", "" + storage.replicas());
        settings.put("offsets.topic.num.partitions", "2");
        settings.put("min.insync.replicas", "" + storage.inSyncMin());
        if (Fault.isRotten(seed, profile) || plan.has(FaultKind.ROT_COMPACTED)) {
            settings.put("moldau.scrub.interval.ms", SCRUB_MS);
            settings.put("moldau.scrub.bytes.per.second", SCRUB_BYTES_PER_SECOND);
        }
        var flushes = new Chance(seed, "steady flushes", 0);
        if (plan.isThorough() && flushes.below(3) > 0) {
            settings.put("log.flush.offset.checkpoint.interval.ms", "" + (1000 << flushes.below(4)));
        }
        boolean hasUpkeep = shape.hasFocus() && !shape.focus().hasDefaultTimeouts() && !shape.focus().isLean();
        if (shape.isTended() || shape.isTransacting() || hasUpkeep) settings.putAll(UPKEEP);
        if (shape.isTransacting()) {
            settings.put("transaction.state.log.num.partitions", "2");
            settings.put("transaction.state.log.replication.factor", "" + storage.replicas());
            settings.put("transaction.state.log.min.isr", "" + storage.inSyncMin());
        }
        // Topics that Apache Kafka has made get no default minimum, so such a cluster keeps its lines.
        if (!plan.hasPast() && hasDefaultMinimum(storage) && new Chance(seed, "defaults", 0).below(2) == 0) {
            settings.keySet().removeAll(MINIMUMS);
        }
        if (shape.hasFocus()) FocusProfile.settings(seed, profile, settings);
        else if (shape.isEverything()) EverythingProfile.settings(seed, storage, settings);
        if (shape.isUndeleting()) {
            settings.put("moldau.topic.undelete.hours", "1");
            settings.put("moldau.topic.undelete.min.free.percent", "0");
        } else {
            // Only the ledgers of that shape follow a topic beyond its deletion.
            settings.putIfAbsent("moldau.topic.undelete.hours", "0");
        }
        profile.tempo(seed).into(settings, seed);
        return settings;
    }

    /// Whether the nodes' defaults give a topic the minimum that the profile asks for.
    private static boolean hasDefaultMinimum(Profile.Storage storage) {
        return storage.inSyncMin() == (storage.replicas() >= SafeReplication.REPLICAS ? SafeReplication.IN_SYNC : 1);
    }

    /// Who votes at first, where that is not among the settings (KIP-853).
    static VoterSet votersAtFirst(Profile.Shape shape) {
        var all = new ArrayList<Voter>();
        for (int id = 1; id <= shape.votersAtFirst(); id++) all.add(voter(id, new Uuid(id, id)));
        return new VoterSet(all);
    }

    /// @param directory of its metadata log
    static Voter voter(int id, Uuid directory) {
        var listener = new Voter.Listener("CONTROLLER", new Endpoint(name(id), CONTROLLER_PORT));
        return new Voter(new ReplicaKey(id, directory), List.of(listener), (short) 0, (short) 1);
    }

    List<Machine> machines() {
        return machines;
    }

    /// In the order of the bootstrap addresses.
    List<Machine> brokers() {
        return machines.stream().filter(Machine::isBroker).toList();
    }

    /// Where clients find a broker in most of its lives.
    Endpoint endpoint(Machine broker) {
        return new Endpoint(name(broker.id()), CLIENT_PORT);
    }

    /// Where clients find a broker, as the metadata says.
    static Endpoint endpoint(ClusterImage image, int broker) {
        BrokerImage.Listener listener = image.broker(broker).listeners().getFirst();
        return new Endpoint(listener.host(), listener.port());
    }

    /// The listener of the active controller, or of the first while nobody is active.
    Endpoint controllerEndpoint() {
        return new Endpoint(name(president() instanceof Machine active ? active.id() : 1), CONTROLLER_PORT);
    }

    Machine machine(int id) {
        return machines.get(id - 1);
    }

    /// What the active controller knows; null while nobody leads the quorum, or who does has just begun and
    /// knows less than was known before.
    ClusterImage image() {
        for (Machine each : machines) if (each.image() != null) knownEnd = Math.max(knownEnd, each.imageEnd());
        Machine leader = president();
        ClusterImage image = leader == null ? null : leader.image();
        return image == null || leader.imageEnd() < knownEnd ? null : image;
    }

    /// Who leads the quorum in the newest epoch; null while nobody does.
    Machine president() {
        Machine leader = null;
        for (Machine each : machines) {
            boolean newer = each.leadsQuorumIn() > (leader == null ? -1 : leader.leadsQuorumIn());
            if (newer) leader = each;
        }
        return leader;
    }

    /// A number that is another when a broker has ended or begun since.
    int lives() {
        int lives = 0;
        for (Machine each : machines) lives += each.lives();
        return lives;
    }

    /// Whether no disk refuses anything.
    boolean isSound() {
        return machines.stream().flatMap(each -> each.disks().stream()).noneMatch(each -> each.ills().isFailing());
    }

    /// Starts all machines, each a little after the one before.
    void start(Universe universe) {
        for (Machine each : machines) universe.after(each.id() * 1_000_000L, each::start);
    }
}
