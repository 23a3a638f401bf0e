package moldau.cli.session;

import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.World;
import moldau.cli.local.ClientFile;
import moldau.client.Consumer;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.consumer.RecordTimes;
import moldau.client.engine.consumer.WholeBatches;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// The cluster a command is about, and the clients a command needs of it. Each has a loop of its own,
/// so none is opened before it is asked for.
public final class ClusterClients implements AutoCloseable {
    private static final String BROKERS = "bootstrap.servers";
    private static final String CONTROLLERS = "bootstrap.controllers";
    /// A topic that is made by itself is there long before.
    private static final long CREATION_MS_MAX = 10_000;
    /// A node hears of a topic that another has just made within moments.
    private static final long HEARSAY_MS_MAX = 500;

    private final Map<String, String> settings;
    private final boolean usesClientFile;
    private ClusterAdmin admin;
    /// Null for this machine.
    private World world;
    /// Null if a cluster that is not there is not waited for.
    private ClusterStart start;

    /// @param brokers `host:port`, by commas
    /// @param settings of the connection, as Kafka's clients name them
    public ClusterClients(String brokers, Map<String, String> settings) {
        this(BROKERS, brokers, settings);
    }

    private ClusterClients(String key, String addresses, Map<String, String> settings) {
        boolean isTold = settings.containsKey("security.protocol") || !key.equals(BROKERS);
        this.settings = new HashMap<>(isTold ? Map.of() : ClientFile.of(addresses));
        this.usesClientFile = !this.settings.isEmpty();
        this.settings.putAll(settings);
        this.settings.remove(BROKERS);
        this.settings.remove(CONTROLLERS);
        this.settings.put(key, addresses);
        this.settings.putIfAbsent("client.id", "moldau");
    }

    /// The cluster as its controllers know it; clients of it can only be a [ClusterAdmin].
    ///
    /// @param controllers `host:port`, by commas
    public static ClusterClients ofControllers(String controllers, Map<String, String> settings) {
        return new ClusterClients(CONTROLLERS, controllers, settings);
    }

    /// Has the first question wait for a cluster that is still starting, as Kafka's tools do.
    ///
    /// @param err is told after a second what is waited for
    /// @param msMax how long; below 0 as long as a question may take, `default.api.timeout.ms`
    public ClusterClients patient(PrintStream err, long msMax) {
        start = new ClusterStart(err, msMax);
        return this;
    }

    /// Lets the admin client run in a world that is lent, unless that is null.
    ClusterClients in(World lent) {
        world = lent;
        return this;
    }

    /// Where it was to be found, as given.
    public String address() {
        return settings.getOrDefault(BROKERS, settings.get(CONTROLLERS));
    }

    /// Whether it took settings from the [ClientFile], which the user has not named.
    boolean usesClientFile() {
        return usesClientFile;
    }

    /// How it is reached, secrets included.
    public Map<String, String> settings() {
        return Map.copyOf(settings);
    }

    /// Closed with the cluster.
    public ClusterAdmin admin() {
        if (admin == null) {
            admin = ClusterAdmin.open(world, settings);
            if (start != null) start.await(admin);
        }
        return admin;
    }

    /// The controller that is active. What brokers call the controller in their metadata may be any broker,
    /// to which old clients send what it then passes on (KIP-590).
    ///
    /// @return -1 if there is none, or nobody may know
    public int activeController() {
        try {
            return admin().quorum().describe().partition().leaderId();
        } catch (Refused | Unreachable e) {
            // With ZooKeeper one of the brokers is the controller.
            boolean hasNoQuorum = e instanceof Refused it && it.code() == Errors.UNSUPPORTED_VERSION;
            return hasNoQuorum ? admin().nodes().describe().controllerId() : -1;
        }
    }

    /// A topic that is there.
    ///
    /// @throws Refused if it is not
    public MetadataResponse.Topic topic(String name) {
        MetadataResponse.Topic topic = admin().topics().find(name);
        if (topic == null) throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "topic " + name, null);
        return topic;
    }

    /// Waits for a topic that is to be written to, and has it made if the cluster does that unasked.
    ///
    /// @throws Refused if it will not come
    public void awaitTopic(String name) {
        await(name, HEARSAY_MS_MAX);
    }

    /// Waits until the cluster speaks of a topic that was made just now: with many partitions some nodes
    /// take their time.
    ///
    /// @throws Refused if it does not
    public void awaitMade(String name) {
        await(name, CREATION_MS_MAX);
    }

    private void await(String name, long hearsayMsMax) {
        ClusterAdmin admin = admin();
        Wait wait = admin.waiting();
        while (true) {
            MetadataResponse heard = admin.topics().withBrokersCreating(name);
            short code = heard.topics().getFirst().errorCode();
            if (code == Errors.NONE || code == Errors.LEADER_NOT_AVAILABLE) return;
            long tookMs = wait.elapsedMs();
            boolean comes = code == Errors.UNKNOWN_TOPIC_OR_PARTITION
                    && (tookMs < hearsayMsMax || tookMs < CREATION_MS_MAX && createsTopics(heard.brokers()));
            if (!comes) throw new Refused(code, "topic " + name, null);
            wait.pause();
        }
    }

    private boolean createsTopics(List<MetadataResponse.Broker> brokers) {
        if (brokers.isEmpty()) return false;
        var found = admin().configs().of(AdminConfigs.BROKER, Integer.toString(brokers.getFirst().nodeId()),
                List.of("auto.create.topics.enable"));
        return !found.isEmpty() && "true".equals(found.getFirst().value());
    }

    /// @param chosen settings that options stand for: they beat those of the connection
    public Producer producer(Map<String, String> chosen) {
        return Producer.open(with(chosen));
    }

    /// @param chosen settings that options stand for: they beat those of the connection
    public PlainConsumer consumer(Map<String, String> chosen) {
        return PlainConsumer.open(with(chosen));
    }

    /// As above, for a consumer that reads only timestamps. It commits nothing, even if the connection names a group.
    public Consumer recordTimes(Map<String, String> chosen) {
        var all = new HashMap<>(chosen);
        all.put("enable.auto.commit", "false");
        return RecordTimes.open(with(all));
    }

    /// As above, for a consumer that hands out whole batches.
    public PlainConsumer batchConsumer(Map<String, String> chosen, WholeBatches<?> shape) {
        return PlainConsumer.openForBatches(with(chosen), shape);
    }

    /// What a command likes better than a client's default, for the clients that are opened from now on. What the
    /// connection's settings say stays.
    public void prefer(String key, String value) {
        settings.putIfAbsent(key, value);
    }

    private Map<String, String> with(Map<String, String> chosen) {
        var all = new HashMap<>(settings);
        all.putAll(chosen);
        return all;
    }

    @Override
    public void close() {
        if (admin != null) admin.close();
    }
}
