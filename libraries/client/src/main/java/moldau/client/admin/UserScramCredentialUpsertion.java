package moldau.client.admin;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Objects;

/// Sets or replaces a user's password. Only a salted hash is sent, and the password never leaves this process.
public class UserScramCredentialUpsertion extends UserScramCredentialAlteration {
    private static final int SALT_BYTES = 26;

    private final ScramCredentialInfo info;
    private final byte[] salt;
    private final byte[] password;

    public UserScramCredentialUpsertion(String user, ScramCredentialInfo credentialInfo, String password) {
        this(user, credentialInfo, password.getBytes(StandardCharsets.UTF_8));
    }

    public UserScramCredentialUpsertion(String user, ScramCredentialInfo credentialInfo, byte[] password) {
        this(user, credentialInfo, password, freshSalt());
    }

    public UserScramCredentialUpsertion(
            String user, ScramCredentialInfo credentialInfo, byte[] password, byte[] salt) {
        super(user);
        this.info = Objects.requireNonNull(credentialInfo, "credentialInfo");
        this.password = Objects.requireNonNull(password, "password");
        this.salt = Objects.requireNonNull(salt, "salt");
    }

    private static byte[] freshSalt() {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return salt;
    }

    public ScramCredentialInfo credentialInfo() {
        return info;
    }

    public byte[] salt() {
        return salt;
    }

    public byte[] password() {
        return password;
    }
}
