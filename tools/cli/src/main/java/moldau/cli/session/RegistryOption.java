package moldau.cli.session;

import java.util.Map;
import java.util.Optional;
import moldau.base.Printable;
import moldau.base.Web;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.http.RouteOptions;
import moldau.base.os.OsWeb;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Terminal;
import moldau.records.subject.RegistryError;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.store.SchemaStore;

/// Chooses a command's schema registry: a remote one by its URL, or else the built-in one, accessed through its topic
/// or, if that is refused, as [OwnRegistry].
public final class RegistryOption {
    public static final String NAME = "--registry";

    private static final String VARIABLE = RegistryLogins.VARIABLE;
    private static final String CA = "MOLDAU_REGISTRY_CA";
    private static final String PROXY = "MOLDAU_REGISTRY_PROXY";

    private RegistryOption() {}

    public static Grammar addTo(Grammar grammar) {
        return grammar.connection(NAME, "url",
                "the schema registry (default: " + VARIABLE + ", or the cluster's built-in registry)");
    }

    public static RegistryClient open(Terminal terminal, Arguments given, ClusterClients cluster) {
        return new RegistryClient(remote(terminal, given, cluster).orElseGet(
                () -> new OwnRegistry(cluster).behind(new LocalRegistry(new SchemaStore(cluster::admin)))));
    }

    /// The registry that the option, the variable or a saved login names.
    public static Optional<Registry> remote(Terminal terminal, Arguments given, ClusterClients cluster) {
        String url = given.get(NAME, terminal.environment().getOrDefault(VARIABLE, ""));
        boolean isNamed = !url.isEmpty() || given.has(NAME);
        SavedLogin login = SavedLogin.of(cluster);
        String ofLogin = login == null ? "" : login.choices().registry();
        if (!ofLogin.isEmpty() && (!isNamed || url.equals(ofLogin))) {
            return Optional.of(new RemoteRegistry(ofLogin, route(terminal), () -> login.token().value()));
        }
        if (!isNamed) return Optional.empty();
        try {
            RemoteRegistry named = at(terminal, given, url);
            return named.hasUser() ? Optional.of(named) : new OwnRegistry(cluster).at(url).or(() -> Optional.of(named));
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused(e.getMessage());
        }
    }

    /// Returns the client of a registry that another option names, or null for a null URL.
    public static RemoteRegistry at(Terminal terminal, Arguments given, String url) {
        return url == null ? null : new RemoteRegistry(RegistryLogins.addTo(url, terminal, given), route(terminal));
    }

    private static Web.Route route(Terminal terminal) {
        Map<String, String> variables = terminal.environment();
        try {
            return new RouteOptions("the schema registry").truststore(variables.getOrDefault(CA, ""), "")
                    .proxy(PROXY, variables.getOrDefault(PROXY, "")).read(OsWeb::file);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(e.getMessage());
        }
    }

    static Failure explained(RegistryError error) {
        int exit = switch (error.status()) {
            case 404 -> Exit.NOT_FOUND;
            case 401, 403 -> Exit.DENIED;
            default -> error.code() == RegistryError.TIMED_OUT ? Exit.NOT_REACHABLE : Exit.FAILED;
        };
        Failure failure = Failure.of(exit, "M-2060 SCHEMA_REGISTRY", Printable.escape(error.getMessage()));
        if (exit == Exit.NOT_FOUND) return failure.hint("list them", "moldau schema ls");
        return exit != Exit.DENIED ? failure
                : failure.hint("to log in", "put schema.registry.url and basic.auth.user.info into --command-config")
                        .hint("with single sign-on", "moldau login " + NAME + " https://HOST:9080");
    }
}
