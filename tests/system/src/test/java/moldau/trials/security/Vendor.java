package moldau.trials.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.base.settings.PropertiesText;

/// How the identity providers that companies have differ. [VendorMock] acts on this table.
enum Vendor {
    KEYCLOAK("Keycloak", "alice", 400, Trait.DEVICE_FLOW, Trait.REQUIRES_PKCE, Trait.LOGOUT, Trait.REVOCATION),
    ENTRA_ID("Entra ID", "0b1c-alice", 400, Trait.DEVICE_FLOW, Trait.LOGOUT, Trait.NEEDS_OFFLINE_ACCESS,
            Trait.REFRESH_NEEDS_SCOPE),
    OKTA("Okta", "alice@example.com", 400, Trait.DEVICE_FLOW, Trait.LOGOUT, Trait.REVOCATION,
            Trait.NEEDS_OFFLINE_ACCESS),
    AUTH0("Auth0", "auth0|alice", 403, Trait.DEVICE_FLOW, Trait.LOGOUT, Trait.REVOCATION, Trait.NEEDS_OFFLINE_ACCESS),
    COGNITO("Cognito", "7d8e-alice", 400, Trait.LOGOUT, Trait.REVOCATION, Trait.KEEPS_REFRESH_TOKEN),
    AUTHENTIK("Authentik", "alice", 400, Trait.DEVICE_FLOW, Trait.LOGOUT, Trait.REVOCATION, Trait.NEEDS_OFFLINE_ACCESS),
    DEX("Dex", "alice@example.com", 401, Trait.DEVICE_FLOW, Trait.NEEDS_OFFLINE_ACCESS),
    KUBERNETES("Kubernetes", "system:serviceaccount:shop:worker", 400);

    enum Trait {
        DEVICE_FLOW, REQUIRES_PKCE, LOGOUT, REVOCATION, NEEDS_OFFLINE_ACCESS, REFRESH_NEEDS_SCOPE, KEEPS_REFRESH_TOKEN
    }

    private static final Path MANUAL = Path.of("../../docs/reference/identity-providers.md");
    private static final List<String> GROUPS = List.of("billing");

    /// The name that the manual's settings give whoever logs in.
    final String user;
    /// The HTTP status of `authorization_pending`.
    final int pendingStatus;
    private final String heading;
    private final Set<Trait> traits;

    Vendor(String heading, String user, int pendingStatus, Trait... traits) {
        this.heading = heading;
        this.user = user;
        this.pendingStatus = pendingStatus;
        this.traits = Set.of(traits);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /// The path of the issuer for a client.
    String issuerPath(String client) {
        return switch (this) {
            case KEYCLOAK -> "/realms/shop";
            case ENTRA_ID -> "/TENANT-ID/v2.0";
            case OKTA -> "/oauth2/default";
            case AUTH0 -> "/";
            case COGNITO -> "/POOL-ID";
            case AUTHENTIK -> "/application/o/" + client + "/";
            case DEX -> "/dex";
            case KUBERNETES -> "";
        };
    }

    /// The claims of the access token for a request with these parameters; none if that token is opaque.
    Map<String, Object> claims(Map<String, String> asked) {
        String client = asked.getOrDefault("client_id", "");
        List<String> scope = List.of(asked.getOrDefault("scope", "").split(" "));
        return switch (this) {
            case KEYCLOAK -> Map.of("sub", "f3a9", "preferred_username", user, "groups", GROUPS, "typ", "Bearer",
                    "aud", List.of("moldau", "account"));
            case ENTRA_ID -> Map.of("sub", "pairwise-" + client, "oid", user, "groups", GROUPS,
                    "aud", scope.contains("api://CONSOLE-ID/access") ? "CONSOLE-ID" : "graph");
            case OKTA -> Map.of("sub", user, "cid", client, "scp", scope, "groups", GROUPS, "aud", "api://default");
            case AUTH0 -> !asked.containsKey("audience") ? Map.of() : Map.of("sub", user,
                    "https://example.com/groups", GROUPS, "aud", List.of(asked.get("audience"), "userinfo"));
            case COGNITO -> Map.of("sub", user, "client_id", client, "token_use", "access", "cognito:groups", GROUPS);
            case AUTHENTIK -> scope.contains("profile") ? Map.of("sub", user, "aud", client, "groups", GROUPS)
                    : Map.of("sub", user, "aud", client);
            case DEX -> scope.containsAll(List.of("email", "groups"))
                    ? Map.of("sub", "CgVhbGljZQ", "aud", client, "email", user, "groups", GROUPS)
                    : Map.of("sub", "CgVhbGljZQ", "aud", client);
            case KUBERNETES -> Map.of("sub", user, "aud", List.of("moldau"));
        };
    }

    /// What the logout page needs. The last one is the address to return to.
    List<String> logoutParameters() {
        return switch (this) {
            case COGNITO -> List.of("client_id", "logout_uri");
            case OKTA, KEYCLOAK -> List.of("id_token_hint", "post_logout_redirect_uri");
            default -> List.of("client_id", "post_logout_redirect_uri");
        };
    }

    /// The manual's settings, for a provider at this origin.
    Map<String, String> settings(String origin) throws IOException {
        return PropertiesText.parse(block("properties", origin));
    }

    /// The words of the manual's command, after `moldau`.
    List<String> command(String origin) throws IOException {
        return Pattern.compile("'[^']*'|\\S+").matcher(block("text", origin)).results().skip(1)
                .map(word -> word.group().replace("'", "")).toList();
    }

    private String block(String language, String origin) throws IOException {
        String section = Files.readString(MANUAL).split("\n## " + heading + "\n")[1].split("\n## ")[0];
        return section.split("```" + language)[1].split("```")[0]
                .replaceAll("(issuers?[= ])https://[^/\\s]+", "$1" + origin);
    }
}
