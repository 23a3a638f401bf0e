package moldau.wire.sasl;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import moldau.base.Saturating;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.base.settings.Secret;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;

/// Where a client of OAUTHBEARER has its tokens from: who issues them, for its id and secret (RFC 6749, section
/// 4.4, KIP-768), or a file that somebody else keeps fresh. One token serves all connections while it is good.
public final class TokenSource implements Bearer.Supplier {
    /// Asked for anew this long before it ends.
    private static final long SPARE_MS = 60_000;

    private final World world;
    private final String url;
    private final String id;
    private final Secret secret;
    private final String scope;
    private String token = "";
    private long expiresAtMs;

    private TokenSource(World world, String url, String id, Secret secret, String scope) {
        this.world = world;
        this.url = url;
        this.id = id;
        this.secret = secret;
        this.scope = scope;
    }

    /// @param options of the JAAS entry, which count where the settings say nothing
    /// @throws IllegalArgumentException if something is missing, or not allowed
    public static TokenSource of(World world, Settings settings, Map<String, String> options) {
        String url = settings.find(SecuritySettings.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL).orElse("");
        if (url.isEmpty()) {
            throw new IllegalArgumentException(
                    "sasl.oauthbearer.token.endpoint.url is missing: set it to the URL that issues tokens");
        }
        Urls.check("sasl.oauthbearer.token.endpoint.url", url);
        String id = settings.find(SecuritySettings.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID)
                .orElse(options.getOrDefault("clientId", ""));
        Secret secret = settings.find(SecuritySettings.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET)
                .orElse(new Secret(options.getOrDefault("clientSecret", "")));
        if (id.isEmpty() && !url.startsWith("file:")) {
            throw new IllegalArgumentException("sasl.oauthbearer.client.credentials.client.id is missing");
        }
        String scope = settings.find(SecuritySettings.SASL_OAUTHBEARER_SCOPE).orElse(options.getOrDefault("scope", ""));
        if (settings.get(SecuritySettings.SASL_OAUTHBEARER_HEADER_URLENCODE)) {
            return new TokenSource(world, url, encoded(id), new Secret(encoded(secret.reveal())), scope);
        }
        return new TokenSource(world, url, id, secret, scope);
    }

    @Override
    public byte[] firstMessage() {
        return Bearer.message(token());
    }

    /// A token that is good for a while or, if the provider fails, the last one until it expires. Blocks.
    ///
    /// @throws Malformed if there is none
    /// @throws DiskFault if it cannot be had
    public synchronized String token() {
        if (lasts(SPARE_MS)) return token;
        if (url.startsWith("file:")) return ScramText.text(Urls.read(world, url, List.of(), null)).strip();
        try {
            renew();
        } catch (Malformed | DiskFault none) {
            // Programs end on a failed authentication, so a short outage of the provider must not cause one.
            if (!lasts(0)) throw none;
        }
        return token;
    }

    private boolean lasts(long ms) {
        return !token.isEmpty() && world.clock().nowMs() + ms < expiresAtMs;
    }

    private void renew() {
        String basic = Base64.getEncoder().encodeToString(ScramText.utf8(id + ":" + secret.reveal()));
        String body = "grant_type=client_credentials" + (scope.isEmpty() ? "" : "&scope=" + encoded(scope));
        Map<String, Object> answer = JsonValue.object(ScramText.text(Urls.read(world, url, List.of(
                "Authorization", "Basic " + basic, "Accept", "application/json",
                "Content-Type", "application/x-www-form-urlencoded"), ScramText.utf8(body))));
        if (!(answer.get("access_token") instanceof String issued)) throw new Malformed(url + " issued no token");
        long lifetimeMs = answer.get("expires_in") instanceof Double seconds ? (long) (seconds * 1_000) : 0;
        token = issued;
        expiresAtMs = Saturating.plus(world.clock().nowMs(), lifetimeMs);
    }

    /// As forms are written (RFC 3986).
    private static String encoded(String text) {
        var encoded = new StringBuilder();
        for (byte each : ScramText.utf8(text)) {
            boolean isPlain = Character.isLetterOrDigit(each) && each > 0 || "-._~".indexOf(each) >= 0;
            encoded.append(isPlain ? (char) each + "" : "%%%02X".formatted(each));
        }
        return encoded.toString();
    }
}
