package moldau.cli.local;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;
import moldau.wire.ScramMechanism;
import moldau.wire.record.UserScramCredentialRecord;

/// Generates the random password, the SCRAM credential and the client properties file of a new user.
public final class NewUser {
    /// The password alphabet, without easily confused characters such as `0` and `O`.
    private static final String LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnpqrstuvwxyz23456789";
    /// This length gives a password about 139 bits of entropy.
    private static final int PASSWORD_LETTERS = 24;
    private static final String MECHANISM = "SCRAM-SHA-512";
    private static final int ITERATIONS = 8_192;
    private static final int SALT_BYTES = 26;
    private static final String MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";

    private NewUser() {}

    public static String randomPassword() {
        var random = new SecureRandom();
        var password = new StringBuilder();
        for (int i = 0; i < PASSWORD_LETTERS; i++) password.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        return password.toString();
    }

    /// Creates the metadata record with the user's salted SCRAM credential.
    public static UserScramCredentialRecord credential(String user, String password) {
        ScramMechanism mechanism = ScramMechanism.of(MECHANISM);
        var salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        byte[] salted = mechanism.salted(password, salt, ITERATIONS);
        return UserScramCredentialRecord.DEFAULT.withName(user).withMechanism(mechanism.code()).withSalt(salt)
                .withStoredKey(mechanism.storedKey(salted)).withServerKey(mechanism.serverKey(salted))
                .withIterations(ITERATIONS);
    }

    /// Writes a properties file with which any Kafka client can authenticate as this user.
    ///
    /// @param connection an existing client's settings. Its address, protocol and truststore are copied, but not its
    ///     credentials.
    public static void write(Path file, Map<String, String> connection, String user, String password) {
        write(file, connection, MODULE + " required username=\"" + quoted(user) + "\" password=\"" + quoted(password)
                + "\";");
    }

    /// Writes a client properties file for an existing JAAS entry.
    ///
    /// @param login the value of `sasl.jaas.config`
    public static void write(Path file, Map<String, String> connection, String login) {
        var settings = new TreeMap<String, String>();
        for (String each : new String[] {"bootstrap.servers", "security.protocol", "ssl.truststore.type",
            "ssl.truststore.location", "ssl.truststore.certificates", "ssl.endpoint.identification.algorithm"}) {
            if (connection.containsKey(each)) settings.put(each, connection.get(each));
        }
        if (!settings.getOrDefault("security.protocol", "").startsWith("SASL_")) {
            boolean isEncrypted = settings.getOrDefault("security.protocol", "").equalsIgnoreCase("SSL");
            settings.put("security.protocol", isEncrypted ? "SASL_SSL" : "SASL_PLAINTEXT");
        }
        settings.put("sasl.mechanism", MECHANISM);
        settings.put("sasl.jaas.config", login);
        var text = new StringBuilder("# This file contains a user's credentials. Keep it secret.\n");
        settings.forEach((key, value) -> text.append(key).append('=').append(escaped(value)).append('\n'));
        SecretFile.write(file, text.toString());
    }

    private static String quoted(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    /// Escapes a value for a properties file. Multi-line values such as certificates get continuation lines.
    public static String escaped(String value) {
        return value.replace("\\", "\\\\").strip().replace("\n", "\\n\\\n  ");
    }
}
