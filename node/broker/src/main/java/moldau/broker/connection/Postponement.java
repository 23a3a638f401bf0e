package moldau.broker.connection;

/// A request that its handler has postponed, for example until an authorizer plug-in has answered. It stays at the
/// head of the connection's read buffer, and is handled again later.
///
/// ```text
///   NONE ──request──► REQUESTED ──park──► PARKED ──wake──► DUE ──take──► NONE
/// ```
final class Postponement {
    private State state = State.NONE;
    /// Null unless the state is `PARKED` or `DUE`.
    private Parked parked;

    /// @param headerBytes where the request's body begins in its frame
    record Parked(Request request, PendingResponse response, int headerBytes) {}

    private enum State {
        NONE,
        /// The handler has asked for the postponement, and has not returned yet.
        REQUESTED,
        PARKED,
        /// What the handler waited for has happened.
        DUE
    }

    boolean isRequested() {
        return state == State.REQUESTED;
    }

    boolean holdsRequest() {
        return state == State.PARKED || state == State.DUE;
    }

    boolean isDue() {
        return state == State.DUE;
    }

    void request() {
        transition(State.NONE, State.REQUESTED);
    }

    void park(Parked request) {
        transition(State.REQUESTED, State.PARKED);
        parked = request;
    }

    void wake() {
        // If the handler threw after requesting the postponement, there is no request to handle again.
        if (isRequested()) transition(State.REQUESTED, State.NONE);
        else transition(State.PARKED, State.DUE);
    }

    Parked take() {
        transition(State.DUE, State.NONE);
        Parked request = parked;
        parked = null;
        return request;
    }

    private void transition(State from, State to) {
        assert state == from : state + " to " + to;
        state = to;
    }
}
