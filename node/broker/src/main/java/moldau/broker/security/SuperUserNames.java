package moldau.broker.security;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import moldau.base.fault.Malformed;
import moldau.base.settings.Settings;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.OidcSettings;
import moldau.broker.connection.Principal;

/// Keeps a token from taking the name of a super user. Names in tokens are the identity provider's, and somebody there
/// may be called `admin`.
///
/// With single sign-on, only the super users in `moldau.oidc.super.users` may use a token. With Kafka's settings alone,
/// `super.users` may mean a token's subject, as it does in Apache Kafka. A name is then refused only if it is evidently
/// somebody else's: that of a password, of a certificate, or of all who have not logged in.
final class SuperUserNames {
    private final Set<String> guarded;
    private final boolean isSingleSignOn;
    private final Predicate<String> hasPassword;

    /// @param hasPassword whether a user of this name can log in with PLAIN or SCRAM
    SuperUserNames(Settings node, Predicate<String> hasPassword) {
        this.guarded = new HashSet<>(AccessSettings.superUsers(node));
        AccessSettings.principals(node.get(OidcSettings.SUPER_USERS)).forEach(guarded::remove);
        this.isSingleSignOn = OidcSettings.isOn(node);
        this.hasPassword = hasPassword;
    }

    /// @throws Malformed if a token must not make its bearer this principal
    void check(Principal principal) {
        if (!guarded.contains(principal.toString()) || !isSingleSignOn && !isOtherIdentity(principal.name())) return;
        throw new Malformed(principal + " is a super user, and may log in with a token only if "
                + OidcSettings.SUPER_USERS.key() + " lists it");
    }

    private boolean isOtherIdentity(String name) {
        return name.equals(Principal.ANONYMOUS.name()) || name.startsWith("CN=") || hasPassword.test(name);
    }
}
