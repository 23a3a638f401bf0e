package moldau.cli.local;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;
import moldau.wire.ScramMechanism;
import moldau.wire.record.UserScramCredentialRecord;

/// A user who is about to be: a password that nobody can guess, and a file for its clients.
public final class NewUser {
    /// Without letters that look alike.
    private static final String LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnpqrstuvwxyz23456789";
    /// 139 bits.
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

    /// What a cluster keeps to know the user by.
    public static UserScramCredentialRecord credential(String user, String password) {
        ScramMechanism mechanism = ScramMechanism.of(MECHANISM);
        var salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        byte[] salted = mechanism.salted(password, salt, ITERATIONS);
        return UserScramCredentialRecord.DEFAULT.withName(user).withMechanism(mechanism.code()).withSalt(salt)
                .withStoredKey(mechanism.storedKey(salted)).withServerKey(mechanism.serverKey(salted))
                .withIterations(ITERATIONS);
    }

    /// Writes what any Kafka client needs to log in as this user, where another does so by `connection`.
    ///
    /// @param connection settings of somebody who is in; without its own keys
    public static void write(Path file, Map<String, String> connection, String user, String password) {
        write(file, connection, MODULE + " required username=\"" + quoted(user) + "\" password=\"" + quoted(password)
                + "\";");
    }

    /// The same for somebody whose log-in is written already.
    ///
    /// @param login a `sasl.jaas.config`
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

    /// As files of properties have it; certificates over several lines.
    public static String escaped(String value) {
        return value.replace("\\", "\\\\").strip().replace("\n", "\\n\\\n  ");
    }
}
