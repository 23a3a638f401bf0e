package moldau.broker.config;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import moldau.base.settings.Settings;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;

/// Whether a subscription to clients' metrics may be set (KIP-714).
final class ClientMetricsChecks {
    private ClientMetricsChecks() {}

    static Problem check(Map<String, String> after) {
        for (Map.Entry<String, String> set : after.entrySet()) {
            String key = set.getKey();
            if (!ClientMetricsSettings.TABLE.has(key)) {
                return new Problem(Errors.INVALID_REQUEST,
                        "A client metrics subscription has no setting " + key + ". Use metrics, interval.ms or match.");
            }
            String complaint = StoredValues.complaint(ConfigResource.CLIENT_METRICS, key, set.getValue());
            if (complaint.isEmpty()) continue;
            // Apache Kafka has another error code for an interval that is a number but out of range.
            boolean isOutOfRange = key.equals(ClientMetricsSettings.INTERVAL_MS.key())
                    && ClientMetricsSettings.INTERVAL_MS.accepts(set.getValue());
            return new Problem(isOutOfRange ? Errors.INVALID_REQUEST : Errors.INVALID_CONFIG, complaint);
        }
        return Problem.NONE;
    }

    /// What is wrong with a value that is of its setting's type; empty if nothing is.
    static String complaint(String key, String text) {
        Settings given = Settings.parse(ClientMetricsSettings.TABLE, Map.of(key, text)).orThrow();
        int ms = given.get(ClientMetricsSettings.INTERVAL_MS);
        if (ms < ClientMetricsSettings.INTERVAL_MS_MIN || ms > ClientMetricsSettings.INTERVAL_MS_MAX) {
            return "interval.ms must be from " + ClientMetricsSettings.INTERVAL_MS_MIN + " to "
                    + ClientMetricsSettings.INTERVAL_MS_MAX + ", not " + ms + ".";
        }
        for (String pair : given.get(ClientMetricsSettings.MATCH)) {
            int equals = pair.indexOf('=');
            if (equals < 0 || !ClientMetricsSettings.MATCH_KEYS.contains(pair.substring(0, equals).trim())) {
                return "match has the entry '" + pair + "'. Write each entry as name=pattern, with one of the names "
                        + String.join(", ", ClientMetricsSettings.MATCH_KEYS) + ".";
            }
            if (!isPattern(pair.substring(equals + 1).trim())) {
                return "match has the entry '" + pair + "', whose pattern is not a regular expression.";
            }
        }
        return "";
    }

    private static boolean isPattern(String text) {
        try {
            Pattern.compile(text);
            return true;
        } catch (PatternSyntaxException _) {
            return false;
        }
    }
}
