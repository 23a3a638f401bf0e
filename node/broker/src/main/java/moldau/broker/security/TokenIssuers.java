package moldau.broker.security;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Clock;
import moldau.base.World;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.broker.config.ListenerJaas;
import moldau.broker.config.OidcSettings;
import moldau.wire.sasl.ProviderHttp;
import moldau.wire.sasl.ProviderOptions;
import moldau.wire.sasl.Urls;

/// The issuers whose tokens one listener accepts. Each has its own keys, so none can sign in another's name.
final class TokenIssuers {
    /// The expected issuer, or empty to accept any.
    private final String expected;
    private final Map<String, IssuerKeys> byName = new LinkedHashMap<>();

    /// Blocks, because it fetches the keys.
    ///
    /// @param own the listener's settings
    /// @param inFile the same, as the node's file has them: a client must not choose where a node sends requests
    /// @throws IllegalArgumentException if the settings name no issuer, or no place for its keys
    TokenIssuers(Clock clock, IssuerKeys.Pages pages, Settings own, Settings inFile) {
        this.expected = OidcSettings.expectedIssuer(own);
        long refreshMs = own.get(SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS);
        byName.put(expected, new IssuerKeys(clock, pages, inFile.get(OidcSettings.ISSUER),
                own.find(SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL).orElse(""), refreshMs));
        if (expected.isEmpty() && !own.get(SecuritySettings.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER)) {
            throw new IllegalArgumentException("sasl.oauthbearer.expected.issuer is missing: without it, tokens from"
                    + " other issuers would be accepted");
        }
        for (String each : inFile.get(OidcSettings.EXTRA_ISSUERS)) {
            byName.computeIfAbsent(each, _ -> new IssuerKeys(clock, pages, each, "", refreshMs));
        }
    }

    /// With the truststore and the proxy that the JAAS entry or the node's settings name.
    static TokenIssuers of(World world, Settings own, Settings inFile, ListenerJaas jaas) {
        var options = new ProviderOptions(OidcSettings.providerOptions(inFile, jaas.options()), world::file);
        ProviderHttp http = new ProviderHttp(world.web(), world.clock(), options, own).with(new ProviderHttp.Backoff(
                own.get(SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS),
                own.get(SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS)));
        return new TokenIssuers(world.clock(),
                url -> Urls.isFile(url) ? Urls.readFile(world, url) : http.get(url), own, inFile);
    }

    /// Returns the keys that must have signed a token which names this issuer, or null if it is not accepted.
    ///
    /// @param issuer null if the token names none
    IssuerKeys keysOf(String issuer) {
        return byName.getOrDefault(issuer, expected.isEmpty() ? byName.get(expected) : null);
    }

    /// Fetches the keys that are due. Blocks.
    void look() {
        byName.values().forEach(IssuerKeys::look);
    }

    /// A reason for each issuer of which there is no key.
    List<String> missingKeys() {
        return byName.values().stream().flatMap(each -> each.whyMissing().stream()).toList();
    }
}
