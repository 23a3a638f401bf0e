package moldau.broker.connection;

import moldau.wire.message.Api;

/// Whether a connection has authenticated with SASL, and until when that is valid (KIP-368).
///
/// ```text
///   UNAUTHENTICATED ──► EXPIRING ──► PERMANENT          NOT_REQUIRED
///          │             ▲    │          ▲
///          │             └────┘          │
///          └─────────────────────────────┘
/// ```
final class SaslSession {
    private State state;
    /// Null in the states `NOT_REQUIRED` and `PERMANENT`.
    private ListenerAuthentication.Login login;
    private long expiryNanos;

    private enum State {
        /// The listener does not use SASL.
        NOT_REQUIRED,
        UNAUTHENTICATED,
        /// The client has authenticated, and must do so again before the session expires.
        EXPIRING,
        /// The client has authenticated for the life of the connection.
        PERMANENT
    }

    /// @param login null if the listener does not use SASL
    SaslSession(ListenerAuthentication.Login login) {
        this.login = login;
        this.state = login == null ? State.NOT_REQUIRED : State.UNAUTHENTICATED;
    }

    void authenticatedUntil(long nanos) {
        enter(State.EXPIRING);
        expiryNanos = nanos;
    }

    void authenticatedPermanently() {
        enter(State.PERMANENT);
        login = null;
    }

    private void enter(State next) {
        assert state == State.UNAUTHENTICATED || state == State.EXPIRING : state + " to " + next;
        state = next;
    }

    boolean awaitsAuthentication() {
        return state == State.UNAUTHENTICATED;
    }

    boolean isAuthenticated() {
        return state == State.EXPIRING || state == State.PERMANENT;
    }

    boolean expires() {
        return state == State.EXPIRING;
    }

    long expiryNanos() {
        assert expires() : state;
        return expiryNanos;
    }

    /// Whether a request goes to the [#login()] instead of its API's handler.
    boolean intercepts(Api api) {
        return switch (state) {
            case NOT_REQUIRED, PERMANENT -> false;
            case UNAUTHENTICATED -> api != Api.API_VERSIONS || login.awaitsSaslToken();
            case EXPIRING -> api == Api.SASL_HANDSHAKE || api == Api.SASL_AUTHENTICATE;
        };
    }

    /// Whether the next frame is a SASL token without a request header.
    boolean awaitsBareProof() {
        return login != null && login.awaitsBareProof();
    }

    ListenerAuthentication.Login login() {
        assert login != null : state;
        return login;
    }
}
