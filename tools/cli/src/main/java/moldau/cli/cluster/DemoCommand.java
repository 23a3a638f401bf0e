package moldau.cli.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.analytics.demo.AnalyticsDemo;
import moldau.analytics.demo.Nodes;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.cli.local.LocalCluster;
import moldau.cli.local.LocalNode;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.session.Session;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.server.Version;

/// `moldau demo analytics [--rate 200]`: simulates the visitors of a web shop and serves a dashboard that counts them.
/// Starts its own node if no broker is named and no local cluster is running.
public final class DemoCommand {
    private static final String FOLDER = "moldau-demo";
    private static final int RATE_MAX = 50_000;
    private static final int CONNECT_MS = 300;

    private DemoCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String which = words.isEmpty() ? "" : words.getFirst();
        if (!which.equals("analytics")) {
            throw CommandNames.unknownVerb("demo", which);
        }
        Arguments given = Session.read(terminal, Session.grammar("moldau demo analytics [--rate 200]")
                .value("--rate", "views", "simulated page views per second; 0 counts only your own pages"),
                words.subList(1, words.size()));
        if (given == null) return Exit.OK;
        long rate = given.number("--rate", 200);
        if (rate < 0 || rate > RATE_MAX) throw given.grammar().misused("--rate must be between 0 and " + RATE_MAX);
        LogProvider.install();
        LogLevels.ofProcess().obey(Map.of("KAFKA_LOG4J_ROOT_LOGLEVEL", "WARN"));
        LogLevels.ofProcess().obey(terminal.environment());
        var ours = new LocalCluster(Path.of(LocalCluster.FOLDER));
        var own = new LocalCluster(Path.of(FOLDER));
        boolean isOwn = false;
        Map<String, String> connection = Session.settings(terminal, given);
        String brokers = connection.get("bootstrap.servers");
        if (brokers.isEmpty()) {
            brokers = NodeFolders.addressHere();
            isOwn = !answers(brokers);
            if (isOwn) brokers = started(terminal, own);
        }
        boolean isLocal = brokers.equals(ours.addresses());
        connection.put("bootstrap.servers", brokers);
        var options = new AnalyticsDemo.Options(connection, (int) rate, Path.of(FOLDER, "state"), Version.text(),
                isLocal ? new LocalNodes(ours) : Nodes.NONE);
        try (Stopping stopping = Stopping.onSignal(); AnalyticsDemo demo = AnalyticsDemo.start(options)) {
            terminal.out().println("The site is running. Its dashboard is at  " + demo.address());
            terminal.out().println("  records      moldau consume pageviews -b " + brokers.split(",")[0]);
            String script = demo.address().replace("/analytics", "/moldau.js");
            terminal.out().println("  your pages   <script defer src=\"" + script + "\"></script>");
            if (!isLocal) terminal.out().println("  try a crash  moldau cluster up, then run this command again");
            if (connection.containsKey("security.protocol")) {
                terminal.out().println("The dashboard has no authentication: anyone on this machine can use it with"
                        + " your permissions.");
            }
            terminal.out().println("Ctrl-C closes it.");
            terminal.out().flush();
            stopping.await();
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2021 NO_DEMO", e.getMessage());
        } finally {
            if (isOwn) own.stop(own.nodes());
        }
        return Exit.OK;
    }

    private static boolean answers(String brokers) {
        for (String each : brokers.split(",")) {
            int colon = each.lastIndexOf(':');
            try (var socket = new Socket()) {
                int port = Integer.parseInt(each.substring(colon + 1));
                socket.connect(new InetSocketAddress(each.substring(0, colon), port), CONNECT_MS);
                return true;
            } catch (IOException e) {
                // This broker is unreachable, so try the next address.
                continue;
            }
        }
        return false;
    }

    private static String started(Terminal terminal, LocalCluster own) {
        terminal.out().println("No node is running here. Starting one in " + own.folder() + " ...");
        terminal.out().flush();
        if (own.nodes().isEmpty()) own.make(1, 9092);
        own.start(own.nodes());
        return own.addresses();
    }

    /// Lets the demo's dashboard kill and start local nodes, as `moldau cluster kill` and `start` do.
    private record LocalNodes(LocalCluster cluster) implements Nodes {
        @Override
        public List<Node> all() {
            return cluster.nodes().stream()
                    .map(each -> new Node(each.id(), each.isReady())).toList();
        }

        @Override
        public void kill(int id) {
            ProcessHandle process = cluster.node(id).process();
            if (process != null) process.destroyForcibly();
        }

        @Override
        public void start(int id) {
            LocalNode node = cluster.node(id);
            if (node.process() == null) node.start();
        }
    }
}
