package moldau.client.admin;

import java.util.Locale;
import java.util.Objects;

/// A listener of a controller.
///
/// @param listener the listener's name, in upper case
public record RaftVoterEndpoint(String listener, String host, int port) {
    public RaftVoterEndpoint {
        if (listener == null || listener.isEmpty() || !listener.equals(listener.trim().toUpperCase(Locale.ROOT))) {
            throw new IllegalArgumentException(
                    "A listener name must be upper case, without surrounding spaces, not '" + listener + "'.");
        }
        Objects.requireNonNull(host, "host");
    }

    /// @deprecated Use [#listener].
    @Deprecated
    public String name() {
        return listener;
    }

    @Override
    public String toString() {
        return listener + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
