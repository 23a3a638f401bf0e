package moldau.registry.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Decides which requests a worker's REST API answers. It is on the worker's class path, so it uses only the JDK.
///
/// @param password empty if callers need none
/// @param hosts the names under which the API answers, in lower case; empty for all
public record RestAdmission(String password, List<String> hosts) {
    /// The worker's settings for the two components.
    public static final String PASSWORD = "moldau.rest.password";
    public static final String HOSTS = "moldau.rest.hosts";

    /// Workers send these requests by themselves, and sign them with the session key of their group.
    private static final Pattern BETWEEN_WORKERS =
            Pattern.compile("POST /?connectors/[^/]+/tasks/?|PUT /?connectors/[^/]+/fence/?");
    private static final Pattern PROBE = Pattern.compile("(GET|HEAD) /?health/?");
    private static final String BASIC = "Basic ";

    public enum Verdict {
        ADMITTED(200, ""),
        NO_PASSWORD(401, "Log in with any user name and the password in moldau-connect/password, or in the file that"
                + " moldau.rest.password.file names. All workers of a group need the same password."),
        FOREIGN_HOST(403, "This worker does not answer under that host name. Add the name to " + HOSTS + ".");

        final int status;
        final String message;

        Verdict(int status, String message) {
            this.status = status;
            this.message = message;
        }
    }

    public static RestAdmission of(Map<String, ?> settings) {
        String hosts = Objects.toString(settings.get(HOSTS), "").toLowerCase(Locale.ROOT);
        return new RestAdmission(Objects.toString(settings.get(PASSWORD), ""),
                Stream.of(hosts.split(",")).map(String::strip).filter(each -> !each.isEmpty()).toList());
    }

    /// @param path as it was sent, without decoding
    /// @param host the header `Host`; may be null
    /// @param authorization the header `Authorization`; may be null
    public Verdict judge(String method, String path, String host, String authorization) {
        String name = Objects.toString(host, "").replaceFirst(":\\d+$", "").toLowerCase(Locale.ROOT);
        if (!hosts.isEmpty() && !hosts.contains(name)) return Verdict.FOREIGN_HOST;
        String request = method + " " + path;
        boolean isOpen = password.isEmpty() || PROBE.matcher(request).matches()
                || BETWEEN_WORKERS.matcher(request).matches();
        return isOpen || hasPassword(authorization) ? Verdict.ADMITTED : Verdict.NO_PASSWORD;
    }

    private boolean hasPassword(String authorization) {
        if (authorization == null || !authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) return false;
        try {
            byte[] pair = Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
            String given = new String(pair, UTF_8).replaceFirst("^[^:]*:", "");
            return MessageDigest.isEqual(given.getBytes(UTF_8), password.getBytes(UTF_8));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "RestAdmission[hosts=" + hosts + "]";
    }
}
