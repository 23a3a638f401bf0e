package moldau.broker.security;

import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.Map;
import java.util.Optional;
import moldau.base.Clock;
import moldau.base.Printable;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.base.fault.WebFault;
import moldau.broker.config.OidcSettings;
import moldau.broker.plugin.LoginUndecided;
import moldau.wire.sasl.ProviderHttp;
import moldau.wire.sasl.Urls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys of the token issuer. They are fetched again from time to time, and earlier when none of them fits a token,
/// but then at most once a minute (T27). While the issuer is down, the known keys stay in use.
final class IssuerKeys {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);
    private static final long PAUSE_MS = 60_000;
    private static final String HTTPS = "https://";
    private static final String HTTP = "http://";

    /// Reads a URL, or throws [WebFault] or [DiskFault].
    interface Pages {
        String read(String url);
    }

    private final Clock clock;
    private final Pages pages;
    /// The URL of the JWKS, or empty if it is found by OpenID Connect discovery.
    private final String url;
    private final String provider;
    private final long refreshMs;
    private volatile SigningKeys keys = SigningKeys.NONE;
    private volatile boolean isWanted;
    /// No token makes the node fetch the keys before this time.
    private volatile long pausedUntilMs = Long.MIN_VALUE;
    /// Why the latest fetch gave no keys.
    private volatile String failure = "";
    private long fetchedMs;

    /// Blocks, because it fetches the keys.
    ///
    /// @param provider the issuer's URL, at which its keys are discovered if `url` is empty
    /// @throws IllegalArgumentException if there is no place that keys may be fetched from
    IssuerKeys(Clock clock, Pages pages, String provider, String url, long refreshMs) {
        this.clock = clock;
        this.pages = pages;
        this.provider = provider;
        this.url = url;
        this.refreshMs = refreshMs;
        if (!url.isEmpty()) {
            Urls.check("sasl.oauthbearer.jwks.endpoint.url", url);
        } else if (provider.isEmpty()) {
            throw new IllegalArgumentException("sasl.oauthbearer.jwks.endpoint.url is missing: set it to the URL of"
                    + " the token issuer's keys, or set " + OidcSettings.ISSUER.key());
        } else if (!provider.startsWith(HTTPS) && !provider.startsWith(HTTP)) {
            throw new IllegalArgumentException("an issuer in moldau.oidc.* must be an https or http URL: " + provider);
        }
        fetch();
    }

    /// Why no token of this issuer can be checked; empty if there are keys. On any thread.
    Optional<String> whyMissing() {
        return keys.isEmpty() ? Optional.of(failure) : Optional.empty();
    }

    /// On any thread.
    ///
    /// @throws Malformed unless one of the keys has signed the token
    void verify(JWSObject token) {
        SigningKeys known = keys;
        if (known.signed(token)) return;
        isWanted = true;
        if (known.isEmpty()) throw new LoginUndecided("the node could not load the token issuer's keys yet");
        throw new Malformed(BearerTokens.NOT_SIGNED);
    }

    /// Whether the token names an unknown key, and the issuer may be asked for it now. On any thread.
    boolean shouldFetchFor(JWSObject token) {
        SigningKeys known = keys;
        return !known.isEmpty() && !known.hasKeyOf(token) && clock.nowMs() >= pausedUntilMs;
    }

    /// Fetches the keys if the token names an unknown one. Concurrent callers block until that fetch ends, and start no
    /// other.
    synchronized void fetchFor(JWSObject token) {
        if (shouldFetchFor(token)) fetchEarly();
    }

    /// Fetches the keys again if it is time, and each time while there are none. Blocks.
    synchronized void look() {
        long ageMs = clock.nowMs() - fetchedMs;
        if (keys.isEmpty() || ageMs >= refreshMs) fetch();
        else if (ageMs >= PAUSE_MS && isWanted) fetchEarly();
    }

    private void fetchEarly() {
        fetch();
        pausedUntilMs = clock.nowMs() + PAUSE_MS;
    }

    private void fetch() {
        fetchedMs = clock.nowMs();
        isWanted = false;
        try {
            String at = url.isEmpty() ? discover() : url;
            SigningKeys read = SigningKeys.read(json(at));
            if (read.isEmpty()) failed("the JWKS at " + at + " contains no usable key");
            keys = read;
        } catch (DiskFault | WebFault | Malformed | ParseException e) {
            // A key that the issuer has withdrawn must not stay in use for another whole period.
            isWanted = true;
            failed(e.getMessage() + (keys.isEmpty() ? "" : "; the previous keys stay in use"));
        }
    }

    private void failed(String why) {
        failure = Printable.escape(why);
        LOG.error("Could not load the token issuer's keys: {}", failure);
    }

    /// Asks the provider for the URL of its keys (OpenID Connect Discovery).
    private String discover() throws ParseException {
        Map<String, Object> metadata = json(ProviderHttp.discoveryUrl(provider));
        String named = JSONObjectUtils.getString(metadata, "issuer");
        if (!provider.equals(named)) {
            throw new Malformed("the provider calls itself " + named + ", but the settings call it " + provider);
        }
        // The provider must not send the node to a local file, or from TLS to plain text.
        String at = JSONObjectUtils.getString(metadata, "jwks_uri");
        if (at != null && (at.startsWith(HTTPS) || at.startsWith(HTTP) && provider.startsWith(HTTP))) return at;
        throw new Malformed("the provider's jwks_uri is not an https URL: " + at);
    }

    private Map<String, Object> json(String at) throws ParseException {
        Map<String, Object> object = JSONObjectUtils.parse(pages.read(at));
        if (object == null) throw new Malformed(at + " is not a JSON object");
        return object;
    }
}
