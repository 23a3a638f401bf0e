package moldau.cli.pod;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.Web;
import moldau.base.fault.WebFault;
import moldau.base.os.OsWeb;
import moldau.base.os.TokenFile;
import moldau.cli.pod.Founding.Metadata;

/// Queries the other pods on their metrics port, which needs no quorum.
///
/// @param token the token for metrics, which all pods share if they ask for one
record OtherPods(int port, TokenFile token) {
    static final String LOG_END = "kafka_server_raftmetrics_log_end_offset ";

    private static final int TIMEOUT_MS = 5_000;
    private static final Web.Route ROUTE = Web.Route.DEFAULT.direct().withTimeouts(TIMEOUT_MS, TIMEOUT_MS);

    Metadata metadata(String host) {
        try {
            return get(host, "/metrics", (_, body) -> lines(body).filter(line -> line.startsWith(LOG_END)).findFirst())
                    .map(line -> Double.parseDouble(line.substring(LOG_END.length())) > 0
                            ? Metadata.SOME : Metadata.NONE)
                    .orElse(Metadata.UNKNOWN);
        } catch (WebFault | UncheckedIOException | URISyntaxException | NumberFormatException _) {
            return Metadata.UNKNOWN;
        }
    }

    /// Returns null if no node runs there.
    String clusterId(String host) {
        try {
            return get(host, "/cluster-id", (status, body) -> status != 200 ? null
                    : lines(body).findFirst().filter(id -> !id.isBlank()).orElse(null));
        } catch (WebFault | UncheckedIOException | URISyntaxException _) {
            return null;
        }
    }

    private <T> T get(String host, String path, OsWeb.BodyReader<T> reader) throws URISyntaxException {
        String url = new URI("http", null, host, port, path, null, null).toString();
        return OsWeb.WEB.read(new Web.Request(url, headers(), null), ROUTE, reader);
    }

    private Map<String, String> headers() {
        try {
            return Map.of("Authorization", "Bearer " + token.read());
        } catch (IOException _) {
            // A cluster without logins has no token.
            return Map.of();
        }
    }

    private static Stream<String> lines(InputStream body) {
        return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8)).lines();
    }

    static List<String> addresses(String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name)).map(InetAddress::getHostAddress).toList();
        } catch (UnknownHostException _) {
            return List.of();
        }
    }
}
