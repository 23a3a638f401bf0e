package moldau.broker.connection;

import moldau.base.Endpoint;

/// A listener as clients see it: its name, where it listens and who may come in by it.
///
/// @param name as in `listeners`, such as PLAINTEXT
/// @param bound where it really listens, the port never 0
/// @param controller whether it serves the controller's apis instead of the broker's
/// @param authentication how clients prove who they are
public record BoundListener(String name, Endpoint bound, boolean controller, ListenerAuthentication authentication) {
    /// One by which everybody may come in.
    public BoundListener(String name, Endpoint bound, boolean controller) {
        this(name, bound, controller, ListenerAuthentication.OPEN);
    }
}
