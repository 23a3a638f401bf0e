package moldau.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import moldau.base.os.TokenFile;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.http.Call;
import moldau.http.Refusal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides who may read a listener's metrics and the reasons of its health checks, which name topics, groups and
/// directories. Where other callers have to log in, these need the bearer token in the node's [#tokenFile].
public final class MetricsAccess {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsAccess.class);

    public static final String FILE = "metrics.token";

    /// Null if the listener asks for no token.
    private final TokenFile token;
    private final Predicate<Call> isTrusted;

    private MetricsAccess(TokenFile token, Predicate<Call> isTrusted) {
        this.token = token;
        this.isTrusted = isTrusted;
    }

    /// @param hasLogin whether the listener's other routes ask for a login
    /// @param isTrusted says which callers may read if there is no login at all
    static MetricsAccess of(NodeSettings node, boolean hasLogin, Predicate<Call> isTrusted) {
        boolean isNamed = !node.settings().get(BrokerSettings.MOLDAU_METRICS_TOKEN_FILE).isEmpty();
        boolean asks = (hasLogin || isNamed || Strangers.areKeptOut(node))
                && !node.settings().get(BrokerSettings.MOLDAU_METRICS_OPEN);
        if (!asks) return new MetricsAccess(null, isTrusted);
        TokenFile token = tokenFile(node);
        try {
            token.createIfMissing().read();
            LOG.info("Requests for /metrics need the bearer token in {}", token.path());
        } catch (IOException e) {
            LOG.error("Nobody can read /metrics until {} holds a token: {}", token.path(), e.toString());
        }
        return new MetricsAccess(token, _ -> false);
    }

    public static TokenFile tokenFile(NodeSettings node) {
        String named = node.settings().get(BrokerSettings.MOLDAU_METRICS_TOKEN_FILE);
        return new TokenFile((named.isEmpty() ? Path.of(node.metadataLogDir()).resolve(FILE) : Path.of(named))
                .toAbsolutePath());
    }

    boolean admits(Call call) {
        return isTrusted.test(call) || token != null && token.matches(call.bearerToken());
    }

    /// @throws Refusal unless the caller may read the metrics
    void require(Call call) {
        if (admits(call)) return;
        if (token == null) throw new Refusal(404, "metrics are served only to the node's own machine, and at the"
                + " address in " + BrokerSettings.MOLDAU_METRICS_LISTENERS.key());
        throw call.withoutToken("the node's file " + FILE + ", or of the file that "
                + BrokerSettings.MOLDAU_METRICS_TOKEN_FILE.key() + " names");
    }
}
