package moldau.server;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/// The settings ask for an HTTP listener that a server must not, or cannot, have.
public final class EndpointRefused extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Reason {
        /// The listener would admit unauthorized callers, or expose passwords.
        UNPROTECTED,
        NO_ADDRESS
    }

    private final Reason reason;
    private final transient SequencedMap<String, String> remedies = new LinkedHashMap<>();

    EndpointRefused(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    EndpointRefused remedy(String purpose, String text) {
        remedies.put(purpose, text);
        return this;
    }

    public Reason reason() {
        return reason;
    }

    /// Suggested replacements for the setting, keyed by their purpose.
    public Map<String, String> remedies() {
        return new LinkedHashMap<>(remedies);
    }
}
