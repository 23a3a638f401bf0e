package moldau.broker.connection;

/// The password, delegation token or certificate by which somebody has logged in. Whatever that login has opened keeps
/// asking for its standing, and ends with it. On any thread.
@FunctionalInterface
public interface Credential {
    /// A credential that only the session's lifetime ends. It is kept elsewhere, such as at an identity provider, or in
    /// a JAAS entry, which cannot change while its listener is open.
    Credential LASTING = () -> Standing.VALID;

    enum Standing {
        VALID,
        /// Other SCRAM keys are stored now. They may be those of the same password with a new salt, and only another
        /// login can tell. Or a certificate has expired, whose holder may have the next one.
        REPLACED,
        /// Nobody can log in with it any more.
        GONE
    }

    Standing standing();

    /// Whether other nodes may have logged in with it, and have no newer one yet.
    default boolean mayBeOfNode() {
        return false;
    }
}
