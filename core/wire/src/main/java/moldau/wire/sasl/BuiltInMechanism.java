package moldau.wire.sasl;

import java.util.function.UnaryOperator;
import moldau.base.Random;

/// The client side of PLAIN, SCRAM, OAUTHBEARER or GSSAPI.
record BuiltInMechanism(Credentials credentials, Random random) implements Mechanism {
    @Override
    public String name() {
        return credentials.mechanism();
    }

    @Override
    public UnaryOperator<byte[]> begin(String host) {
        return Exchange.of(credentials, nonce(), host)::answer;
    }

    /// Logins that may wait for a token or a Kerberos ticket run one at a time. Logins with a password run in parallel.
    @Override
    public Object lane() {
        return credentials.tokens() != null ? credentials.tokens() : credentials.tickets();
    }

    private String nonce() {
        return Long.toUnsignedString(random.bits(), 36) + Long.toUnsignedString(random.bits(), 36)
                + Long.toUnsignedString(random.bits(), 36);
    }
}
