package moldau.client.common.security.oauthbearer;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.callback.Callback;
import moldau.client.common.security.auth.SaslExtensions;

/// Asks a broker's handler which of a token's extensions it accepts.
public class OAuthBearerExtensionsValidatorCallback implements Callback {
    private final OAuthBearerToken token;
    private final SaslExtensions extensions;
    private final Map<String, String> valid = new HashMap<>();
    private final Map<String, String> errors = new HashMap<>();

    public OAuthBearerExtensionsValidatorCallback(OAuthBearerToken token, SaslExtensions extensions) {
        this.token = Objects.requireNonNull(token);
        this.extensions = Objects.requireNonNull(extensions);
    }

    public OAuthBearerToken token() {
        return token;
    }

    public SaslExtensions inputExtensions() {
        return extensions;
    }

    public Map<String, String> validatedExtensions() {
        return Collections.unmodifiableMap(valid);
    }

    /// Returns the error message of each invalid extension.
    public Map<String, String> invalidExtensions() {
        return Collections.unmodifiableMap(errors);
    }

    /// Returns the extensions that the handler has neither accepted nor rejected.
    public Map<String, String> ignoredExtensions() {
        var rest = new HashMap<>(extensions.map());
        rest.keySet().removeIf(name -> valid.containsKey(name) || errors.containsKey(name));
        return Collections.unmodifiableMap(rest);
    }

    public void valid(String extensionName) {
        String value = extensions.map().get(extensionName);
        if (value == null) throw new IllegalArgumentException("The client has sent no extension " + extensionName
                + ".");
        valid.put(extensionName, value);
    }

    public void error(String invalidExtensionName, String errorMessage) {
        if (invalidExtensionName.isEmpty()) throw new IllegalArgumentException("Name the extension that is wrong.");
        errors.put(invalidExtensionName, errorMessage);
    }
}
