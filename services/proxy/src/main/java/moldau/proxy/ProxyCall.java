package moldau.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.base.failure.InputLimit;
import moldau.http.Call;
import moldau.http.Callers;
import moldau.http.ServiceMemory.Charge;
import moldau.records.json.PlainJson;

/// A request of an authenticated caller.
record ProxyCall(Call http, ProxyCaller caller, Callers addresses) {
    static final String JSON = "application/json";
    static final String V2 = "application/vnd.kafka.v2+json";
    static final int READ_BYTES = 16 << 10;
    static final long TIMEOUT_MS_MAX = 30_000;

    private static final Duration BODY_TIME_MAX = Duration.ofMinutes(1);
    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset=\"?([^\\s;\"]+)");
    private static final Pattern V2_READS =
            Pattern.compile("/brokers/?|/consumers/.*|/topics(/[^/]+(/partitions(/.*)?)?)?/?");

    Charge charge() {
        return http.charge();
    }

    String topic() {
        return http.part("topic");
    }

    /// The partition in the path.
    int partition() {
        String text = http.part("partition");
        if (text.matches("\\d{1,9}")) return Integer.parseInt(text);
        throw new ProxyError(ProxyError.NO_PARTITION, "'" + text + "' is not the number of a partition");
    }

    String address() {
        return addresses.address(http);
    }

    /// Returns whether the caller may use a consumer that was created from `address`. A different address is allowed
    /// only if ACLs do not depend on addresses.
    boolean mayActFor(String address) {
        return address.equals(address()) || !addresses.addressesMatter();
    }

    Map<String, String> consumerSettings(Map<String, String> more) {
        return caller.consumerSettings(address(), more);
    }

    /// How long the caller wants to wait for records. A longer wait is cut, because the caller simply asks again.
    Duration timeout(long otherwiseMs) {
        long ms = http.number("timeout", -1, -1, Long.MAX_VALUE);
        return Duration.ofMillis(Math.min(TIMEOUT_MS_MAX, ms < 0 ? otherwiseMs : ms));
    }

    /// Ends a request whose caller has given up waiting. A write to that caller would succeed, so records would count
    /// as delivered. Call it only between the body's end and the response.
    void checkCallerWaits() {
        try {
            if (!http.hasCallerClosed()) return;
        } catch (IOException _) {
            // The connection was reset.
        }
        throw new ProxyError(ProxyError.BAD_REQUEST, "keep the connection open until the response has come");
    }

    /// The media type of the body, without parameters; empty if the request names none.
    String mediaType() {
        String header = http.header("Content-Type");
        return header == null ? "" : header.split(";", -1)[0].strip().toLowerCase(Locale.ROOT);
    }

    /// The encoding that the request names for its body.
    Charset charset() {
        Matcher named = CHARSET.matcher(String.valueOf(http.header("Content-Type")));
        try {
            return named.find() ? Charset.forName(named.group(1)) : StandardCharsets.UTF_8;
        } catch (IllegalArgumentException e) {
            throw new ProxyError(ProxyError.BAD_REQUEST, "the charset of the Content-Type is unknown");
        }
    }

    /// The address of this proxy as the caller sees it. It is only sent back, so the caller's headers can be believed.
    String origin() {
        List<String> schemes = http.headerValues("X-Forwarded-Proto");
        List<String> hosts = http.headerValues("X-Forwarded-Host");
        // Each reverse proxy that takes a part off the path adds it to this header.
        String path = http.headerValues("X-Forwarded-Prefix").stream().map(each -> each.replaceAll("^/+|/+$", ""))
                .filter(each -> !each.isEmpty()).map(each -> "/" + each).collect(Collectors.joining());
        return (schemes.isEmpty() ? http.scheme() : schemes.getFirst()) + "://" + (hosts.isEmpty()
                ? Objects.requireNonNullElse(http.header("Host"), "localhost:" + http.port()) : hosts.getFirst())
                + path;
    }

    InputStream input() {
        String encoding = http.header("Content-Encoding");
        if (encoding == null || encoding.equalsIgnoreCase("identity")) return http.input();
        throw new ProxyError(ProxyError.WRONG_MEDIA_TYPE, "the body must not be compressed");
    }

    /// Reads the whole body, once.
    byte[] bytes() throws IOException {
        if (http.length() > BodyLimits.BODY_BYTES_MAX) throw tooLarge();
        long beganNanos = System.nanoTime();
        InputStream in = input();
        int bytesMax = http.length() < 0 ? BodyLimits.BODY_BYTES_MAX : (int) http.length();
        byte[] body = new byte[Math.min(bytesMax, READ_BYTES)];
        for (int size = 0; size < bytesMax; ) {
            if (size == body.length) body = Arrays.copyOf(body, Math.min(bytesMax, 2 * size));
            int count = in.read(body, size, body.length - size);
            if (count < 0) return Arrays.copyOf(body, size);
            checkPace(beganNanos);
            charge().add((long) count * BodyLimits.COPIES);
            size += count;
        }
        if (in.read() >= 0) throw tooLarge();
        return body;
    }

    /// Fails a request whose body arrives too slowly, so that it cannot hold its part of the memory budget for ever.
    static void checkPace(long beganNanos) {
        if (System.nanoTime() - beganNanos > BODY_TIME_MAX.toNanos()) {
            throw new ProxyError(408, "the data did not arrive within a minute");
        }
    }

    static ProxyError tooLarge() {
        return new ProxyError(ProxyError.TOO_LARGE,
                InputLimit.PROXY_BODY.refusal("the body") + "; send it in several requests");
    }

    /// Reads the body as one object. An empty body has no fields.
    JsonSlice.Members members() throws IOException {
        byte[] body = bytes();
        JsonSlice value = body.length == 0 ? JsonSlice.NULL : JsonSlice.of(BodyText.asUtf8(body, charset()));
        return value.isNull() ? new JsonSlice.Members(Map.of()) : value.members();
    }

    void reply(Object value) throws IOException {
        reply(http, 200, value);
    }

    static void reply(Call http, int status, Object value) throws IOException {
        send(http, status, responseType(http), (PlainJson.write(value) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    static void send(Call http, int status, String type, byte[] body) throws IOException {
        http.with("Cache-Control", "no-store").send(status, type, body);
    }

    /// Chooses the response's media type. It is a `vnd.kafka` type if the request uses one, or is a read of API v2 that
    /// does not ask for plain JSON.
    static String responseType(Call http) {
        String named = http.header("Accept") + " " + http.header("Content-Type");
        if (named.contains("vnd.kafka")) return named.contains("v1+json") ? V2.replace("v2", "v1") : V2;
        return !named.contains(JSON) && !http.method().equals("POST") && V2_READS.matcher(http.path()).matches()
                ? V2 : JSON;
    }
}
