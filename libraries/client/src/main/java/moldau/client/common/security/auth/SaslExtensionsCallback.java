package moldau.client.common.security.auth;

import java.util.Objects;
import javax.security.auth.callback.Callback;

/// Asks a handler for extensions.
public class SaslExtensionsCallback implements Callback {
    private SaslExtensions extensions = SaslExtensions.empty();

    public SaslExtensions extensions() {
        return extensions;
    }

    public void extensions(SaslExtensions extensions) {
        this.extensions = Objects.requireNonNull(extensions);
    }
}
