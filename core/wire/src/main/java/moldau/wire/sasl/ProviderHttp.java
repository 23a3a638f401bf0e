package moldau.wire.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Clock;
import moldau.base.Printable;
import moldau.base.Saturating;
import moldau.base.Utf8Text;
import moldau.base.Web;
import moldau.base.fault.Malformed;
import moldau.base.fault.WebFault;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// Sends every request to an identity provider: those of listeners, the console, `moldau login` and clients. It
/// decides which failures are retried and which redirects are followed. Immutable; requests block.
public final class ProviderHttp {
    private static final int TIMEOUT_MS = 10_000;
    private static final int REDIRECTS_MAX = 5;
    private static final int ERROR_CHARS_MAX = 300;
    private static final int SEE_OTHER = 303;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, SEE_OTHER, 307, 308);
    /// With these statuses, a server says that it has not acted on the request.
    private static final Set<Integer> BUSY = Set.of(408, 429, 503);
    private static final Set<Integer> FAILED = Set.of(500, 502, 504);
    private static final Pattern ORIGIN =
            Pattern.compile("((https?)://([^/?#@]+?)(?::\\d+)?)(?:[/?#].*)?", Pattern.CASE_INSENSITIVE);

    /// When a request that has failed is sent again.
    public enum Retry {
        /// Retry after every transient failure.
        ALWAYS,
        /// Retry only if the provider has not processed the request, because a reused authorization code or refresh
        /// token looks stolen.
        IF_UNUSED,
        NEVER
    }

    /// As in Apache Kafka, each pause is twice the one before, and the attempts end after `totalMs`.
    public record Backoff(long firstMs, long totalMs) {}

    private final Web web;
    private final Clock clock;
    private final Web.Route route;
    private final Backoff backoff;

    /// @param settings has the timeouts and pauses, as `sasl.login.*`
    public ProviderHttp(Web web, Clock clock, ProviderOptions options, Settings settings) {
        this(web, clock, options.route(timeoutMs(settings, SecuritySettings.SASL_LOGIN_CONNECT_TIMEOUT_MS),
                        timeoutMs(settings, SecuritySettings.SASL_LOGIN_READ_TIMEOUT_MS)),
                new Backoff(settings.get(SecuritySettings.SASL_LOGIN_RETRY_BACKOFF_MS),
                        settings.get(SecuritySettings.SASL_LOGIN_RETRY_BACKOFF_MAX_MS)));
    }

    private ProviderHttp(Web web, Clock clock, Web.Route route, Backoff backoff) {
        this.web = web;
        this.clock = clock;
        this.route = route;
        this.backoff = backoff;
    }

    private static int timeoutMs(Settings settings, Setting<Integer> setting) {
        return settings.find(setting).filter(ms -> ms >= 0).orElse(TIMEOUT_MS);
    }

    public ProviderHttp with(Backoff other) {
        return new ProviderHttp(web, clock, route, other);
    }

    /// Where an issuer describes itself (OpenID Connect Discovery).
    public static String discoveryUrl(String issuer) {
        return issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration";
    }

    /// Returns a public document, such as the provider's keys.
    ///
    /// @throws WebFault if the provider does not give it
    public String get(String url) {
        // Kubernetes offers its keys only as application/jwk-set+json.
        return read(new Web.Request(url, Map.of("Accept", "application/json, */*"), null), Retry.ALWAYS);
    }

    /// Returns the body of a successful response.
    ///
    /// @throws WebFault if there is none
    String read(Web.Request request, Retry retry) {
        Web.Response response = send(request, retry);
        if (response.status() / 100 == 2) return text(response);
        throw fault(request + " responded with HTTP status " + response.status() + oauthError(response));
    }

    public static String text(Web.Response response) {
        return Utf8Text.withoutMark(new String(response.body(), UTF_8));
    }

    private static String oauthError(Web.Response response) {
        try {
            Map<String, Object> body = JsonValue.object(text(response));
            if (!(body.get("error") instanceof String code)) return "";
            String words = code + (body.get("error_description") instanceof String more ? ": " + more : "");
            return " (" + Printable.escape(words.substring(0, Math.min(words.length(), ERROR_CHARS_MAX))) + ")";
        } catch (Malformed notJson) {
            return "";
        }
    }

    /// Returns the last response, whatever its status.
    ///
    /// @throws WebFault if the last attempt had none
    public Web.Response send(Web.Request request, Retry retry) {
        long endMs = Saturating.plus(clock.nowMs(), retry == Retry.NEVER ? 0 : Math.max(0, backoff.totalMs));
        for (long pauseMs = Math.max(1, backoff.firstMs);; pauseMs = Saturating.times(pauseMs, 2)) {
            try {
                Web.Response response = follow(retry == Retry.IF_UNUSED ? request.once() : request);
                boolean mayPass = BUSY.contains(response.status())
                        || retry == Retry.ALWAYS && FAILED.contains(response.status());
                if (!mayPass || clock.nowMs() >= endMs) return response;
                pauseMs = Math.max(pauseMs, response.retryAfterMs());
            } catch (WebFault e) {
                boolean mayPass = e.kind() == WebFault.Kind.NOT_SENT
                        || retry == Retry.ALWAYS && e.kind() == WebFault.Kind.NOT_ANSWERED;
                if (!mayPass || clock.nowMs() >= endMs) throw e;
            }
            web.pause(Math.clamp(endMs - clock.nowMs(), 0, pauseMs));
        }
    }

    private Web.Response follow(Web.Request first) {
        Web.Request request = first;
        for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
            Web.Response response = web.send(request, route);
            if (!REDIRECTS.contains(response.status()) || response.location() == null) return response;
            // With this status, the provider has already acted on the body.
            if (response.status() == SEE_OTHER && request.body() != null) return response;
            checkRedirect(request, response.location());
            request = request.to(response.location());
        }
        throw fault(first + " redirects more than " + REDIRECTS_MAX + " times");
    }

    private static void checkRedirect(Web.Request request, String target) {
        Matcher from = ORIGIN.matcher(request.url());
        Matcher to = ORIGIN.matcher(target);
        String refusal = request + " redirects to " + Printable.escape(target.replaceFirst("[?#].*", "")) + ", but ";
        if (!from.matches() || !to.matches()) throw fault(refusal + "only plain http and https URLs are followed");
        boolean isEncrypted = to.group(2).equalsIgnoreCase("https");
        if (!isEncrypted && from.group(2).equalsIgnoreCase("https")) throw fault(refusal + "that does not use TLS");
        if (from.group(1).equalsIgnoreCase(to.group(1)) || Urls.isAllowed(target)) return;
        if (request.body() != null) throw fault(refusal + "credentials are not sent on to another server");
        if (!isEncrypted && !from.group(3).equalsIgnoreCase(to.group(3))) {
            throw fault(refusal + "another host must use TLS");
        }
    }

    private static WebFault fault(String why) {
        return new WebFault(WebFault.Kind.FINAL, why, null);
    }
}
