package moldau.broker.security;

import java.util.List;
import java.util.function.Supplier;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.wire.sasl.ScramText;
import moldau.wire.sasl.Urls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys of who issues tokens, fetched again from time to time, and earlier when a token names one that is not
/// known; but then once a minute at most, whatever comes (T27).
final class IssuerKeys implements Supplier<Jwks> {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);
    private static final long PAUSE_MS = 60_000;

    private final World world;
    private final String url;
    private final long refreshMs;
    private volatile Jwks now = Jwks.NONE;
    private volatile boolean isWanted;
    private long fetchedMs;

    /// Blocks: they are fetched.
    ///
    /// @throws IllegalArgumentException if they may not be
    IssuerKeys(World world, Settings own) {
        this.world = world;
        this.url = own.find(SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL).orElse("");
        this.refreshMs = own.get(SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS);
        if (url.isEmpty()) {
            throw new IllegalArgumentException(
                    "sasl.oauthbearer.jwks.endpoint.url is missing: set it to the URL of the token issuer's keys");
        }
        Urls.check("sasl.oauthbearer.jwks.endpoint.url", url);
        fetch();
    }

    @Override
    public Jwks get() {
        return now;
    }

    /// A token names a key that is not known.
    void missing() {
        isWanted = true;
    }

    /// Fetches them again if it is time. Blocks; one call at a time.
    void look() {
        long ageMs = world.clock().nowMs() - fetchedMs;
        boolean isDue = ageMs >= refreshMs || ageMs >= PAUSE_MS && (isWanted || now.isEmpty());
        if (isDue) fetch();
    }

    private void fetch() {
        fetchedMs = world.clock().nowMs();
        isWanted = false;
        try {
            now = Jwks.read(ScramText.text(Urls.read(world, url, List.of(), null)));
            if (now.isEmpty()) LOG.error("The JWKS at {} contains no usable key", url);
        } catch (DiskFault | Malformed e) {
            LOG.error("Could not load the token issuer's keys, so the previous keys stay in use: {}", e.getMessage());
        }
    }
}
