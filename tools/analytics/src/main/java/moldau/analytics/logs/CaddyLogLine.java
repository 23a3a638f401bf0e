package moldau.analytics.logs;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import moldau.analytics.collect.PageAddress;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Reads a line of Caddy's access log, which is a JSON object.
final class CaddyLogLine {
    private static final JsonFactory JSON = new JsonFactory();

    private CaddyLogLine() {}

    /// @throws IllegalArgumentException with a reason that does not quote the line, which holds an address
    static AccessLogLine parse(String line) {
        Map<String, String> values = values(line);
        // Caddy has worked out `client_ip` by its own trusted proxies.
        String address = values.getOrDefault("/request/client_ip", values.get("/request/remote_ip"));
        String status = values.getOrDefault("/status", "");
        if (address == null || !status.matches("\\d{1,3}") || !values.containsKey("/request/uri")) {
            throw new IllegalArgumentException("it is JSON, but no request as Caddy logs it");
        }
        String host = values.getOrDefault("/request/host", "");
        String forwarded = values.get("/request/headers/X-Forwarded-For/0");
        return new AccessLogLine(host.isEmpty() ? "" : PageAddress.parse("http://" + host).host(), address,
                timeMs(values.getOrDefault("/ts", "")), values.getOrDefault("/request/method", ""),
                PageAddress.parse(values.get("/request/uri")), Integer.parseInt(status),
                values.getOrDefault("/request/headers/Referer/0", ""),
                values.getOrDefault("/request/headers/User-Agent/0", ""), AccessLogLine.addresses(forwarded));
    }

    /// The single values, by their JSON pointers.
    private static Map<String, String> values(String line) {
        var values = new HashMap<String, String>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), line)) {
            for (JsonToken token; (token = json.nextToken()) != null; ) {
                if (!token.isScalarValue() || token == JsonToken.VALUE_NULL) continue;
                values.put(json.streamReadContext().pathAsPointer().toString(), json.getString());
            }
        } catch (JacksonException _) {
            throw new IllegalArgumentException("it is malformed JSON");
        }
        return values;
    }

    private static long timeMs(String text) {
        if (text.matches("\\d{10}(\\.\\d{1,12})?")) {
            long ms = new BigDecimal(text).movePointRight(3).longValue();
            return AccessLogLine.timeMs(Instant.ofEpochMilli(ms).toString());
        }
        if (text.contains("T")) return AccessLogLine.timeMs(text.replaceFirst("([-+]\\d\\d)(\\d\\d)$", "$1:$2"));
        throw new IllegalArgumentException("its ts is neither seconds since 1970 nor ISO 8601");
    }
}
