package moldau.client.common.security.auth;

import java.util.Map;

/// Names and values that go to the broker beside a token (KIP-342). Each is equal to itself only, so that the old
/// ones can be told from the new in a `Subject`.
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
