package moldau.cli.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.NewNode;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// A node of a cluster without TLS and logins: `--listen` founds one, `--join` adds a node to it. What
/// was decided is kept as `moldau-node/server.properties`, to be read and changed by people, and the
/// same command starts the same node again.
///
/// ```
///   first machine    moldau server start --listen 10.0.0.1 --plaintext
///   every other      moldau server start --join 10.0.0.1 --plaintext
/// ```
///
/// The first three nodes vote on metadata, so that one may fail; those after them are brokers.
final class Joining {
    private static final int PORT = 9092;
    private static final int CONNECT_MS_MAX = 5_000;

    private final Terminal terminal;
    private final Arguments given;
    private final Path folder = Path.of(NodeFolders.JOINED);

    Joining(Terminal terminal, Arguments given) {
        this.terminal = terminal;
        this.given = given;
    }

    /// Makes the node unless it was made before.
    ///
    /// @return its `server.properties`
    /// @throws Failure if the seed cannot be reached, or cannot take nodes in this way
    String properties() {
        Path file = folder.resolve("server.properties");
        if (Files.exists(file)) return file.toString();
        if (given.has("--join")) join();
        else found();
        return file.toString();
    }

    private void found() {
        String host = given.get("--listen", "");
        int port = port(host);
        FormerCluster.expectNone(host, port + 1, " --plaintext");
        var node = new NewNode(folder, 1, true, host, port, List.of(Place.shown(host) + ":" + (port + 1)));
        node.found(Map.of(), List.of());
    }

    private void join() {
        String seed = Session.withPorts(given.get("--join", ""));
        Session.run(seed, cluster -> {
            join(seed, cluster);
            return Exit.OK;
        });
    }

    private void join(String seed, ClusterClients cluster) {
        Map<String, String> inherited = InheritedSettings.of(cluster, terminal, given, folder, Map.of(), "PLAINTEXT");
        String host = given.has("--listen") ? given.get("--listen", "") : hereAsSeenBy(seed);
        int port = port(host);
        Place place = Place.in(cluster, new Endpoint(host, port), terminal);
        var node = new NewNode(folder, place.id(), place.votes(), host, port, place.controllersWith(host, port + 1));
        node.join(place.clusterId(), inherited);
    }

    private int port(String host) {
        if (!given.has("--port")) return NewNode.freePorts(host, PORT);
        long port = given.number("--port", PORT);
        if (port < 1 || port > 65_534) throw given.grammar().misused("--port must be between 1 and 65534");
        return (int) port;
    }

    /// The address of this machine on the way to the seed: the others come back by it.
    private static String hereAsSeenBy(String seed) {
        String first = seed.split(",")[0];
        int colon = first.lastIndexOf(':');
        String host = first.substring(0, colon).replaceAll("^\\[|]$", "");
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, Integer.parseInt(first.substring(colon + 1))), CONNECT_MS_MAX);
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException | NumberFormatException e) {
            throw Failure.of(Exit.NOT_REACHABLE, "M-2011 NOT_REACHABLE", first + ": " + e.getMessage())
                    .hint("use the address of",
                            "a running node, as shown in the `Kafka` line that it prints at startup");
        }
    }
}
