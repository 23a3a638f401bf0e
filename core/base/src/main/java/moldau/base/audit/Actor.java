package moldau.base.audit;

/// Who acts, from where, and through what. What is not known is empty.
///
/// @param principal such as `User:alice`; for a failed login, the name that was claimed
/// @param address the IP address of the client
/// @param service what the client talks to: `kafka`, `console`, `registry` or `rest-proxy`; `node` for no client
/// @param listener the name of the Kafka listener
/// @param client what the client calls itself, which proves nothing
public record Actor(String principal, String address, String service, String listener, String client) {
    /// The node itself. No client can have this principal, because a principal's text has a colon.
    ///
    /// @param part of the node, such as `backup`
    public static Actor node(String part) {
        return new Actor("node", "", "node", "", part);
    }

    public Actor withPrincipal(String other) {
        return new Actor(other, address, service, listener, client);
    }
}
