package moldau.cli.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.base.tls.InlineStores;
import moldau.records.json.PlainJson;
import moldau.wire.sasl.Jaas;

/// Writes the files with which a user's clients connect. The three families of clients name their settings differently,
/// and librdkafka refuses a file with a setting that it does not know, so each gets its own:
///
/// ```
/// bob.properties              Java clients, Kafka's scripts and moldau
/// bob.librdkafka.properties   kcat, and the clients for Python, Go, .NET and Rust that are built on librdkafka
/// bob.ca.pem                  the certificates that librdkafka trusts
/// bob.kafkajs.json            KafkaJS
/// ```
public final class ClientFiles {
    private static final String SERVERS = "bootstrap.servers";
    private static final String PROTOCOL = "security.protocol";
    private static final String HOST_CHECK = "ssl.endpoint.identification.algorithm";
    private static final String CERTIFICATES = "ssl.truststore.certificates";
    private static final String MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";

    private final Path file;
    private final Map<String, String> connection;
    private final String protocol;
    private final Set<String> brokers = new LinkedHashSet<>();

    /// @param file the file for Java clients. The others are put beside it.
    /// @param connection an existing client's settings. Its address, protocol and truststore are copied, but not its
    ///     credentials.
    public ClientFiles(Path file, Map<String, String> connection) {
        this.file = file;
        this.connection = connection;
        boolean isEncrypted = connection.getOrDefault(PROTOCOL, "").strip().toUpperCase(Locale.ROOT).endsWith("SSL");
        protocol = isEncrypted ? "SASL_SSL" : "SASL_PLAINTEXT";
        Stream.of(connection.getOrDefault(SERVERS, "").split(",")).map(String::strip).filter(each -> !each.isEmpty())
                .forEach(brokers::add);
    }

    /// Adds addresses to the files for librdkafka and KafkaJS, so that a client can start while one broker is down.
    public ClientFiles withBrokers(List<String> addresses) {
        brokers.addAll(addresses);
        return this;
    }

    public Path forLibrdkafka() {
        return beside(".librdkafka.properties");
    }

    public Path forKafkaJs() {
        return beside(".kafkajs.json");
    }

    public void write(String user, String password) {
        write(login(user, password));
    }

    /// Returns the value of `sasl.jaas.config` for a user.
    public static String login(String user, String password) {
        return MODULE + " required username=\"" + quoted(user) + "\" password=\"" + quoted(password) + "\";";
    }

    /// @param login the value of `sasl.jaas.config`
    public void write(String login) {
        writeForJava(login);
        Jaas.Entry entry = Jaas.entry(login);
        // A joining node copies the inviting node's login, which its operator may have replaced with another kind.
        if (!entry.options().keySet().containsAll(List.of("username", "password"))) return;
        String trusted = protocol.equals("SASL_SSL") ? trusted() : "";
        writeForLibrdkafka(entry, trusted);
        writeForKafkaJs(entry, trusted);
    }

    private void writeForJava(String login) {
        var settings = new TreeMap<>(connection);
        settings.keySet().retainAll(
                List.of(SERVERS, "ssl.truststore.type", "ssl.truststore.location", CERTIFICATES, HOST_CHECK));
        settings.put(PROTOCOL, protocol);
        settings.put("sasl.mechanism", NewUser.MECHANISM);
        settings.put("sasl.jaas.config", login);
        writeProperties(file, settings, NewUser::escaped);
    }

    private void writeForLibrdkafka(Jaas.Entry login, String trusted) {
        var settings = new TreeMap<>(Map.of(PROTOCOL, protocol, "sasl.mechanism", NewUser.MECHANISM,
                "sasl.username", login.option("username"), "sasl.password", login.option("password")));
        if (!brokers.isEmpty()) settings.put(SERVERS, String.join(",", brokers));
        if (connection.getOrDefault(HOST_CHECK, "https").isBlank()) settings.put(HOST_CHECK, "none");
        if (!trusted.isEmpty()) {
            Path authority = beside(".ca.pem");
            SecretFile.write(authority, trusted);
            settings.put("ssl.ca.location", authority.toAbsolutePath().normalize().toString());
        }
        // Programs that read such files take a value as it stands, and know no escapes.
        writeProperties(forLibrdkafka(), settings, UnaryOperator.identity());
    }

    private void writeForKafkaJs(Jaas.Entry login, String trusted) {
        var settings = new LinkedHashMap<String, Object>();
        settings.put("brokers", List.copyOf(brokers));
        settings.put("ssl", trusted.isEmpty() ? protocol.equals("SASL_SSL") : Map.of("ca", trusted));
        settings.put("sasl", new TreeMap<>(Map.of("mechanism", NewUser.MECHANISM.toLowerCase(Locale.ROOT),
                "username", login.option("username"), "password", login.option("password"))));
        SecretFile.write(forKafkaJs(), PlainJson.write(settings) + "\n");
    }

    /// Returns the truststore as PEM, because only Java reads JKS. It is empty if the system's authorities are trusted.
    private String trusted() {
        var truststore = new TreeMap<>(connection);
        truststore.keySet().removeIf(key -> !key.startsWith("ssl.truststore."));
        return InlineStores.of(Settings.parse(SecuritySettings.TABLE, truststore).orThrow(), ClientFiles::bytes)
                .getOrDefault(CERTIFICATES, "");
    }

    private static byte[] bytes(String path) {
        try {
            return WholeFile.read(Path.of(path), InputLimit.KEY_FILE);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", path + " cannot be read: " + e.getMessage());
        }
    }

    private static void writeProperties(Path to, Map<String, String> settings, UnaryOperator<String> escape) {
        var text = new StringBuilder("# This file contains a user's credentials. Keep it secret.\n");
        settings.forEach((key, value) -> text.append(key).append('=').append(escape.apply(value)).append('\n'));
        SecretFile.write(to, text.toString());
    }

    private Path beside(String ending) {
        return file.resolveSibling(file.getFileName().toString().replaceFirst("\\.properties$", "") + ending);
    }

    private static String quoted(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"");
    }
}
