package moldau.broker.config;

import static moldau.base.settings.Setting.ofString;

import moldau.base.settings.Secret;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.base.settings.Settings;

/// Single sign-on by OpenID Connect, and what a node reads from tokens. See [BrokerSettings].
public final class OidcSettings {
    public static final SettingTable TABLE = new SettingTable();

    /// A client must not choose where a node sends requests, so this is not dynamic.
    public static final Setting<String> ISSUER =
            TABLE.add(ofString("moldau.oidc.issuer", "").internal()
                    .note("URL of the OpenID Connect provider for single sign-on. OAUTHBEARER listeners take their "
                            + "keys and their expected issuer from it."));
    public static final Setting<String> GROUPS_CLAIM =
            TABLE.add(ofString("moldau.oidc.groups.claim", "groups").internal()
                    .note("The claim of a token that lists the user's groups, or a path such as "
                            + "`realm_access.roles`; empty gives nobody a group."));
    public static final Setting<String> SUPER_USERS =
            TABLE.add(ofString("moldau.oidc.super.users", "").internal()
                    .note("Those of `super.users` who may log in with a token, separated by semicolons."));
    public static final Setting<String> CLIENT_ID =
            TABLE.add(ofString("moldau.oidc.client.id", "").internal()
                    .note("The web console's client at the identity provider. It turns on single sign-on there."));
    public static final Setting<Secret> CLIENT_SECRET =
            TABLE.add(Setting.ofPassword("moldau.oidc.client.secret").internal()
                    .note("That client's secret, of at least 24 characters. It also protects the console's cookies."));
    public static final Setting<String> CONSOLE_URL =
            TABLE.add(ofString("moldau.oidc.console.url", "").internal()
                    .note("URL at which browsers reach the console, such as a load balancer's. The provider must "
                            + "allow this URL plus `/login` as a redirect URI."));
    public static final Setting<String> SCOPE =
            TABLE.add(ofString("moldau.oidc.scope", "openid").internal()
                    .note("The scopes that the console asks for, separated by spaces."));

    private OidcSettings() {}

    /// Whether single sign-on is set up.
    public static boolean isOn(Settings settings) {
        return !settings.get(ISSUER).isEmpty();
    }
}
