package moldau.cli.local;

import java.security.SecureRandom;
import moldau.wire.ScramMechanism;
import moldau.wire.record.UserScramCredentialRecord;

/// Generates the random password and the SCRAM credential of a new user.
public final class NewUser {
    /// The password alphabet, without easily confused characters such as `0` and `O`.
    private static final String LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnpqrstuvwxyz23456789";
    /// This length gives a password about 139 bits of entropy.
    private static final int PASSWORD_LETTERS = 24;
    public static final String MECHANISM = "SCRAM-SHA-512";
    private static final int ITERATIONS = 8_192;
    private static final int SALT_BYTES = 26;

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

    /// Escapes a value for a properties file. Multi-line values such as certificates get continuation lines.
    public static String escaped(String value) {
        return value.replace("\\", "\\\\").strip().replace("\n", "\\n\\\n  ");
    }
}
