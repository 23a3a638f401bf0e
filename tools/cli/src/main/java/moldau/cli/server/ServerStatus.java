package moldau.cli.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.NodeSettings;
import moldau.cli.local.NodeFile;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Terminal;

/// `moldau server status`: whether a node runs on the data here, where it listens and since when.
public final class ServerStatus {
    private static final String USAGE = "moldau server status [FILE] [-c FILE] [-o json]";
    private static final int CONNECT_MS = 2_000;

    private ServerStatus() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = NodeOptions.grammar(USAGE)
                .choice("-o,--output", "json", "print the result as one line of JSON")
                .read(words);
        if (given.has("--help")) {
            terminal.out().print(given.grammar().help());
            return Exit.OK;
        }
        String service = NodeOptions.serviceFile(given, terminal.environment());
        NodeSettings settings = service == null ? NodeOptions.read(given, terminal.environment())
                : NodeOptions.read(given, service, terminal.environment());
        NodeFile file = ServerStop.running(given, settings);
        if (file.isStarting()) {
            throw Failure.of(Exit.NOT_REACHABLE, "M-2011 NOT_REACHABLE", "process " + file.pid()
                    + " is still starting: it recovers its logs, or waits for a controller");
        }
        if (!answers(file.localAddress())) {
            throw Failure.of(Exit.NOT_REACHABLE, "M-2011 NOT_REACHABLE",
                    "process " + file.pid() + " is running, but does not answer at " + file.address());
        }
        String data = Path.of(settings.metadataLogDir()).toAbsolutePath().toString();
        long seconds = Math.max(0, System.currentTimeMillis() - file.startedMs()) / 1000;
        if (given.get("-o", "").equals("json")) {
            terminal.out().println(new JsonObject().with("state", "running").with("pid", file.pid())
                    .with("kafka", file.address()).with("data", data).with("uptimeSeconds", seconds)
                    .with("version", file.version()));
        } else {
            terminal.out().println(file.version() + " runs");
            terminal.out().println("  data     " + data);
            terminal.out().println("  Kafka    " + file.address());
            terminal.out().println("  process  " + file.pid() + ", for " + Amounts.span(seconds * 1_000));
        }
        return Exit.OK;
    }

    private static boolean answers(String address) {
        int colon = address.lastIndexOf(':');
        if (colon < 0) return false;
        String host = address.substring(0, colon).replace("[", "").replace("]", "");
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1))),
                    CONNECT_MS);
            return true;
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }
}
