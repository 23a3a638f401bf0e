package moldau.cli.pod;

import java.io.BufferedReader;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import moldau.cli.pod.Founding.Metadata;

/// Queries the other pods on their metrics port, which needs no authentication and no quorum.
///
/// @param formerId the cluster id to assume for older releases without `/cluster-id`; null if it is not known
record OtherPods(int port, String formerId) {
    static final String LOG_END = "kafka_server_raftmetrics_log_end_offset ";

    private static final int TIMEOUT_MS = 5_000;

    Metadata metadata(String host) {
        try (BufferedReader in = get(host, "/metrics")) {
            return in.lines().filter(line -> line.startsWith(LOG_END)).findFirst()
                    .map(line -> Double.parseDouble(line.substring(LOG_END.length())) > 0
                            ? Metadata.SOME : Metadata.NONE)
                    .orElse(Metadata.UNKNOWN);
        } catch (IOException | UncheckedIOException | URISyntaxException | NumberFormatException _) {
            return Metadata.UNKNOWN;
        }
    }

    /// Returns null if no node runs there.
    String clusterId(String host) {
        try (BufferedReader in = get(host, "/cluster-id")) {
            return in.readLine() instanceof String id && !id.isBlank() ? id : null;
        } catch (FileNotFoundException _) {
            return formerId;
        } catch (IOException | URISyntaxException _) {
            return null;
        }
    }

    private BufferedReader get(String host, String path) throws IOException, URISyntaxException {
        URLConnection connection = new URI("http", null, host, port, path, null, null).toURL()
                .openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        return new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
    }

    static List<String> addresses(String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name)).map(InetAddress::getHostAddress).toList();
        } catch (UnknownHostException _) {
            return List.of();
        }
    }
}
