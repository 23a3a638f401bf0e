package moldau.wire.sasl;

import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Saturating;
import moldau.base.Web;
import moldau.base.World;
import moldau.base.fault.Malformed;
import moldau.base.fault.WebFault;
import moldau.base.settings.Secret;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;

/// Obtains a client's OAUTHBEARER tokens, with the client credentials grant (RFC 6749, section 4.4, KIP-768) or from a
/// file that another program refreshes. All connections share a token while it is valid.
public final class TokenSource implements BackgroundRenewal.Source {
    /// A token is due for renewal at least this long before it expires.
    private static final long SPARE_MS = 60_000;
    /// Connections that have waited for a failed request share its failure, and do not each repeat all its attempts.
    private static final long FAILURE_KEPT_MS = 100;
    private static final String EXTENSION = "extension_";

    private final World world;
    /// Null if the URL names a file.
    private final ProviderHttp provider;
    private final Web.Request request;
    private final Map<String, String> extensions = new TreeMap<>();
    /// The share of a token's lifetime after which it is due for renewal.
    private final double usedShare;
    private String token = "";
    private long staleAtMs = Long.MIN_VALUE;
    private long expiresAtMs = Long.MIN_VALUE;
    private WebFault failure;
    private long failedAtMs;

    private TokenSource(
            World world, Settings settings, ProviderHttp provider, Web.Request request, Map<String, String> options) {
        this.world = world;
        this.provider = provider;
        this.request = request;
        this.usedShare = settings.get(SecuritySettings.SASL_LOGIN_REFRESH_WINDOW_FACTOR);
        options.forEach((name, value) -> {
            if (name.startsWith(EXTENSION)) extensions.put(name.substring(EXTENSION.length()), value);
        });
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
        if (Urls.isFile(url)) {
            return new TokenSource(world, settings, null, new Web.Request(url, Map.of(), null), options);
        }
        var reach = new ProviderOptions(options, world::file);
        var form = new StringBuilder("grant_type=client_credentials");
        String scope = settings.find(SecuritySettings.SASL_OAUTHBEARER_SCOPE).orElse(options.getOrDefault("scope", ""));
        if (!scope.isEmpty()) form.append("&scope=").append(encoded(scope));
        reach.parameters().forEach((name, value) ->
                form.append('&').append(encoded(name)).append('=').append(encoded(value)));
        var headers = Map.of("Authorization", authorization(settings, options), "Accept", "application/json",
                "Content-Type", "application/x-www-form-urlencoded");
        return new TokenSource(world, settings, new ProviderHttp(world.web(), world.clock(), reach, settings),
                new Web.Request(url, headers, ScramText.utf8(form.toString())), options);
    }

    private static String authorization(Settings settings, Map<String, String> options) {
        String id = settings.find(SecuritySettings.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID)
                .orElse(options.getOrDefault("clientId", ""));
        Secret secret = settings.find(SecuritySettings.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET)
                .orElse(new Secret(options.getOrDefault("clientSecret", "")));
        if (id.isEmpty()) {
            throw new IllegalArgumentException("sasl.oauthbearer.client.credentials.client.id is missing");
        }
        boolean encodes = settings.get(SecuritySettings.SASL_OAUTHBEARER_HEADER_URLENCODE);
        String pair = encodes ? encoded(id) + ":" + encoded(secret.reveal()) : id + ":" + secret.reveal();
        return "Basic " + Base64.getEncoder().encodeToString(ScramText.utf8(pair));
    }

    @Override
    public synchronized BackgroundRenewal.Token fetch() {
        byte[] message = Bearer.message(token(), extensions);
        return new BackgroundRenewal.Token(message, staleAtMs, expiresAtMs);
    }

    @Override
    public long nowMs() {
        return world.clock().nowMs();
    }

    /// A token that is good for a while or, if the provider fails, the last one until it expires. Blocks.
    ///
    /// @throws Malformed if there is none
    /// @throws moldau.base.fault.DiskFault if the file cannot be read
    /// @throws WebFault if the provider gives none
    public synchronized String token() {
        if (isValid() && nowMs() < staleAtMs) return token;
        if (provider == null) return Urls.readFile(world, request.url()).strip();
        try {
            renew();
        } catch (Malformed | WebFault none) {
            // Programs end on a failed authentication, so a short outage of the provider must not cause one.
            if (!isValid()) throw none;
        }
        return token;
    }

    private boolean isValid() {
        return !token.isEmpty() && nowMs() < expiresAtMs;
    }

    private void renew() {
        Map<String, Object> answer = JsonValue.object(requestToken());
        if (!(answer.getOrDefault("access_token", answer.get("id_token")) instanceof String issued)) {
            throw new Malformed(request + " issued no token");
        }
        long lifetimeMs = switch (answer.get("expires_in")) {
            case Double seconds -> (long) (seconds * 1_000);
            // The first version of Entra ID's endpoint sends a string.
            case String seconds when seconds.matches("\\d{1,9}") -> Long.parseLong(seconds) * 1_000;
            case null, default -> 0;
        };
        token = issued;
        expiresAtMs = Saturating.plus(nowMs(), lifetimeMs);
        staleAtMs = expiresAtMs - Math.max(SPARE_MS, lifetimeMs - (long) (lifetimeMs * usedShare));
    }

    private String requestToken() {
        // No connection waits for retries while there is a token that it can use.
        if (isValid()) return provider.read(request, ProviderHttp.Retry.NEVER);
        if (failure != null && nowMs() - failedAtMs < FAILURE_KEPT_MS) throw failure;
        try {
            return provider.read(request, ProviderHttp.Retry.ALWAYS);
        } catch (WebFault e) {
            failure = e;
            failedAtMs = nowMs();
            throw e;
        }
    }

    /// Percent-encodes a form value (RFC 3986).
    private static String encoded(String text) {
        var encoded = new StringBuilder();
        for (byte each : ScramText.utf8(text)) {
            boolean isPlain = Character.isLetterOrDigit(each) && each > 0 || "-._~".indexOf(each) >= 0;
            encoded.append(isPlain ? (char) each + "" : "%%%02X".formatted(each));
        }
        return encoded.toString();
    }
}
