package moldau.cli.table;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.metrics.Exposition;
import moldau.base.metrics.Recent;
import moldau.base.os.TokenFile;
import moldau.base.settings.SecuritySettings;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.http.Answerer;
import moldau.http.HttpListener;
import moldau.http.Routes;
import moldau.tables.TableMetrics;
import moldau.tables.TableWriter;
import moldau.tables.place.TablePlace;

/// `moldau table run --metrics`. The metrics name topics, so a writer that logs in to its cluster asks for a token.
final class WriterMetrics {
    static final String TOKEN_FILE = "--metrics-token-file";
    static final String DEFAULT_FILE = "metrics.token";

    private WriterMetrics() {}

    /// Returns null if no metrics are wanted.
    static HttpListener serve(
            Terminal terminal, Arguments given, ClusterClients cluster, TableWriter writer, TablePlace place) {
        given.require(TOKEN_FILE, "--metrics");
        if (!given.has("--metrics")) return null;
        Endpoint at = address(given);
        TokenFile token = given.has(TOKEN_FILE) || SecuritySettings.isSecured(cluster.settings())
                ? token(terminal, given) : null;
        Answerer metrics = call -> {
            if (token != null && !token.matches(call.bearerToken())) throw call.withoutToken("the writer's token file");
            String text = Exposition.text(TableMetrics.of(writer.health(), place.isWaiting()), new Recent(), 0);
            call.send(200, Exposition.CONTENT_TYPE, text.getBytes(StandardCharsets.UTF_8));
        };
        // On a network, callers use names that this process cannot know, so only loopback has a check of the host.
        Routes routes = at.isLoopback() ? new Routes().get("/metrics", metrics)
                : new Routes().open("GET", "/metrics", metrics);
        try {
            HttpListener listener = HttpListener.start(at.host(), at.port(), false, routes);
            terminal.err().println("The metrics are at " + listener.address() + "/metrics"
                    + (token == null ? "" : ", for the bearer token in " + token.path()));
            return listener;
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE", "cannot serve the metrics: " + e.getMessage());
        }
    }

    private static Endpoint address(Arguments given) {
        Matcher address = Pattern.compile("(?:(.+):)?(\\d{1,5})").matcher(given.get("--metrics", ""));
        if (!address.matches() || Integer.parseInt(address.group(2)) > 65_535) {
            throw given.grammar().misused("--metrics needs a port, or host:port");
        }
        return new Endpoint(Objects.requireNonNullElse(address.group(1), "127.0.0.1"),
                Integer.parseInt(address.group(2)));
    }

    /// A token that cannot be had is no reason to stop writing tables.
    private static TokenFile token(Terminal terminal, Arguments given) {
        var token = new TokenFile(Path.of(given.get(TOKEN_FILE, DEFAULT_FILE)).toAbsolutePath());
        try {
            token.createIfMissing().read();
        } catch (IOException e) {
            terminal.err().println("warning nobody can read the metrics until " + token.path() + " holds a token, or "
                    + TOKEN_FILE + " names another file: " + e);
        }
        return token;
    }
}
