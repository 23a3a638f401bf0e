package moldau.analytics.collect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import moldau.analytics.count.PageView;
import moldau.http.Call;
import moldau.http.Refusal;
import moldau.http.Routes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The routes that the whole internet may use: the script `moldau.js`, and two ways to report a page view.
///
/// `POST /event` takes a form, and `GET /i.gif` takes the same fields in its query: `u` is the URL of the page, `r` the
/// referrer, `s` the name of a custom event and `c` its revenue in cents. `p` is a path, for a request without `u`.
public final class Beacons {
    public static final int BODY_BYTES_MAX = 4 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(Beacons.class);
    private static final byte[] PIXEL =
            Base64.getDecoder().decode("R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7");
    /// After this time the browser gets its answer, and the page view stays in the producer's buffer.
    private static final long ACKNOWLEDGEMENT_WAIT_MS = 1_000;

    /// @param countryHeader the header in which a trusted proxy names the country; empty for none
    public record Policy(TrackedSites sites, TrustedProxies proxies, String countryHeader, RequestLimit limit) {}

    private final Policy policy;
    private final Anonymizer anonymizer;
    private final EventSender sender;
    private final AtomicLong refused = new AtomicLong();
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    public Beacons(Policy policy, Anonymizer anonymizer, EventSender sender) {
        this.policy = policy;
        this.anonymizer = anonymizer;
        this.sender = sender;
    }

    public void answerOn(Routes routes) {
        routes.open("GET", "/moldau.js", new TrackingScript(anonymizer.rules()))
                .open("GET", "/i.gif", call -> {
                    receive(call, () -> call.search().replaceFirst("^\\?", ""));
                    call.send(200, "image/gif", PIXEL);
                })
                .open("POST", "/event", call -> {
                    receive(call, () -> form(call));
                    call.text(202, "accepted\n");
                });
    }

    /// How many requests were invalid, over a limit or for another site, since the start.
    public long refused() {
        return refused.get();
    }

    private interface Form {
        String read() throws IOException;
    }

    private static String form(Call call) throws IOException {
        if (call.length() < 0) throw new Refusal(411, "the request needs a Content-Length");
        if (call.length() > BODY_BYTES_MAX) throw new Refusal(413, "an event has at most " + BODY_BYTES_MAX + " bytes");
        return new String(call.body(), UTF_8);
    }

    private void receive(Call call, Form form) throws IOException {
        call.with("Cache-Control", "no-store").with("Access-Control-Allow-Origin", "*");
        Anonymizer.PageRequest request;
        try {
            String address = address(call);
            if (!policy.limit.tryAcquire(address, System.currentTimeMillis())) {
                warnOnce("Requests are refused because they exceed the rate limit. See --rate-limit.");
                call.with("Retry-After", "60");
                throw new Refusal(429, "too many events in this minute");
            }
            request = request(call, address, PageAddress.fields(form.read()));
        } catch (Refusal e) {
            refused.incrementAndGet();
            throw e;
        }
        if (call.method().equals("HEAD") || anonymizer.excludes(request)) return;
        Anonymizer.Identified event = anonymizer.anonymize(request);
        // The timeout completes a copy, so that the sender still learns the result.
        boolean isTaken = sender.send(event.visitor(), event.view()).copy()
                .completeOnTimeout(true, ACKNOWLEDGEMENT_WAIT_MS, TimeUnit.MILLISECONDS).join();
        if (!isTaken) throw new Refusal(503, "the event could not be stored");
    }

    private String address(Call call) {
        List<String> forwardedFor = call.headerValues(TrustedProxies.FORWARDED_FOR);
        boolean isTrusted = policy.proxies.trusts(call.client());
        if (isTrusted && forwardedFor.isEmpty() && !policy.sites.acceptsAnyHost()) {
            warnOnce("A request came without X-Forwarded-For. If a proxy sent it, visitors cannot be told apart.");
        } else if (!isTrusted && !forwardedFor.isEmpty()) {
            warnOnce("X-Forwarded-For was ignored because its sender is not trusted. See --trusted-proxy.");
        }
        return policy.proxies.client(call.client(), forwardedFor);
    }

    private void warnOnce(String warning) {
        if (warnings.add(warning)) LOG.warn(warning);
    }

    private Anonymizer.PageRequest request(Call call, String address, Map<String, String> fields) {
        PageAddress page = PageAddress.parse(fields.getOrDefault("u", header(call, "Referer")));
        if (!fields.containsKey("u") && fields.containsKey("p")) {
            PageAddress path = PageAddress.parse(fields.get("p"));
            page = new PageAddress(page.host(), path.path(), path.query());
        }
        String site = policy.sites.find(page.host());
        if (site == null && page.host().isEmpty()) throw new Refusal(400, "the field u must be the URL of the page");
        if (site == null) throw new Refusal(403, "the host of this page is not one of the sites that are counted");
        boolean hasCountry = !policy.countryHeader.isEmpty() && policy.proxies.trusts(call.client());
        return new Anonymizer.PageRequest(site, System.currentTimeMillis(), page, fields.getOrDefault("r", ""), address,
                header(call, "User-Agent"), hasCountry ? header(call, policy.countryHeader) : "",
                fields.getOrDefault("s", ""), cents(fields.getOrDefault("c", "")));
    }

    private static long cents(String text) {
        if (text.isEmpty()) return 0;
        if (text.matches("-?\\d{1,12}") && Math.abs(Long.parseLong(text)) <= PageView.CENTS_MAX) {
            return Long.parseLong(text);
        }
        throw new Refusal(400, "the field c must be a whole number of cents from -" + PageView.CENTS_MAX + " to "
                + PageView.CENTS_MAX);
    }

    private static String header(Call call, String name) {
        return Objects.requireNonNullElse(call.header(name), "");
    }
}
