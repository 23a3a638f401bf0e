package moldau.cli.user;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.settings.SecurityKeys;
import moldau.cli.local.ClientFile;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.SavedLogin;
import moldau.cli.session.SavedLogin.Choices;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.Unreachable;
import moldau.http.oidc.IdentityProvider;
import moldau.http.oidc.ProviderFailure;
import moldau.http.oidc.ProviderTransport;
import moldau.wire.sasl.ProviderOptions;

/// `moldau login` and `moldau logout`: a person's tokens for a cluster, by OpenID Connect's device flow.
public final class LoginCommand {
    private static final String PROTOCOL = "security.protocol";
    private static final Choices DEFAULTS = new Choices("", "moldau-cli", "openid", "", Map.of(), Map.of());

    private LoginCommand() {}

    public static int logIn(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau login [--issuer URL] [--token]")
                .value("--issuer", "url", "the identity provider's issuer URL (default: that of the last login)")
                .value("--client-id", "id", "a public client that may use the device flow (default: moldau-cli)")
                .value("--scope", "scopes", "the scopes to ask for, separated by spaces (default: openid)")
                .value("--parameter", "name=value", "a further parameter for the provider, such as audience=kafka;"
                        + " can be repeated")
                .value("--issuer-ca", "file", "a PEM file with the CA of the provider's certificate")
                .value("--proxy", "url", "an HTTP proxy for the requests to the provider, as http://HOST:PORT")
                .connection("--registry", "url", "a schema registry that later commands use with the token")
                .flag("--token", "only print the access token of the current login, renewed if necessary"), words);
        if (given == null) return Exit.OK;
        refuseWords(given);
        List.of("--issuer", "--client-id", "--scope", "--parameter", "--issuer-ca", "--proxy", "--registry")
                .forEach(each -> given.exclude("--token", each));
        Map<String, String> settings = Session.settings(terminal, given);
        String brokers = Session.takeBrokers(settings);
        SavedLogin login = SavedLogin.at(terminal, brokers);
        if (given.has("--token")) {
            terminal.out().println(login.token().value());
            return Exit.OK;
        }
        Choices choices = choices(given, login, settings, brokers);
        try {
            login.save(choices, choices.provider().logInByDevice((page, code) ->
                    terminal.err().println("Open " + page + " in a browser, and confirm the code "
                            + Printable.escape(code) + " there.")));
        } catch (ProviderFailure e) {
            throw Failure.of(e.isRefusal() ? Exit.DENIED : Exit.NOT_REACHABLE, "M-2190 LOGIN_FAILED", e.getMessage());
        } catch (Unreachable interrupted) {
            throw Failure.of(Exit.FAILED, "M-2190 LOGIN_FAILED", "the login was interrupted");
        }
        try {
            Session.run(terminal, brokers, login.clientSettings(), LoginCommand::checkConnection);
        } catch (Failure e) {
            // A login that does not work would keep later commands from using other credentials.
            delete(terminal, login);
            throw e;
        }
        terminal.out().println("logged in to " + brokers);
        return Exit.OK;
    }

    private static void refuseWords(Arguments given) {
        if (given.words().isEmpty()) return;
        throw given.grammar().misused("did not expect '" + given.words().getFirst() + "': -b names the brokers");
    }

    private static int checkConnection(ClusterClients cluster) {
        cluster.admin().nodes().describe();
        return Exit.OK;
    }

    private static Choices choices(Arguments given, SavedLogin login, Map<String, String> settings, String brokers) {
        Choices last = login.exists() && !given.has("--issuer") ? login.choices() : DEFAULTS;
        var choices = new Choices(given.get("--issuer", last.issuer()), given.get("--client-id", last.clientId()),
                given.get("--scope", last.scope()), given.get("--registry", last.registry()),
                connection(last.connection().isEmpty() ? ClientFile.of(brokers) : last.connection(), settings),
                options(given, last.options()));
        if (choices.issuer().isEmpty()) {
            throw given.grammar().misused("the first login to " + brokers + " needs --issuer");
        }
        try {
            choices.provider();
            if (!choices.registry().isEmpty()) IdentityProvider.safeUrl(choices.registry());
        } catch (IllegalArgumentException | ProviderFailure e) {
            throw given.grammar().misused(e.getMessage());
        }
        return choices;
    }

    private static Map<String, String> options(Arguments given, Map<String, String> last) {
        var options = new HashMap<>(last);
        if (given.has("--proxy")) options.put(ProviderOptions.PROXY, given.get("--proxy", ""));
        if (given.has("--parameter")) {
            options.put(ProviderOptions.PARAMETERS, String.join("&", given.all("--parameter")));
        }
        if (given.has("--issuer-ca")) {
            options.put(SecurityKeys.SSL_TRUSTSTORE_LOCATION,
                    Path.of(given.get("--issuer-ca", "")).toAbsolutePath().toString());
        }
        return options;
    }

    /// Keeps only the protocol, TLS and provider timeout settings. Paths are made absolute, because later commands may
    /// run in other directories.
    private static Map<String, String> connection(Map<String, String> known, Map<String, String> typed) {
        var kept = new HashMap<>(typed.keySet().stream().anyMatch(key -> key.startsWith("ssl.")) ? Map.of() : known);
        kept.putAll(typed);
        kept.keySet().removeIf(key -> !key.startsWith("ssl.") && !key.equals(PROTOCOL)
                && !ProviderTransport.isTiming(key));
        kept.replaceAll((key, value) -> key.endsWith(".location") ? Path.of(value).toAbsolutePath().toString() : value);
        boolean isPlain = kept.getOrDefault(PROTOCOL, "").toUpperCase(Locale.ROOT).endsWith("PLAINTEXT");
        kept.put(PROTOCOL, isPlain ? "SASL_PLAINTEXT" : "SASL_SSL");
        return kept;
    }

    public static int logOut(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau logout"), words);
        if (given == null) return Exit.OK;
        refuseWords(given);
        String brokers = Session.takeBrokers(Session.settings(terminal, given));
        SavedLogin login = SavedLogin.at(terminal, brokers);
        if (!login.exists()) {
            terminal.out().println("you are not logged in to " + brokers);
            return Exit.OK;
        }
        delete(terminal, login);
        terminal.out().println("logged out of " + brokers);
        return Exit.OK;
    }

    private static void delete(Terminal terminal, SavedLogin login) {
        String notRevoked = "warning the refresh token was deleted, but not revoked: ";
        try {
            if (!login.delete()) terminal.err().println(notRevoked + "the identity provider offers no revocation");
        } catch (ProviderFailure e) {
            terminal.err().println(notRevoked + e.getMessage());
        }
    }
}
