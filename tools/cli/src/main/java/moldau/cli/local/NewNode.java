package moldau.cli.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.DiskFault;
import moldau.base.os.DurableFile;
import moldau.broker.config.BalanceSettings;
import moldau.broker.metadata.DirectoryRefused;
import moldau.broker.metadata.Format;
import moldau.replication.raft.VoterSet;
import moldau.server.NodeStorage;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.wire.Uuid;
import moldau.wire.record.UserScramCredentialRecord;

/// A node of a cluster that is about to be made: its settings and its empty directory.
///
/// @param folder gets `server.properties` and `data/`
/// @param votes whether it is a controller too, and not a broker alone
/// @param host where it listens, and what others are told
/// @param port of clients; controllers are at the next one
/// @param controllers `host:port` of those to ask for the quorum
public record NewNode(Path folder, int id, boolean votes, String host, int port, List<String> controllers) {
    /// Beside the settings: of which cluster the node is, should its data be lost.
    public static final String CLUSTER_ID = "cluster-id";
    /// Beside the settings until the node has become a voter, which it asks for once: who leaves stays out.
    public static final String JOINS_QUORUM = "joins-quorum";

    private static final int PORT_MAX = 65_000;
    /// Short timeouts, for a cluster to try things with. Elsewhere they would turn every pause and every busy disk
    /// into a failover. They are not the user's, so they must not turn fast failover off.
    private static final Map<String, String> ON_ONE_MACHINE = Map.of(
            "controller.quorum.fetch.timeout.ms", "1000",
            "controller.quorum.election.timeout.ms", "500",
            "controller.quorum.request.timeout.ms", "1000",
            "broker.session.timeout.ms", "1000",
            "moldau.fast.failover", "true");

    /// An id that begins with a hyphen is drawn again, because Apache Kafka's tools would read it as an option.
    public static String randomId() {
        while (true) {
            var bits = UUID.randomUUID();
            Uuid id = Uuid.random(bits.getMostSignificantBits(), bits.getLeastSignificantBits());
            if (!id.isReserved()) return id.toString();
        }
    }

    /// The first of two ports in a row that nobody listens at.
    ///
    /// @throws Failure if there are none from `from` on
    public static int freePorts(String host, int from) {
        for (int port = from; port < PORT_MAX; port += 2) {
            if (isFree(host, port) && isFree(host, port + 1)) return port;
        }
        throw Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE",
                "found no free ports on " + host + ", starting from port " + from);
    }

    private static boolean isFree(String host, int port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port), 1);
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    public Path properties() {
        return folder.resolve("server.properties");
    }

    /// Where controllers reach this one.
    public String controller() {
        return shown() + ":" + (port + 1);
    }

    private String shown() {
        return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }

    private SortedMap<String, String> settings(Map<String, String> more) {
        String clients = "PLAINTEXT://" + shown() + ":" + port;
        var settings = new TreeMap<String, String>();
        settings.put("node.id", Integer.toString(id));
        settings.put("process.roles", votes ? "broker,controller" : "broker");
        settings.put("listeners", votes ? clients + ",CONTROLLER://" + controller() : clients);
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("controller.quorum.bootstrap.servers", String.join(",", controllers));
        // The controllers may have a session of one second, from `cluster up`.
        settings.put("broker.heartbeat.interval.ms", "250");
        settings.put("log.dirs", folder.resolve("data").toAbsolutePath().toString());
        settings.put("auto.create.topics.enable", "false");
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.putAll(more);
        return settings;
    }

    /// Makes the first node of a cluster, which is its only voter.
    ///
    /// @param more settings that beat those of every new node
    /// @param users who can log in from the start
    public void found(Map<String, String> more, List<UserScramCredentialRecord> users) {
        Map<String, String> settings = settings(ofFounder(more));
        String clusterId = randomId();
        format(settings, clusterId, storage(settings).standalone(), users);
        complete(settings, clusterId, false);
    }

    /// Makes one of several nodes that found a cluster together on this machine.
    void foundWith(String clusterId, VoterSet voters) {
        Map<String, String> settings = settings(ofFounder(ON_ONE_MACHINE));
        format(settings, clusterId, new Format.Quorum.Initial(voters), List.of());
        complete(settings, clusterId, false);
    }

    /// A new cluster balances itself. A node that joins later copies the mode from a running broker.
    private static Map<String, String> ofFounder(Map<String, String> more) {
        var settings = new TreeMap<>(more);
        settings.putIfAbsent(BalanceSettings.MOLDAU_BALANCE.key(), "act");
        return settings;
    }

    /// Makes a node of a cluster that is there.
    ///
    /// @param more settings that beat those of every new node
    public void join(String clusterId, Map<String, String> more) {
        Map<String, String> settings = settings(more);
        format(settings, clusterId, Format.Quorum.None.ELSEWHERE, List.of());
        complete(settings, clusterId, votes);
    }

    /// Writes one of the small files beside a node's settings.
    public static void note(Path file, String text) {
        try {
            DurableFile.ORDINARY.replace(file, text);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", file + ": " + e.getMessage());
        }
    }

    private static NodeStorage storage(Map<String, String> settings) {
        return new NodeStorage(SettingsFile.ofNode(ConfigProviders.filled(settings, System.getenv())));
    }

    private void format(Map<String, String> settings, String clusterId, Format.Quorum quorum,
            List<UserScramCredentialRecord> users) {
        var bootstrap = new ArrayList<>(Bootstrap.atFormat(Features.METADATA_LATEST));
        bootstrap.addAll(users);
        NodeStorage storage = storage(settings);
        try {
            UnusedData.empty(DurableFile.PRIVATE.createDirectories(folder.resolve("data")));
            storage.format(clusterId, quorum, bootstrap, false);
        } catch (IOException | DirectoryRefused | DiskFault e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", "node " + id + " was not formatted: "
                    + e.getMessage());
        }
    }

    /// The settings come last, because a node that has them and no data is taken for one that has lost its disk.
    /// Without them, the same command begins again.
    private void complete(Map<String, String> settings, String clusterId, boolean joinsQuorum) {
        var lines = new ArrayList<String>();
        settings.forEach((key, value) -> lines.add(key + "=" + NewUser.escaped(value)));
        note(folder.resolve(CLUSTER_ID), clusterId + "\n");
        try {
            if (joinsQuorum) note(folder.resolve(JOINS_QUORUM), "");
            else Files.deleteIfExists(folder.resolve(JOINS_QUORUM));
            DurableFile.PRIVATE.replace(properties(), lines);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", folder + ": " + e.getMessage());
        }
    }
}
