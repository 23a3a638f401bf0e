package moldau.client.engine.admin;

import java.security.SecureRandom;
import java.util.List;
import moldau.base.settings.Secret;
import moldau.wire.ScramMechanism;
import moldau.wire.message.AlterUserScramCredentialsRequest.Deletion;
import moldau.wire.message.AlterUserScramCredentialsRequest.Upsertion;

/// A change of one user's SCRAM credentials. It holds salted hashes, so passwords never leave this process.
public record CredentialChange(List<Upsertion> upsertions, List<Deletion> deletions) {
    private static final int SALT_BYTES = 26;

    /// Sets or replaces a password.
    ///
    /// @param iterations the hash iterations, at least [ScramMechanism#ITERATIONS_MIN]
    public static CredentialChange set(String user, ScramMechanism mechanism, int iterations, Secret password) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        byte[] salted = mechanism.salted(password.reveal(), salt, iterations);
        return of(new Upsertion(user, mechanism.code(), iterations, salt, salted));
    }

    public static CredentialChange of(Upsertion upsertion) {
        return new CredentialChange(List.of(upsertion), List.of());
    }

    public static CredentialChange remove(String user, ScramMechanism mechanism) {
        return new CredentialChange(List.of(), List.of(new Deletion(user, mechanism.code())));
    }
}
