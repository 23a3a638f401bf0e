package moldau.cli.pod;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;

/// Decides whether the first pod, with an empty volume, creates a cluster or returns to one. It creates one only after
/// every other controller has said that it has no metadata. A silent controller may hold the cluster, so the pod waits.
final class Founding {
    private static final String LOG_END = "kafka_server_raftmetrics_log_end_offset ";
    private static final int TIMEOUT_MS = 5_000;
    private static final long PAUSE_MS = 250;
    private static final int ROUNDS_PER_MESSAGE = 120;

    enum Metadata { NONE, SOME, UNKNOWN }

    private final Function<String, Metadata> ask;
    private final Function<String, List<String>> resolve;

    /// @param ask returns what the node on a host has
    /// @param resolve returns the addresses behind a DNS name
    Founding(Function<String, Metadata> ask, Function<String, List<String>> resolve) {
        this.ask = ask;
        this.resolve = resolve;
    }

    /// Asks the other pods through their metrics, which need no authentication and no quorum.
    static Founding over(int metricsPort) {
        return new Founding(host -> metadataAt(host, metricsPort), Founding::addresses);
    }

    /// Blocks until the answer is certain.
    ///
    /// @param allPods the DNS name of all pods, including those that are only brokers
    /// @throws Failure if only brokers still have metadata
    boolean isNewCluster(List<String> otherControllers, String allPods, PrintStream out) {
        for (int round = 0; ; round++) {
            var silent = new ArrayList<String>();
            for (String host : otherControllers) {
                Metadata found = ask.apply(host);
                if (found == Metadata.SOME) return false;
                if (found == Metadata.UNKNOWN) silent.add(host);
            }
            if (silent.isEmpty()) break;
            if (round % ROUNDS_PER_MESSAGE == 0) {
                out.println("the volume is empty; waiting to learn from " + String.join(", ", silent)
                        + " whether the cluster exists");
                out.flush();
            }
            pause();
        }
        for (String address : resolve.apply(allPods)) {
            if (ask.apply(address) != Metadata.SOME) continue;
            throw Failure.of(Exit.FAILED, "M-2036 DATA_GONE", "the volumes of all controllers are empty, but the broker"
                    + " at " + address + " belongs to an existing cluster")
                    .hint("to keep the cluster", "restore the volumes of the controllers")
                    .hint("to start a new cluster", "delete the volumes of all pods");
        }
        return true;
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the other controllers", e);
        }
    }

    static Metadata metadataAt(String host, int port) {
        try {
            URLConnection connection = new URI("http", null, host, port, "/metrics", null, null).toURL()
                    .openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            try (var in = new BufferedReader(
                    new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
                return in.lines().filter(line -> line.startsWith(LOG_END)).findFirst()
                        .map(line -> Double.parseDouble(line.substring(LOG_END.length())) > 0
                                ? Metadata.SOME : Metadata.NONE)
                        .orElse(Metadata.UNKNOWN);
            }
        } catch (IOException | UncheckedIOException | URISyntaxException | NumberFormatException _) {
            return Metadata.UNKNOWN;
        }
    }

    private static List<String> addresses(String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name)).map(InetAddress::getHostAddress).toList();
        } catch (UnknownHostException _) {
            return List.of();
        }
    }
}
