package moldau.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.console.api.Apis;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.HttpListener;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.BrokerVendor;

/// The web console that `moldau console` runs. It is a client of any Kafka cluster, and acts as the user who started
/// it.
///
/// It listens only on loopback, where the listener rejects foreign host names and cross-site write requests. Other
/// users of the machine can reach loopback too, so a console that holds credentials serves only browsers that have
/// opened its link, which contains a random key. The key is in the link's fragment, and never in a cookie, because a
/// browser sends cookies to every port of a host.
public final class StandaloneConsole implements AutoCloseable {
    /// Our pages send the key in this header, and scripts as a bearer token.
    private static final String KEY_HEADER = "X-Moldau-Key";
    /// The values of `Sec-Fetch-Site` for a request of our own pages, and for an address that the user has typed.
    private static final Set<String> OWN_SITES = Set.of("same-origin", "none");

    public enum Mode { READ_WRITE, READ_ONLY }

    /// @param mayMove whether to try the following ports if `port` is in use
    /// @param commandOptions the connection options for the `moldau` commands that users copy from the console, without
    ///     the address and secrets
    /// @param scriptOptions the same options for Kafka's scripts
    public record Setup(
            int port, boolean mayMove, Mode mode, List<String> commandOptions, List<String> scriptOptions) {}

    private final Mode mode;
    private final Routes api;
    /// The random key that browsers must present. Null if the console holds no credentials, and so gives other users of
    /// this machine no additional access.
    private final String key;
    private final Console console;

    /// Detects whether the brokers are Moldau's, and starts listening. The caller closes `cluster`.
    ///
    /// @throws IOException if the port cannot be bound
    public StandaloneConsole(CallerClients cluster, Setup setup) throws IOException {
        mode = setup.mode;
        boolean hasRegistryLogin = cluster.schemas().shownUrl().orElse("").contains("@");
        key = cluster.isSecured() || hasRegistryLogin ? HttpListener.random() : null;
        api = Apis.standalone(cluster, Map.of("isStandalone", true, "isReadOnly", mode == Mode.READ_ONLY,
                "isOtherKafka", BrokerVendor.isOtherKafka(cluster.quickAdmin()),
                "commandOptions", setup.commandOptions, "scriptOptions", setup.scriptOptions));
        console = Console.start("127.0.0.1", setup.port, setup.mayMove,
                new Routes().get("/api/*", this::answer).post("/api/*", this::answer));
    }

    /// Returns the URL that the user opens in a browser, including the key if there is one.
    public String link() {
        return console.address() + (key == null ? "" : "/#key=" + key);
    }

    private void answer(Call call) throws Exception {
        // A page on another port of this machine counts as the same site, and must not use a console without a key.
        String site = call.header("Sec-Fetch-Site");
        if (site != null && !OWN_SITES.contains(site)) throw new Refusal(403, "cross-origin requests are not allowed");
        requireKey(call.bearerToken() != null ? call.bearerToken() : call.header(KEY_HEADER));
        if (mode == Mode.READ_ONLY && api.isChange(call)) {
            throw new Refusal(403, "This console was started with --read-only.");
        }
        try {
            api.answer(call);
        } catch (Refusal e) {
            // A 401 becomes a 403, because the page would redirect to a login form that this console does not have.
            if (e.status() != 401) throw e;
            throw new Refusal(403, "The cluster refuses the login of moldau console: " + e.getMessage());
        }
    }

    private void requireKey(String given) {
        if (key == null || given != null && MessageDigest.isEqual(key.getBytes(UTF_8), given.getBytes(UTF_8))) return;
        throw new Refusal(403, "Open the link that moldau console printed when it started.");
    }

    @Override
    public void close() {
        console.close();
    }
}
