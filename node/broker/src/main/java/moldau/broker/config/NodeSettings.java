package moldau.broker.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.Network;
import moldau.base.settings.Settings;

/// What one node was told at start, all of it checked and fitting together.
///
/// @param settings everything by key, see [BrokerSettings]; `node.id` is always given
/// @param isBroker holds partitions and serves clients
/// @param isController votes on metadata
/// @param listeners where we listen, controller listeners included, in the order given
/// @param advertised what the settings say of the broker's addresses; [AdvertisedAddresses] replaces the wildcards
/// @param advertisedControllers the same for each of `controllerListeners`
/// @param controllerListeners of `listeners` those for the quorum, the preferred one first; empty
///        for a mere broker
/// @param interBrokerListener name of the listener brokers use among themselves
/// @param controllerProtocol how controllers are spoken to
/// @param logDirs at least one, as written
/// @param metadataLogDir where `__cluster_metadata` is
/// @param voters of a fixed quorum; empty where voters may change
/// @param bootstrap controllers to begin with; empty where the voters are fixed
/// @param warnings what deserves a line in the log, one sentence each
public record NodeSettings(
        Settings settings,
        boolean isBroker,
        boolean isController,
        List<Listener> listeners,
        List<Listener> advertised,
        List<Listener> advertisedControllers,
        List<Listener> controllerListeners,
        String interBrokerListener,
        SecurityProtocol controllerProtocol,
        List<String> logDirs,
        String metadataLogDir,
        List<Voter> voters,
        List<Endpoint> bootstrap,
        List<String> warnings) {

    /// The outcome of reading.
    public sealed interface Read {
        record Good(NodeSettings node) implements Read {}

        /// @param complaints everything that is wrong, one sentence each
        record Bad(List<String> complaints) implements Read {
            /// All complaints, one a line.
            public String message() {
                return String.join("\n", complaints);
            }
        }
    }

    /// Reads a node's settings as they stand in `server.properties`.
    ///
    /// Where Kafka would listen on all interfaces for want of a `listeners` line, we listen on
    /// loopback only; see docs/reference/differences.md.
    public static Read read(Map<String, String> given) {
        if (given.containsKey("zookeeper.connect") && given.getOrDefault("process.roles", "").isBlank()) {
            return new Read.Bad(List.of("These settings are for a broker in ZooKeeper mode: they have zookeeper.connect"
                    + " and no process.roles. Like Apache Kafka 4, Moldau runs only in KRaft mode. Migrate an existing"
                    + " cluster to KRaft with Apache Kafka 3.9 first. For a new cluster, start from"
                    + " config/server.properties."));
        }
        Map<String, String> texts = new TreeMap<>(given);
        List<String> complaints = new ArrayList<>();
        alignIds(texts, complaints);
        ReplicationFit.forgetGenerated(texts);
        return switch (Settings.parse(BrokerSettings.TABLE, texts)) {
            case Settings.Parsed.Good(Settings settings) ->
                    new NodeReading(settings, complaints).read();
            case Settings.Parsed.Bad(List<String> more) -> {
                complaints.addAll(more);
                yield new Read.Bad(List.copyOf(complaints));
            }
        };
    }

    /// The settings of a node that was told nothing: one node for development, broker and
    /// controller in one process, loopback only.
    ///
    /// @param changes settings that differ, from the command line
    public static Read development(Map<String, String> changes) {
        Map<String, String> given = new LinkedHashMap<>(DEVELOPMENT);
        given.putAll(changes);
        return read(given);
    }

    /// As Kafka's own sample file for one node, where they have the same purpose.
    static final Map<String, String> DEVELOPMENT = Map.ofEntries(
            Map.entry(BrokerSettings.NODE_ID.key(), "1"),
            Map.entry(BrokerSettings.PROCESS_ROLES.key(), "broker,controller"),
            Map.entry(BrokerSettings.LISTENERS.key(), "PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093"),
            Map.entry(BrokerSettings.CONTROLLER_LISTENER_NAMES.key(), "CONTROLLER"),
            Map.entry(QuorumSettings.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS.key(), "127.0.0.1:9093"),
            Map.entry(QuorumSettings.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS.key(), "1000"),
            Map.entry(QuorumSettings.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS.key(), "500"),
            Map.entry(QuorumSettings.CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS.key(), "1000"),
            Map.entry(QuorumSettings.BROKER_SESSION_TIMEOUT_MS.key(), "1000"),
            Map.entry(QuorumSettings.BROKER_HEARTBEAT_INTERVAL_MS.key(), "200"),
            Map.entry(BrokerSettings.LOG_DIRS.key(), "moldau-data"),
            Map.entry(BrokerSettings.AUTO_CREATE_TOPICS_ENABLE.key(), "false"),
            Map.entry(GroupCoordinatorSettings.GROUP_INITIAL_REBALANCE_DELAY_MS.key(), "0"));

    public int nodeId() {
        return settings.get(BrokerSettings.NODE_ID);
    }

    /// Whether this node is a cluster by itself, so that it may format empty directories unasked. A node whose only
    /// bootstrap server is another machine belongs to that machine's cluster, and has lost its disk or is new. Blocks.
    public boolean isOwnCluster(Network network) {
        if (!isController || !isBroker) return false;
        if (!voters.isEmpty()) return voters.size() == 1 && voters.getFirst().id() == nodeId();
        if (bootstrap.size() != 1) return false;
        String host = bootstrap.getFirst().host();
        return bootstrap.getFirst().isLoopback()
                || Stream.of(listeners, advertised, advertisedControllers).flatMap(List::stream)
                        .anyMatch(each -> each.at().host().equalsIgnoreCase(host))
                || network.isLocal(host);
    }

    /// `broker.id` and `node.id` are one setting with two names.
    private static void alignIds(Map<String, String> texts, List<String> complaints) {
        String node = texts.get(BrokerSettings.NODE_ID.key());
        String broker = texts.get(BrokerSettings.BROKER_ID.key());
        if (node == null && broker != null) {
            texts.put(BrokerSettings.NODE_ID.key(), broker);
        } else if (node != null && broker == null) {
            texts.put(BrokerSettings.BROKER_ID.key(), node);
        } else if (node != null && !node.trim().equals(broker.trim())) {
            complaints.add("node.id and broker.id are one setting, but have different values. Remove broker.id.");
        }
    }
}
