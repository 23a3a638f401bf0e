package moldau.broker.config;

import static moldau.base.settings.Setting.ofString;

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

    private OidcSettings() {}

    /// Whether single sign-on is set up.
    public static boolean isOn(Settings settings) {
        return !settings.get(ISSUER).isEmpty();
    }
}
