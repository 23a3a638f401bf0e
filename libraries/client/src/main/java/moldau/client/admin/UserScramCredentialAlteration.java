package moldau.client.admin;

import java.util.Objects;

/// A change of a user's SCRAM credentials.
public abstract class UserScramCredentialAlteration {
    protected final String user;

    protected UserScramCredentialAlteration(String user) {
        this.user = Objects.requireNonNull(user, "user");
    }

    public String user() {
        return user;
    }
}
