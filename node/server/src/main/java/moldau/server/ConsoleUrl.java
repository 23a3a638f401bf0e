package moldau.server;

import java.net.URI;
import java.util.Locale;
import moldau.base.settings.Settings;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.OidcSettings;
import moldau.http.PublicUrl;

/// Reads the URL at which browsers reach the console through a reverse proxy or load balancer.
final class ConsoleUrl {
    static final String KEY = OidcSettings.CONSOLE_URL.key();

    private ConsoleUrl() {}

    /// Reads the URL for a console without single sign-on, where it applies only to trusted proxies.
    ///
    /// @return null unless both are set
    /// @throws EndpointRefused if the URL cannot be used
    static PublicUrl ofProxy(Settings settings) {
        String text = settings.get(OidcSettings.CONSOLE_URL);
        if (text.isEmpty() || settings.get(AccessSettings.TRUSTED_PROXIES).isEmpty()) return null;
        return new PublicUrl(withoutPath(HttpEndpoints.address(KEY, asOrigin(text), true), text), false);
    }

    /// Normalizes a URL to the form that browsers send in the `Origin` header.
    static String asOrigin(String text) {
        String origin = text.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        return origin.replaceFirst(origin.startsWith("https") ? ":443$" : ":80$", "");
    }

    /// Returns the URL, unless it has a path. The console's pages work only at the root.
    ///
    /// @param text as the operator has written it
    static URI withoutPath(URI url, String text) {
        if (url.getRawPath().isEmpty() && url.getRawQuery() == null && url.getRawFragment() == null) return url;
        throw new EndpointRefused(EndpointRefused.Reason.NO_ADDRESS, KEY + "=" + text + " must not have a path")
                .remedy("for example", KEY + "=https://kafka.example.com");
    }
}
