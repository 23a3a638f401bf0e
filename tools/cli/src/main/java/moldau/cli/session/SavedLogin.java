package moldau.cli.session;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.Malformed;
import moldau.base.settings.PropertiesText;
import moldau.cli.local.SecretFile;
import moldau.cli.terminal.Terminal;
import moldau.http.oidc.Grant;
import moldau.http.oidc.IdentityProvider;
import moldau.http.oidc.ProviderFailure;
import moldau.http.oidc.ProviderTransport;
import moldau.http.oidc.TokenHandler;
import moldau.http.oidc.TokenHandler.AccessToken;

/// The file in which `moldau login` keeps the tokens for one cluster. They are sent only to the brokers and the
/// registry that were named then, and a login never changes which cluster a command uses.
public final class SavedLogin {
    /// Begins the keys of the file that are not client settings.
    private static final String OWN = "login.";
    private static final String OPTION = OWN + "provider.";
    private static final String ACCESS_TOKEN = OWN + "access.token";
    private static final String REFRESH_TOKEN = OWN + "refresh.token";
    private static final String RENEW_MS = OWN + "renew.ms";
    private static final String EXPIRES_MS = OWN + "expires.ms";
    private static final String FILE_SETTING = "moldau.internal.login.file";
    /// For a provider that does not say how long its tokens last.
    private static final long ASSUMED_LIFE_MS = 60_000;

    /// What was chosen at the login.
    ///
    /// @param registry empty for none
    /// @param connection the client settings for TLS and the protocol
    /// @param options how the provider is reached: see [moldau.wire.sasl.ProviderOptions]
    public record Choices(String issuer, String clientId, String scope, String registry,
            Map<String, String> connection, Map<String, String> options) {
        /// @throws ProviderFailure if the choices cannot be used, as when the truststore is gone
        public IdentityProvider provider() throws ProviderFailure {
            try {
                return new IdentityProvider(issuer, clientId, null, scope, new ProviderTransport(options, connection));
            } catch (IllegalArgumentException e) {
                throw ProviderFailure.unusable(e.getMessage());
            }
        }
    }

    /// The SASL callback handler that supplies the saved token. The client instantiates it by its class name.
    public static final class Handler extends TokenHandler {
        private SavedLogin login;

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
            login = new SavedLogin(Path.of((String) settings.get(FILE_SETTING)));
        }

        @Override
        protected AccessToken token() throws IOException {
            try {
                return login.token();
            } catch (Failure e) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }

    private interface Change<T> {
        T apply() throws IOException;
    }

    private final Path file;

    private SavedLogin(Path file) {
        this.file = file;
    }

    /// Returns the saved login for these brokers. Its file may not exist.
    public static SavedLogin at(Terminal terminal, String brokers) {
        String cluster = Arrays.stream(brokers.replace("localhost:", "127.0.0.1:").split(",")).sorted()
                .collect(Collectors.joining(","));
        return new SavedLogin(folder(terminal)
                .resolve(UUID.nameUUIDFromBytes(cluster.getBytes(StandardCharsets.UTF_8)) + ".properties"));
    }

    /// The login that a command with these settings uses; null if there is none, or the settings say how to connect.
    static SavedLogin toUse(Terminal terminal, String brokers, Map<String, String> settings) {
        for (String key : settings.keySet()) {
            if (key.equals("security.protocol") || key.startsWith("sasl.")) return null;
        }
        if (!Files.isDirectory(folder(terminal))) return null;
        SavedLogin login = at(terminal, brokers);
        return login.exists() ? login : null;
    }

    /// The login by which these clients connect; null if they use none.
    static SavedLogin of(ClusterClients cluster) {
        String file = cluster.settings().get(FILE_SETTING);
        return file == null ? null : new SavedLogin(Path.of(file));
    }

    private static Path folder(Terminal terminal) {
        String config = terminal.environment().getOrDefault("XDG_CONFIG_HOME", "");
        String home = terminal.environment().getOrDefault("HOME", System.getProperty("user.home"));
        return Path.of(config.isEmpty() ? home + "/.config" : config, "moldau", "logins").toAbsolutePath();
    }

    public boolean exists() {
        return Files.exists(file);
    }

    public Choices choices() {
        return choices(read());
    }

    private Choices choices(Map<String, String> saved) {
        var connection = new HashMap<>(saved);
        connection.keySet().removeIf(key -> key.startsWith(OWN));
        var options = new HashMap<String, String>();
        saved.forEach((key, value) -> {
            if (key.startsWith(OPTION)) options.put(key.substring(OPTION.length()), value);
        });
        return new Choices(saved.get(OWN + "issuer"), saved.get(OWN + "client.id"), saved.get(OWN + "scope"),
                saved.get(OWN + "registry"), connection, options);
    }

    /// The settings of a client that authenticates with this login, and renews it when it has to.
    public Map<String, String> clientSettings() {
        var settings = new HashMap<>(choices().connection);
        settings.putAll(TokenHandler.settings(Handler.class));
        settings.put(FILE_SETTING, file.toString());
        return settings;
    }

    public void save(Choices choices, Grant grant) {
        SecretFile.folder(file.getParent());
        locked(() -> write(choices, grant));
    }

    /// Returns a valid access token, and refreshes it first if half of its lifetime has passed.
    ///
    /// @throws Failure if there is no valid token
    public AccessToken token() {
        Map<String, String> saved = read();
        return isDue(saved) ? locked(this::renew) : valid(saved, "your login has expired");
    }

    private static boolean isDue(Map<String, String> saved) {
        return saved.containsKey(REFRESH_TOKEN) && System.currentTimeMillis() >= Long.parseLong(saved.get(RENEW_MS));
    }

    private AccessToken renew() throws IOException {
        // Another command may have renewed it while this one waited for the lock.
        Map<String, String> saved = read();
        if (!isDue(saved)) return valid(saved, "your login has expired");
        Choices choices = choices(saved);
        try {
            return write(choices, choices.provider().refresh(saved.get(REFRESH_TOKEN)));
        } catch (ProviderFailure e) {
            String why = "your login cannot be renewed: " + e.getMessage();
            if (e.isRefusal()) throw ended(why);
            return valid(saved, why);
        }
    }

    private static AccessToken valid(Map<String, String> saved, String otherwise) {
        var token = new AccessToken(saved.get(ACCESS_TOKEN), Long.parseLong(saved.get(EXPIRES_MS)));
        if (token.hasExpired()) throw ended(otherwise);
        return token;
    }

    private static Failure ended(String why) {
        return Failure.of(Exit.DENIED, "M-2191 NOT_LOGGED_IN", why).hint("log in", "moldau login")
                .hint("use other credentials", "moldau logout");
    }

    /// Deletes the file, and then has the provider revoke the refresh token.
    ///
    /// @return false if the provider offers no revocation
    public boolean delete() throws ProviderFailure {
        Map<String, String> saved = locked(() -> {
            Map<String, String> last = parse();
            Files.delete(file);
            return last;
        });
        if (!isWhole(saved) || !saved.containsKey(REFRESH_TOKEN)) return true;
        return choices(saved).provider().revoke(saved.get(REFRESH_TOKEN));
    }

    private Map<String, String> read() {
        Map<String, String> saved = parse();
        if (isWhole(saved)) return saved;
        throw ended("the login in " + file + " is damaged");
    }

    private static boolean isWhole(Map<String, String> saved) {
        return Stream.of("issuer", "client.id", "scope", "registry", "access.token")
                .allMatch(key -> saved.containsKey(OWN + key))
                && Stream.of(RENEW_MS, EXPIRES_MS).allMatch(key -> saved.getOrDefault(key, "").matches("\\d{1,18}"));
    }

    private Map<String, String> parse() {
        try {
            return PropertiesText.parse(Files.readAllBytes(file));
        } catch (NoSuchFileException _) {
            throw ended("you are not logged in to this cluster");
        } catch (Malformed _) {
            return Map.of();
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
    }

    private AccessToken write(Choices choices, Grant grant) throws IOException {
        long nowMs = System.currentTimeMillis();
        long lifeMs = grant.lifetimeMs() > 0 ? grant.lifetimeMs() : ASSUMED_LIFE_MS;
        var all = new Properties();
        all.putAll(choices.connection);
        choices.options.forEach((key, value) -> all.put(OPTION + key, value));
        all.putAll(Map.of(OWN + "issuer", choices.issuer, OWN + "client.id", choices.clientId,
                OWN + "scope", choices.scope, OWN + "registry", choices.registry, ACCESS_TOKEN, grant.accessToken(),
                RENEW_MS, Long.toString(nowMs + lifeMs / 2), EXPIRES_MS, Long.toString(nowMs + lifeMs)));
        if (grant.refreshToken() != null) all.put(REFRESH_TOKEN, grant.refreshToken());
        var text = new StringWriter();
        all.store(text, "This file contains the tokens of `moldau login`. Keep it secret.");
        SecretFile.write(file, text.toString());
        return new AccessToken(grant.accessToken(), nowMs + lifeMs);
    }

    /// Runs a change under a lock across threads and processes, because providers may accept a refresh token only once.
    private <T> T locked(Change<T> change) {
        synchronized (SavedLogin.class) {
            try (var lock = FileChannel.open(file.resolveSibling(file.getFileName() + ".lock"), CREATE, WRITE);
                    var _ = lock.lock()) {
                return change.apply();
            } catch (IOException e) {
                throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", file + ": " + e.getMessage());
            }
        }
    }
}
