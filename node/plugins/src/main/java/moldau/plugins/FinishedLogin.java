package moldau.plugins;

import javax.security.sasl.SaslServer;
import moldau.broker.plugin.PrincipalMaker;

/// The `SaslServer` that a principal builder sees after authentication. It exposes the mechanism, the user and the
/// negotiated properties.
public class FinishedLogin implements SaslServer {
    private final PrincipalMaker.Context arrival;

    protected FinishedLogin(PrincipalMaker.Context arrival) {
        this.arrival = arrival;
    }

    @Override
    public String getMechanismName() {
        return arrival.mechanism();
    }

    @Override
    public String getAuthorizationID() {
        return arrival.user().name();
    }

    @Override
    public boolean isComplete() {
        return true;
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        return arrival.negotiated().get(name);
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
