package moldau.plugins;

import javax.security.sasl.SaslServer;

/// What a builder of principals may ask of a log-in that is over: by which mechanism, and of whom.
record FinishedLogin(String mechanism, String user) implements SaslServer {
    @Override
    public String getMechanismName() {
        return mechanism;
    }

    @Override
    public String getAuthorizationID() {
        return user;
    }

    @Override
    public boolean isComplete() {
        return true;
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        return null;
    }

    @Override
    public byte[] evaluateResponse(byte[] response) {
        throw new IllegalStateException("Authentication is already complete.");
    }

    @Override
    public byte[] unwrap(byte[] incoming, int offset, int length) {
        throw new IllegalStateException("SASL integrity and privacy are not supported. Use TLS.");
    }

    @Override
    public byte[] wrap(byte[] outgoing, int offset, int length) {
        return unwrap(outgoing, offset, length);
    }

    @Override
    public void dispose() {}
}
