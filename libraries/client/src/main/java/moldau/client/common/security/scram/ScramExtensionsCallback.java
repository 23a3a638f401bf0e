package moldau.client.common.security.scram;

import java.util.Map;
import javax.security.auth.callback.Callback;

/// Asks a handler for extensions of SCRAM.
public class ScramExtensionsCallback implements Callback {
    private Map<String, String> extensions = Map.of();

    public Map<String, String> extensions() {
        return extensions;
    }

    public void extensions(Map<String, String> extensions) {
        this.extensions = extensions;
    }
}
