package moldau.client.admin;

import java.util.Objects;

/// The user can no longer log in that way.
public class UserScramCredentialDeletion extends UserScramCredentialAlteration {
    private final ScramMechanism mechanism;

    public UserScramCredentialDeletion(String user, ScramMechanism mechanism) {
        super(user);
        this.mechanism = Objects.requireNonNull(mechanism, "mechanism");
    }

    public ScramMechanism mechanism() {
        return mechanism;
    }
}
