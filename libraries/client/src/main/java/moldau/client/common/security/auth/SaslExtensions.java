package moldau.client.common.security.auth;

import java.util.Map;

/// Names and values that are sent to the broker with a token (KIP-342). Instances are compared by identity, so that a
/// `Subject` can hold old and new extensions at once.
public class SaslExtensions {
    private final Map<String, String> map;

    public SaslExtensions(Map<String, String> extensionsMap) {
        map = Map.copyOf(extensionsMap);
    }

    public static SaslExtensions empty() {
        return new SaslExtensions(Map.of());
    }

    public Map<String, String> map() {
        return map;
    }

    @Override
    public String toString() {
        return "SaslExtensions" + map;
    }
}
