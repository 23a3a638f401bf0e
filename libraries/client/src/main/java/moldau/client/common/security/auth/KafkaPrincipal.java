package moldau.client.common.security.auth;

import java.security.Principal;
import java.util.Objects;

/// An identity that ACLs refer to, such as `User:alice`.
public class KafkaPrincipal implements Principal {
    public static final String USER_TYPE = "User";
    public static final KafkaPrincipal ANONYMOUS = new KafkaPrincipal(USER_TYPE, "ANONYMOUS");

    private final String type;
    private final String name;
    private volatile boolean byToken;

    public KafkaPrincipal(String principalType, String name) {
        this(principalType, name, false);
    }

    public KafkaPrincipal(String principalType, String name, boolean tokenAuthenticated) {
        this.type = Objects.requireNonNull(principalType, "principalType");
        this.name = Objects.requireNonNull(name, "name");
        this.byToken = tokenAuthenticated;
    }

    @Override
    public String getName() {
        return name;
    }

    public String getPrincipalType() {
        return type;
    }

    /// Returns whether the principal has authenticated with a delegation token.
    public boolean tokenAuthenticated() {
        return byToken;
    }

    public void tokenAuthenticated(boolean tokenAuthenticated) {
        byToken = tokenAuthenticated;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KafkaPrincipal that && getClass() == that.getClass()
                && type.equals(that.type) && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(type, name);
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}
