package moldau.wire.sasl;

import java.util.function.UnaryOperator;
import moldau.base.Random;

/// PLAIN, SCRAM, OAUTHBEARER or GSSAPI, for the end that logs in.
record BuiltInMechanism(Credentials credentials, Random random) implements Mechanism {
    @Override
    public String name() {
        return credentials.mechanism();
    }

    @Override
    public UnaryOperator<byte[]> begin(String host) {
        return Exchange.of(credentials, nonce(), host)::answer;
    }

    /// A password is at hand, so its logins need not take turns.
    @Override
    public Object lane() {
        return credentials.tokens() != null ? credentials.tokens() : credentials.tickets();
    }

    private String nonce() {
        return Long.toUnsignedString(random.bits(), 36) + Long.toUnsignedString(random.bits(), 36)
                + Long.toUnsignedString(random.bits(), 36);
    }
}
